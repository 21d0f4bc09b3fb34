/**
 * Gives the nodes of a prebuilt scenario the member list that gossip would converge on. Spreading it message by message
 * takes time that grows with the square of the number of nodes.
 */
import type { Cluster } from './cluster.ts';
import { milliseconds } from './kernel/time.ts';
import { shareMembership } from './network/gossip/converge.ts';
import type { Progress } from './progress.ts';

/** The time for the last nodes to get their ingress addresses, and for their first gossip messages to arrive. */
const LAST_MESSAGES_TIME = milliseconds(300);

/** Runs `joinNodes` while no gossip is delivered, and then tells every node of all the others. */
export function* withPrebuiltGossip(cluster: Cluster, joinNodes: Progress): Progress {
  const { hardware } = cluster;
  const deliver = hardware.onMessage;
  hardware.onMessage = (envelope) => {
    if (!envelope.kind.startsWith('gossip.')) deliver(envelope);
  };
  yield* joinNodes;
  cluster.advance(cluster.now + LAST_MESSAGES_TIME);
  hardware.onMessage = deliver;

  shareMembership(cluster.machines.map(({ network }) => network.db));
  cluster.probePause.watch();
}
