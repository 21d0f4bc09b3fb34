/**
 * A `docker swarm join` has timed out, and its node keeps trying. The finding ends when the daemon restarts, and does
 * not cover a promotion.
 */

import type { MachineView } from '../../../protocol/snapshot.ts';
import { ownersOf } from '../../facts/address-owners.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type FindingEntry, type FindingSet, machineSubject, type Rule } from '../rule.ts';

/** The command gives up waiting after this time. */
const JOINS_WITHIN = 20 * SECOND;

export const joinPending: Rule<'join-pending'> = (situation, found) =>
  [...situation.history.nodes.joining].flatMap(([name, join]) => {
    const machine = situation.machineNamed(name);
    if (machine?.swarm !== 'pending' || !machine.power || machine.daemon !== 'running') return [];
    // A node with a certificate and its place in Raft lacks only a session, like any silent node.
    if (machine.role === 'worker' || machine.raft || machine.troubles?.paused) return [];
    const { removed } = situation.history.node(machine.nodeId) ?? {};
    if (removed || situation.now - join.at < JOINS_WITHIN) return [];
    const isAlone = !situation.snapshot.machines.some(
      ({ name: other, role, swarm }) => other !== name && (role === 'manager' || swarm === 'locked'),
    );
    const owners = join.remotes.map((remote) => ownersOf(situation.snapshot, hostOf(remote), name));
    return {
      severity: 'problem',
      subject: machineSubject(machine),
      since: join,
      causes: isAlone ? [] : [obstacleTo(machine, join.remotes, situation, found)],
      figures: {
        remotes: [...join.remotes],
        isManager: machine.role === 'manager',
        ...(isAlone && { isAlone }),
        ...(owners.some(Boolean) && { owners }),
      },
    };
  });

const hostOf = (remote: string): string => remote.replace(/:\d+$/, '');

/**
 * Returns the firewall or wrong address that holds the join up. A host without a role has not yet reached the managers
 * at `remotes`. One with a role has, and the leader cannot connect back to it.
 */
function obstacleTo(
  { name, role }: MachineView,
  remotes: readonly string[],
  { machineNamed }: Situation,
  found: FindingSet,
): FindingEntry | undefined {
  const hosts = remotes.map(hostOf);
  const isTarget = (host: string): boolean => hosts.includes(host) || hosts.includes(machineNamed(host)?.address ?? '');
  const firewall = found
    .withCode('port-blocked')
    .find(
      ({ subject, figures: { carries, from } }) =>
        carries === 'management' && !from && (role ? subject.name === name : isTarget(subject.name)),
    );
  return (
    firewall ??
    found
      .withCode('address-unreachable')
      .find(({ subject, figures }) => hosts.includes(figures.address) || (role && isTarget(subject.name)))
  );
}
