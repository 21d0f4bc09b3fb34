/**
 * Tells from a manager's answers why a swarm cannot be read. Without a leader, `/_ping` still answers, while requests
 * about the swarm hang for up to 20 s and later fail at once.
 * Source: `swarmkit: manager/state/raft/raft.go LeaderConn`; `moby: daemon/cluster/cluster.go swarmRequestTimeout`.
 */

import { fieldsOf } from '../../protocol/fields-of.ts';
import type { StaleView } from '../../protocol/snapshot.ts';
import { inner, text } from '../../protocol/untrusted.ts';
import { DaemonError } from './daemon-client.ts';

export type Outage = Pick<StaleView, 'cause' | 'reason'>;

/** Matches a manager's error after some seconds without a leader, however many managers are alive. */
const NO_LEADER = /does not have a leader/i;
const TIMED_OUT = /deadline ?exceeded/i;
/** Matches a manager's error while it still forwards requests to a leader that has gone. */
const LEADER_CHANGING = /code = (Unavailable|Canceled)|lost leader status|no elected cluster leader/i;

/** Rethrows anything but a `DaemonError`. */
export function outageOf(error: unknown): Outage {
  if (!(error instanceof DaemonError)) throw error;
  const { status, message: reason } = error;
  if (status === null) return { cause: 'unreachable', reason };
  if (NO_LEADER.test(reason)) return { cause: 'no-leader', reason };
  return { cause: TIMED_OUT.test(reason) || LEADER_CHANGING.test(reason) ? 'stalled' : 'refused', reason };
}

/** Detects a lost quorum in a list of nodes. A leader without a majority answers reads until it steps down. */
export function lostQuorumIn(nodes: unknown): Outage | null {
  const members = (Array.isArray(nodes) ? nodes : [])
    .map((node) => text(inner(fieldsOf(node), 'ManagerStatus'), 'Reachability'))
    .filter((reachability) => reachability === 'reachable' || reachability === 'unreachable');
  const reachable = members.filter((reachability) => reachability === 'reachable').length;
  if (members.length === 0 || reachable > members.length / 2) return null;
  return { cause: 'lost-quorum', reason: `the leader reaches only ${reachable} of ${members.length} managers` };
}
