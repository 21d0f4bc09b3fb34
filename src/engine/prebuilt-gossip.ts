/**
 * Gives the nodes of a prebuilt scenario the member list and the tables that gossip would converge on. Spreading them
 * message by message takes time that grows with the number of nodes times the number of members or endpoints.
 */
import type { EarlierRules } from '../protocol/earlier-rules.ts';
import type { Start } from '../protocol/start.ts';
import type { Cluster } from './cluster.ts';
import { milliseconds } from './kernel/time.ts';
import { balance } from './network/balancer.ts';
import { shareMembership, shareRows } from './network/gossip/converge.ts';
import { initialNodeNetwork } from './network/node-state.ts';
import type { Progress } from './progress.ts';

/** The time for the last nodes to get their ingress addresses, and for their first gossip messages to arrive. */
const LAST_MESSAGES_TIME = milliseconds(300);

/** Runs `joinNodes` while no gossip is delivered, and then tells every node of all the others. */
export function* withPrebuiltGossip(cluster: Cluster, joinNodes: Progress): Progress {
  const deliverAgain = dropMessages(cluster, (kind) => kind.startsWith('gossip.'));
  yield* joinNodes;
  cluster.advance(cluster.now + LAST_MESSAGES_TIME);
  deliverAgain();

  shareMembership(cluster.machines.map(({ network }) => network.db));
  cluster.probePause.watch();
}

/** Counts the tasks of a prebuilt scenario whose endpoints all nodes share. Undefined for other scenarios. */
export function sharedEndpointsOf(
  { prebuilt, services, managers, workers }: Start,
  formedWith: EarlierRules,
): number | undefined {
  if (!prebuilt) return undefined;
  let count = 0;
  for (const { publish, mode, replicas = 1 } of formedWith.includes('copiesOnlyIdle') ? [] : services)
    if (publish?.length) count += mode === 'global' ? managers + workers : replicas;
  return count;
}

/** Runs `startTasks` while no rows are delivered, and then tells every node of all endpoints on the ingress network. */
export function* withPrebuiltEndpoints(cluster: Cluster, startTasks: Progress): Progress {
  const deliverAgain = dropMessages(cluster, (kind) => kind === 'gossip.table' || kind === 'gossip.bulk-sync');
  yield* startTasks;
  deliverAgain();

  const nodes = cluster.machines.map(({ network }) => network).filter(({ ingress }) => ingress !== null);
  const ingress = nodes[0]!.ingress!.id;
  const informed = initialNodeNetwork();
  const tables = nodes.map(({ db }) => db);
  for (const row of shareRows(tables, ingress))
    if (row.table === 'endpoint_table') balance(informed, ingress, row.key, row.value, null);
  for (const node of nodes) node.tableReplaced(ingress, informed);
}

/** Returns the function that ends the dropping. */
function dropMessages({ hardware }: Cluster, isDropped: (kind: string) => boolean): () => void {
  const deliver = hardware.onMessage;
  hardware.onMessage = (envelope) => {
    if (!isDropped(envelope.kind)) deliver(envelope);
  };
  return () => {
    hardware.onMessage = deliver;
  };
}
