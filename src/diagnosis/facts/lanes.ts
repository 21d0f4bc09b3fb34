/** Assigns each kind of event to a lane of the timeline and to a category of the event log. */
import type { EventKind, EventLane } from '../../protocol/events.ts';

/** A lane of the timeline. Heartbeats are not events, so their lane is drawn from snapshots. */
export type TimelineLane = (typeof timelineLanes)[number];

/** The timeline's lanes, from top to bottom. */
export const timelineLanes = [
  'commands',
  'faults',
  'raft',
  'nodes',
  'scheduling',
  'tasks',
  'network',
  'traffic',
  'heartbeats',
] as const;

const laneOfProtocol: Readonly<Record<EventLane, TimelineLane>> = {
  you: 'commands',
  raft: 'raft',
  nodes: 'nodes',
  scheduling: 'scheduling',
  tasks: 'tasks',
  runtime: 'tasks',
  network: 'network',
};

/** Returns the timeline lane for a kind of event. */
export function timelineLaneOf(kind: EventKind): TimelineLane {
  if (kind === 'input.fault' || kind === 'input.firewall') return 'faults';
  if (/^(packet|load)\./.test(kind) || kind === 'input.connection') return 'traffic';
  return laneOfProtocol[laneOf(kind)];
}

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

/** Returns the event log's category for a kind of event. */
export function laneOf(kind: EventKind): EventLane {
  let lane = cache.get(kind);
  if (!lane) {
    lane = laneOfArea[kind.slice(0, kind.indexOf('.')) as Area];
    cache.set(kind, lane);
  }
  return lane;
}
