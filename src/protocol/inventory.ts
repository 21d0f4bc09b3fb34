/**
 * The settings of a swarm and its hosts at one moment, as text that can be compared and quoted. It holds what someone
 * has set, and nothing that Swarm derives from that, such as tasks.
 */
import type { EventId, Micros } from './events.ts';

export interface Inventory {
  now: Micros;
  eventCount: EventId;
  /** The objects of the swarm are missing while no manager runs. */
  items: readonly InventoryItem[];
}

export type ItemKind = 'swarm' | 'service' | 'node' | 'network' | 'config' | 'secret' | 'host' | 'volume' | 'directory';

export interface InventoryItem {
  kind: ItemKind;
  /** A node has the name of its host. The swarm has none. */
  name: string;
  /** The host that has this volume or directory. */
  host?: string;
  /** Tells an object from an earlier one of the same name. It is 0 for hosts and directories. */
  createdAt: Micros;
  /** The values of each setting that has any. A service's settings are named after the flags of `docker service create`. */
  settings: Readonly<Record<string, readonly string[]>>;
}
