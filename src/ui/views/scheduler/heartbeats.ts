/**
 * Lists the heartbeats that each agent sent, and those that the dispatcher missed. A node is marked Down after three
 * missed heartbeats, or six after an election. Source: SwarmKit `manager/dispatcher/dispatcher.go`.
 */

import { t } from '@lingui/core/macro';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { isCountdownIdle } from '../../../diagnosis/facts/countdown.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { NodeView, Snapshot } from '../../../protocol/snapshot.ts';
import type { Heartbeat } from '../../state/heartbeats.ts';
import { missedHeartbeats } from '../shared/node-problems.ts';

/** In a cluster with more nodes than this, only those that miss heartbeats are shown, or else those that are Down. */
const MAX_ROWS = 7;

export interface HeartbeatRow {
  machine: string;
  heartbeats: readonly { at: Micros; isLost: boolean }[];
  /** When the missed heartbeats were due, and when the node will be marked Down. Null while heartbeats arrive. */
  grace: { missed: readonly Micros[]; downAt: Micros } | null;
  /** Its agent reports to the manager on the same node, so no heartbeat crosses the network. */
  reportsToSelf: boolean;
  isDown: boolean;
}

/** Returns one row per node, in the order of their creation. */
export function heartbeatRows(snapshot: Snapshot, heartbeats: readonly Heartbeat[], from: Micros): HeartbeatRow[] {
  const { nodes, machines, now } = snapshot;
  const isAnySilent = nodes.some(({ silence }) => silence);
  const isShown = ({ silence, state }: NodeView): boolean =>
    nodes.length <= MAX_ROWS || (isAnySilent ? silence !== undefined : state === 'down');
  const byMachine = Map.groupBy(
    heartbeats.filter(({ at }) => at >= from && at <= now),
    (beat) => beat.from,
  );
  const nodeOf = new Map(nodes.map((node) => [node.machine, node]));
  return machines
    .flatMap((machine) => {
      const node = nodeOf.get(machine.name);
      // Heartbeats belong to the session.
      if (!node || hostFacts(machine).sessionWith === 'unknown' || !isShown(node)) return [];
      const { silence } = node;
      return {
        machine: machine.name,
        heartbeats: (byMachine.get(machine.name) ?? []).map(({ at, isLost }) => ({ at, isLost })),
        grace:
          silence && !isCountdownIdle(node, snapshot)
            ? { missed: missedHeartbeats(silence, now), downAt: silence.downAt }
            : null,
        reportsToSelf: machine.sessionWith === machine.name && node.state !== 'down' && !machine.troubles?.paused,
        isDown: node.state === 'down',
      };
    })
    .slice(0, MAX_ROWS);
}

/** Returns `Down`, the countdown to it, or nothing for a healthy node. */
export function statusText({ grace, isDown }: HeartbeatRow, now: Micros): string {
  if (isDown) return 'Down';
  if (!grace) return '';
  const seconds = Math.max(0, Math.ceil((grace.downAt - now) / 1e6));
  return t`Down in ${seconds} s`;
}
