/** The latest command does not fit its definition, failed with a well-known error, or had no effect. */
import { programMismatchIn } from '../../../docker/program-mismatch.ts';
import type { Refusal } from '../../../protocol/finding.ts';
import type { MachineView, ServiceView } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { heldUpUntil } from '../../assessment/backoff.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { lastFailure } from '../last-failure.ts';
import { type FindingSet, machineSubject, type Rule } from '../rule.ts';
import { refusalOf, shortErrorOf } from './refusals.ts';
import { scopeMismatchOf } from './scope.ts';
import { similarName } from './similar-name.ts';

/** A name with fewer characters may be the beginning of an ID by chance. */
const SHORT_ID = 6;

/** These reasons compare a manager with those of the swarm that is shown. */
const ABOUT_MANAGERS: readonly Refusal[] = [
  'removed-manager-leaves',
  'cut-off-manager-leaves',
  'needed-manager-leaves',
  'out-of-contact',
];

const WITHOUT_LEADER: readonly Refusal[] = ['no-leader', 'out-of-contact', 'timed-out'];

/** Returns true if the host is in another swarm than the one that the snapshot shows. */
export const isInOtherSwarm = ({ nodeId }: MachineView, situation: Situation, found: FindingSet): boolean =>
  nodeId !== null && !situation.nodeWithId(nodeId) && found.ofCluster('several-swarms') !== undefined;

export const commandRefused: Rule<'command-refused'> = (situation, found) => {
  const { snapshot } = situation;
  const failed = lastFailure(situation).command;
  if (!failed) return [];
  const { command, host, at } = failed;
  const machine = situation.machineNamed(host);
  const refusal = refusalOf(command, failed);
  if (!machine || !refusal) return [];
  const isOtherSwarm = isInOtherSwarm(machine, situation, found);
  const reason = currentReason(refusal.reason, machine, situation);
  if (!reason || (isOtherSwarm && ABOUT_MANAGERS.includes(reason))) return [];
  // A host that has joined again has two entries, which only their IDs tell apart.
  const hostOf = (id: string): string | undefined => {
    const entries = snapshot.nodes.filter((node) => node.machine === situation.nodeWithId(id)?.machine);
    return entries.length === 1 ? entries[0]?.machine : undefined;
  };
  const serviceNameOf = (name: string): string | undefined =>
    reason === 'service-name' && !isOtherSwarm
      ? snapshot.services.find((one) => one.name.toLowerCase() === name.toLowerCase())?.name
      : undefined;
  // Docker's error may give an ID, or a name in the wrong case. Show the name that the user knows.
  const names = refusal.names.map(
    (name) => serviceNameOf(name) ?? hostOf(name) ?? snapshot.networks?.find(({ id }) => id === name)?.name ?? name,
  );
  const scope = isOtherSwarm ? undefined : scopeMismatchOf(reason, command, names[0] ?? '', machine, situation);
  if (reason === 'empty-list' && !scope) return [];
  const isService = scope?.is === 'service';
  const mismatch = failed.mismatch ?? programMismatchIn(failed.message) ?? scope;
  const similar = !isOtherSwarm && similarName(reason, names[0] ?? '', machine, snapshot);
  const { backoff, group } = situation.reach;
  const isBackedOff =
    WITHOUT_LEADER.includes(reason) && group.includes(machine) && heldUpUntil(backoff, [host]) !== null;
  const manager = reason === 'no-swarm' && anyManager(situation);
  return [
    {
      severity: 'note',
      subject: machineSubject(machine),
      since: at,
      figures: {
        command,
        reason: isService && reason === 'no-container' ? 'service-as-container' : reason,
        names,
        user: userOf(reason, refusal.user, names[0] ?? '', situation),
        ...(snapshot.cluster?.settings.autoLock && { hasAutolock: true }),
        ...(isOtherSwarm && { isElsewhere: isOtherSwarm }),
        ...(refusal.misfit && { misfit: { ...refusal.misfit, message: shortErrorOf(failed.message) } }),
        ...(isBackedOff && { isBackedOff }),
        ...(similar && { similar }),
        ...(isService && reason !== 'no-container' && { isService }),
        ...(mismatch && { mismatch }),
        ...(failed.hadNoEffect && { noEffect: failed.message }),
        ...(failed.isPartial && { isPartial: true }),
        ...(manager && { manager }),
        ...(manager && isLaptop(machine) && { isOnLaptop: true }),
      },
    },
  ];
};

/** Returns the service behind the ID or port in Docker's error, or the task that was mistaken for a container. */
function userOf(reason: Refusal, user: string, name: string, situation: Situation): string {
  const { snapshot, tasks } = situation;
  if (reason === 'network-in-use') return situation.serviceWithId(tasks.get(user)?.serviceId ?? user)?.name ?? '';
  const isInMesh = ({ published, mode }: ServiceView['ports'][number]): boolean =>
    mode === 'ingress' && published === Number(name);
  if (reason === 'host-port') return snapshot.services.find(({ ports }) => ports.some(isInMesh))?.name ?? '';
  const task =
    reason === 'no-container' &&
    snapshot.tasks.find((one) => nameOf(one) === name || (name.length >= SHORT_ID && one.id.startsWith(name)));
  return task ? nameOf(task) : user;
}

/** Returns a manager's name: the leader, else one that is in contact, else any, even a locked one. */
const anyManager = ({ reach, snapshot }: Situation): string | undefined =>
  reach.leader ??
  (reach.group[0] ?? snapshot.machines.find(({ role, swarm }) => role === 'manager' || swarm === 'locked'))?.name;

/** Updates a reason that depends on the node's present state. Returns null once it no longer holds. */
function currentReason(
  reason: Refusal,
  machine: MachineView,
  { reach, hasLeader, nodeWithId }: Situation,
): Refusal | null {
  const { swarm, role, raft } = machine;
  // Why the host is no working manager, or false if it is one.
  const membership = swarm === 'locked' ? 'locked' : swarm === 'inactive' ? 'no-swarm' : role === 'worker' && 'worker';
  const isOutsideMajority = hasLeader && !reach.group.includes(machine);
  switch (reason) {
    case 'no-manager-here':
      return membership || null;
    case 'nothing-to-leave':
      return membership === 'no-swarm' ? reason : null;
    case 'worker':
    case 'no-swarm':
    case 'locked':
      return membership === reason ? reason : null;
    case 'in-swarm':
      if (membership === 'no-swarm') return null;
      return swarm === 'pending' && !role ? 'joining' : reason;
    case 'no-leader':
      // A host outside the swarm has this answer from the manager that it tried to join.
      if (membership === 'no-swarm') return reason;
      if (isOutsideMajority || (hasLeader && raft && !raft.leader)) return 'out-of-contact';
      return raft?.leader && hasLeader ? null : reason;
    case 'timed-out':
      return isOutsideMajority ? 'out-of-contact' : reason;
    case 'manager-leaves': {
      if (hasLeader && !nodeWithId(machine.nodeId) && !machine.isLeader) return 'removed-manager-leaves';
      if (isOutsideMajority) return 'cut-off-manager-leaves';
      const costsQuorum = reach.group.length - 1 <= (reach.total - 1) / 2;
      return costsQuorum ? 'needed-manager-leaves' : reason;
    }
    default:
      return reason;
  }
}
