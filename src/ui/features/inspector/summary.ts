/** The inspector's heading: what kind of object is selected, its name, and its state in one line. */

import { t } from '@lingui/core/macro';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import type { Quorum } from '../../../diagnosis/assessment/quorum.ts';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import { type StopCause, stopCause } from '../../../diagnosis/facts/actual-state.ts';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { shortContainerName, shortId, taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, StaleView, TaskView } from '../../../protocol/snapshot.ts';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { sentenceOf } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { machineNamed, nodeWithId, splitRef, taskName } from '../../state/rows.ts';
import { missingTasks, replicasMismatchText, serviceStatusIn } from '../../state/service-status.ts';
import { TASK_LOOKS } from '../../views/parts/task-looks.ts';
import { linkNotes } from '../../views/shared/link-notes.ts';
import { leaderBeliefOf } from '../../views/shared/node-line.ts';
import { nodeStatus, notesWithCountdowns } from '../../views/shared/node-status.ts';
import { containerCondition, problemText, type TaskLook, taskCondition } from '../../views/shared/task-condition.ts';
import { hasEnded } from '../../views/shared/task-states.ts';
import { cutsOf } from '../../views/shared/tools/cuts.ts';

interface Status {
  status: string;
  remark?: string;
  /** The managers' view, if it differs from the actual state and the status does not mention it. */
  belief?: string | undefined;
  isFailing: boolean;
  /** How the views draw the object, if it is a task. */
  look?: TaskLook;
}

export interface Summary extends Status {
  type: string;
  title: string;
}

const healthy = (status: string): Status => ({ status, isFailing: false });
const failing = (status: string): Status => ({ status, isFailing: true });

export function summaryOf(snapshot: Snapshot, inspected: Inspected, log: readonly TraceEvent[] = []): Summary {
  switch (inspected.kind) {
    case 'machine':
      return {
        type: t`Node`,
        title: inspected.machine.name,
        ...hostStatus(inspected.machine, inspected.node, snapshot),
      };
    case 'task':
      return {
        type: t`Task`,
        title: taskName(inspected.task),
        ...taskStatus(inspected.task, snapshot),
      };
    case 'service':
      return {
        type: t`Service`,
        title: inspected.service.name,
        ...serviceStatus(snapshot, inspected.service),
      };
    case 'container': {
      const { name: node, power } = inspected.machine;
      const { name, state } = inspected.container;
      return {
        type: t`Container`,
        title: shortContainerName(name),
        status: power ? t`State on ${node}: ${state}` : t`${node} is powered off.`,
        isFailing: !power || isAbnormal(containerCondition(inspected.container, inspected.machine).look),
      };
    }
    case 'network': {
      const { name, ingress, subnet, driver } = inspected.network;
      const type = driver === 'overlay' ? t`Overlay network` : t`Network`;
      if (ingress)
        return { type, title: name, ...healthy(t`Carries requests from published ports to tasks (routing mesh).`) };
      if (driver !== 'overlay') return { type, title: name, ...healthy('') };
      return {
        type,
        title: name,
        ...(subnet
          ? healthy(t`Containers on it reach each other by name, as long as gossip and VXLAN pass between their nodes.`)
          : failing(t`Waiting for a subnet`)),
      };
    }
    case 'swarm':
      return {
        type: t`Swarm`,
        title: t`Quorum and settings`,
        ...(snapshot.stale ? staleStatus(snapshot.stale) : quorumStatus(inspected.quorum)),
      };
    case 'event': {
      const time = timeText(inspected.event.at);
      const { lead, rest } = sentenceOf(inspected.event, nameLookupOf(snapshot, log));
      return { type: t`Event at ${time}`, title: lead, ...healthy(rest) };
    }
    case 'gone':
      return unlistedSummary(snapshot, inspected.ref);
  }
}

/** Describes an object that the snapshot lacks. It may exist on one host, in another swarm, or on stopped managers. */
function unlistedSummary(snapshot: Snapshot, ref: ObjectRef): Summary {
  const { kind, id } = splitRef(ref);
  const title = `${kind} ${shortId(id)}`;
  if (kind === 'event') return { type: t`Event`, title, ...healthy(t`This event is no longer in the log.`) };
  const node = kind === 'node' && nodeWithId(snapshot, id);
  if (node) {
    const status = t`Its host no longer exists, but the managers still list this node.`;
    return { type: t`Node`, title: node.machine, ...failing(status) };
  }
  const endpoints = kind === 'network' ? (snapshot.network?.endpoints ?? []) : [];
  for (const { machine: host, interfaces } of endpoints) {
    const bridge = interfaces.find((one) => one.network === id && one.kind === 'bridge');
    if (bridge) return { type: t`Network`, title: bridge.networkName, ...healthy(t`It exists only on ${host}.`) };
  }
  const hasNoManager = hasNoRunningManager(snapshot);
  if (kind === 'swarm' && hasNoManager)
    return { type: t`Swarm`, title: t`Quorum and settings`, ...failing(t`No manager is running.`) };
  const missing = { type: t`Not found`, title };
  if (!['node', 'service', 'task', 'network'].includes(kind))
    return { ...missing, ...healthy(t`It does not exist at this time.`) };
  if (hasNoManager) return { ...missing, ...failing(t`No manager is running.`) };
  return { ...missing, ...healthy(t`This swarm does not list it at this time.`) };
}

/** Lists the role and every note of the node. Lasting facts (`plate` notes) are left to the Details tab. */
function hostStatus(machine: MachineView, node: NodeView | undefined, snapshot: Snapshot): Status {
  const { role, tone, notes: baseNotes } = nodeStatus(machine, node, snapshot);
  const notes = [
    ...notesWithCountdowns(baseNotes, machine, node, snapshot.now).filter(({ kind }) => kind !== 'plate'),
    ...linkNotes(machine.name, cutsOf(snapshot).faultyLinks, snapshot.links),
  ];
  // For a failed simulated node, `role` says why it is out of service, so its swarm role is added.
  const isOutOfService = tone === 'failed' && hostFacts(machine).isOn !== 'unknown';
  const swarmRole = isOutOfService && (machine.swarm === 'locked' ? 'manager' : (node ?? machine).role);
  const roles = swarmRole ? [role, swarmRole === 'manager' ? t`Manager` : t`Worker`] : [role];
  return {
    status: [...roles, ...notes.map(({ text }) => text)].join(' · '),
    belief: leaderBeliefOf(machine, node, snapshot)?.wordings[0],
    isFailing: tone === 'failed' || notes.some((note) => note.tone === 'danger'),
  };
}

const STALE_RUNNING_TEXTS: Record<StopCause, (node: string) => string> = {
  'host-removed': (node) => t`${node} no longer exists, but the managers still list this task as Running.`,
  'powered-off': (node) => t`${node} is powered off, but the managers still list this task as Running.`,
  left: (node) => t`${node} left the swarm, but the managers still list this task as Running.`,
  'daemon-stopped': (node) =>
    t`The daemon on ${node} is not running, but the managers still list this task as Running.`,
  'container-ended': (node) =>
    t`Its container on ${node} has stopped, but the managers still list this task as Running.`,
  'container-rerun': (node) =>
    t`This task ended when its container on ${node} exited, although that was started again. The managers still list it as Running.`,
};

const isAbnormal = (look: TaskLook): boolean =>
  TASK_LOOKS[look].isAlarming === true || look === 'paused' || look === 'unconfirmed';

/** Says first where reality contradicts the managers' record of Running, then any other problem, else the state. */
function taskStatus(task: TaskView, snapshot: Snapshot): Status {
  const condition = taskCondition(task, snapshot);
  const { look, belief } = condition;
  const node = task.machine;
  const common = { look, isFailing: isAbnormal(look) || task.err !== '' };
  const mismatch = node && task.state === 'running' && mismatchText(task, node, look, snapshot);
  if (mismatch) return { ...common, status: mismatch };
  const withNode = (state: string): string => (node ? t`${state} on ${node}` : state);
  const [state, desired] = [taskStateText(task.state), taskStateText(task.desiredState)];
  const recordedStates = task.state !== task.desiredState && t`Current state: ${state}. Desired state: ${desired}.`;
  if (!isAbnormal(look) || hasEnded(task.state)) return { ...common, status: recordedStates || withNode(state) };
  return {
    ...common,
    status: withNode(problemText(condition)),
    belief,
    ...(recordedStates && { remark: recordedStates }),
  };
}

/** Says how a task's real state differs from the managers' record of Running. Empty if it needs no such sentence. */
function mismatchText(task: TaskView, node: string, look: TaskLook, snapshot: Snapshot): string {
  const cause = stopCause(task, machineNamed(snapshot, node));
  if (cause) return STALE_RUNNING_TEXTS[cause](node);
  if (look === 'paused')
    return t`Its container on ${node} is paused, but the managers still list this task as Running.`;
  if (look === 'unconfirmed') return t`Last reported as Running. The leader has no contact with ${node}.`;
  const isDown = look === 'stranded' && nodeWithId(snapshot, task.nodeId)?.state === 'down';
  return isDown ? t`Its container still runs on ${node}, which the managers have marked Down.` : '';
}

function serviceStatus(snapshot: Snapshot, service: ServiceView): Status {
  const { summary, isFailing } = serviceStatusIn(snapshot, service);
  const lacksTasks = service.completed === undefined && missingTasks(service, countsOf(snapshot, service)) > 0;
  const remark = replicasMismatchText(snapshot, service) || undefined;
  return { status: summary, isFailing: isFailing || lacksTasks, remark };
}

const staleStatus = ({ cause }: StaleView): Status =>
  failing(cause === 'lost-quorum' ? t`No quorum. The swarm accepts no changes.` : t`The current state is unknown.`);

function quorumStatus({ hasQuorum, leader, staleLeader, backoff }: Quorum): Status {
  if (!hasQuorum) return failing(t`No quorum. The swarm accepts no changes.`);
  if (backoff.majorityAt !== null)
    return failing(t`The swarm accepts no changes until TCP resends between the managers.`);
  if (!leader && staleLeader) return failing(t`No working leader. The swarm accepts no changes until it has one.`);
  return leader
    ? healthy(t`${leader} is the leader.`)
    : failing(t`No leader. The swarm accepts no changes until one is elected.`);
}
