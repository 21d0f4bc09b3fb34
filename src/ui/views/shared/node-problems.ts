/**
 * Lists what is wrong with a node in a word or two each, such as "Daemon stopped" or "4789/udp blocked". These are the
 * reasons that it may not pass traffic, or may have tasks that the swarm has given up.
 */

import { t } from '@lingui/core/macro';
import { hasLeft } from '../../../diagnosis/facts/actual-state.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { MachineView, NodeView, Snapshot } from '../../../protocol/snapshot.ts';
import { VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { cutPeers, isCutOff } from './cut-off.ts';
import { conditionNote, nodeConditions } from './node-condition.ts';

/** Each problem is a word or two, and the most telling comes first. Empty for a healthy node, even if it is drained. */
export function nodeProblems(snapshot: Snapshot, machine: MachineView): string[] {
  const conditions = nodeConditions(snapshot, machine).filter((condition) => condition !== 'drained');
  return [...conditions.map((condition) => conditionNote(condition).text), ...otherProblems(snapshot, machine)];
}

/** Returns the problems that are no `NodeCondition`. */
function otherProblems(snapshot: Snapshot, machine: MachineView): string[] {
  const node = nodeOfMachine(snapshot, machine.name);
  if (!machine.power) return [];
  if (machine.daemon !== 'running') return [machine.daemon === 'starting' ? t`Starting` : t`Daemon stopped`];
  const ports = machine.closedPorts.map(({ port, protocol }) => `${port}/${protocol}`).join(', ');
  // A missing record proves nothing if no node is listed at all, as is the case while no manager runs.
  const isOutside = !node && (machine.swarm === 'inactive' || snapshot.nodes.length > 0);
  const isCut = !machine.cable || isCutOff(snapshot, machine.name);
  return [
    node && hasLeft(machine, node.id) && t`Left the swarm`,
    machine.swarm === 'locked' && t`Locked`,
    machine.troubles?.paused && t`Daemon frozen`,
    ports && t`${ports} blocked`,
    !isCut && cutLinksText(snapshot, machine.name),
    isOutside && t`Not in the swarm`,
  ].filter((text) => typeof text === 'string' && text !== '') as string[];
}

/** Returns true if overlay traffic cannot pass between this node and most of the others. */
export function isOffOverlay(snapshot: Snapshot, machine: MachineView): boolean {
  const { name, power, daemon, cable, closedPorts, dataPathPort = VXLAN_PORT } = machine;
  const node = nodeOfMachine(snapshot, name);
  if (!power || daemon !== 'running' || !cable || (node && hasLeft(machine, node.id))) return true;
  const blocksVxlan = closedPorts.some(
    (one) => one.port === dataPathPort && one.protocol === 'udp' && !one.exceptIpsec,
  );
  return blocksVxlan || isCutOff(snapshot, name);
}

/** Leaves out the peers that are cut off, because they say so themselves. */
function cutLinksText(snapshot: Snapshot, name: string): string {
  const peers = [...cutPeers(snapshot.links, name)].filter((other) => !isCutOff(snapshot, other));
  const [peer] = peers;
  const count = peers.length;
  if (!peer) return '';
  return count === 1 ? t`No link to ${peer}` : t`${count} links cut`;
}

/** Returns when the heartbeats were due that the leader has not received. */
export function missedHeartbeats(
  { heardAt, downAt, periods }: NonNullable<NodeView['silence']>,
  now: Micros,
): Micros[] {
  const period = (downAt - heardAt) / periods;
  return Array.from({ length: periods }, (_, index) => heardAt + period * (index + 1)).filter((at) => at <= now);
}
