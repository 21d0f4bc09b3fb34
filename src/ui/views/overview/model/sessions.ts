/**
 * Describes each node's session: its connection to the leader's dispatcher, which carries its heartbeats and its task
 * assignments. A follower may relay a session, but the diagram draws it straight to the leader.
 */

import { isOutOfContact } from '../../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../../diagnosis/assessment/known.ts';
import type { TraceEvent } from '../../../../protocol/events.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { machineNamed, nodeOfMachine } from '../../../state/rows.ts';
import { missedHeartbeats } from '../../shared/node-problems.ts';
import { isAlive, type NodeStatus } from '../../shared/node-status.ts';

export interface Session {
  /** `seeking`: the node has yet to register with a leader. */
  state: 'open' | 'seeking' | 'broken';
  /** Present while the leader counts towards marking the node Down, and afterwards if the heartbeats are asked for. */
  missed?: { count: number; limit: number };
  /** The manager whose failure makes the node register again. */
  lostRelay?: string;
}

/**
 * Returns the manager that relayed a node's last closed session, if that manager is now out of contact. Only Ready
 * nodes count, which excludes the reconnects after an election.
 */
export function lostRelay(host: string, snapshot: Snapshot, events: readonly TraceEvent[]): string | undefined {
  if (nodeOfMachine(snapshot, host)?.state !== 'ready') return undefined;
  const event = events.findLast(
    (one) => one.kind === 'agent.session.closed' && one.machine === host && !one.data.isAttempt,
  );
  const relay = event?.kind === 'agent.session.closed' && machineNamed(snapshot, event.data.manager);
  return relay && isOutOfContact(relay, snapshot) ? relay.name : undefined;
}

/** Returns the missed heartbeats for which a node is now Down. */
export function fatalMissedHeartbeats(
  host: string,
  snapshot: Snapshot,
  events: readonly TraceEvent[],
): Session['missed'] {
  const node = nodeOfMachine(snapshot, host);
  if (node?.state !== 'down' || !node.message.startsWith('heartbeat failure')) return undefined;
  const event = events.findLast(({ kind, objects }) => kind === 'node.silent' && objects.includes(`node:${node.id}`));
  return event?.kind === 'node.silent' ? { count: event.data.periods, limit: event.data.periods } : undefined;
}

/** Returns the host that the leader will mark Down first. */
export function nextMarkedDown(
  hosts: readonly (NodeStatus & { name: string })[],
  snapshot: Snapshot,
): string | undefined {
  const downAt = (host: string): number => nodeOfMachine(snapshot, host)?.silence?.downAt ?? 0;
  const silent = hosts.filter(({ notes }) => notes.some(({ countdown }) => countdown === 'down'));
  return silent.map(({ name }) => name).sort((a, b) => downAt(a) - downAt(b))[0];
}

/** Returns null for the leader itself, for a host outside this swarm, and while the swarm's state is unknown. */
export function sessionOf(
  machine: MachineView,
  { notes }: NodeStatus,
  leader: string | null,
  snapshot: Snapshot,
): Session | null {
  const node = nodeOfMachine(snapshot, machine.name);
  if (!node || !snapshot.quorum || snapshot.stale || machine.name === leader) return null;
  const { silence, state } = node;
  if (silence && notes.some(({ countdown }) => countdown === 'down'))
    return {
      state: 'broken',
      missed: { count: missedHeartbeats(silence, snapshot.now).length, limit: silence.periods },
    };
  // A host that has left the swarm shows its missed heartbeats (above), but otherwise has no session.
  if (node.id !== machine.nodeId) return null;
  if (!isAlive(machine) || state === 'down') return { state: 'broken' };
  if (leader === null) return { state: 'seeking' };
  if (isOutOfContact(machine, snapshot)) return { state: 'broken' };
  const { sessionWith } = hostFacts(machine);
  const relay = machineNamed(snapshot, machine.sessionWith);
  const isOpen = sessionWith === 'unknown' || (relay !== undefined && !isOutOfContact(relay, snapshot));
  return { state: state === 'ready' && isOpen ? 'open' : 'seeking' };
}
