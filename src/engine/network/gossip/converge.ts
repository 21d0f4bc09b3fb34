/** Puts gossip directly into the state that it reaches once every node has heard of every other. */
import { rosterOf } from './member-table.ts';
import type { NetworkDb } from './network-db.ts';

/**
 * Gives all running nodes one shared member list, made of each node's record of itself. From then on they leave out
 * messages that would change nothing. Table rows are not copied: they spread by gossip and bulk sync.
 */
export function shareMembership(nodes: readonly NetworkDb[]): void {
  const running = nodes.filter((node) => node.isRunning);
  const roster = rosterOf(running.map((node) => node.self));
  for (const node of running) node.adoptRoster(roster);
}
