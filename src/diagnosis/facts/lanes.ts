/** Assigns each kind of event to a category (a "lane"), by which the event log can be filtered. */
import { cached } from '../../lib/cached.ts';
import type { EventKind, EventLane } from '../../protocol/events.ts';

/** The first word of a kind. */
type Area = EventKind extends `${infer First}.${string}` ? First : never;

const laneOfArea: Readonly<Record<Area, EventLane>> = {
  input: 'you',
  request: 'you',
  raft: 'raft',
  manager: 'raft',
  store: 'raft',
  machine: 'nodes',
  node: 'nodes',
  daemon: 'nodes',
  agent: 'nodes',
  swarm: 'nodes',
  scheduler: 'scheduling',
  task: 'tasks',
  service: 'tasks',
  allocator: 'tasks',
  cluster: 'nodes',
  ca: 'nodes',
  certificate: 'nodes',
  disk: 'nodes',
  watch: 'nodes',
  start: 'you',
  secret: 'tasks',
  config: 'tasks',
  container: 'runtime',
  image: 'runtime',
  volume: 'runtime',
  net: 'network',
  network: 'network',
  gossip: 'network',
  endpoint: 'network',
  attachment: 'network',
  keys: 'network',
  packet: 'network',
  load: 'network',
};

const cache = new Map<EventKind, EventLane>();

/** Returns the category for a kind of event. */
export function laneOf(kind: EventKind): EventLane {
  return cached(cache, kind, () => laneOfArea[kind.slice(0, kind.indexOf('.')) as Area]);
}
