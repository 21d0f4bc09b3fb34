/** Which lane of the timeline an event belongs to, by the first words of its kind. */
import type { EventLane } from '../../protocol/events.ts';

/** A lane of the dock. Heartbeats and the counts of traffic are no events; their lanes are drawn from the pictures. */
export type DockLane =
  | 'commands'
  | 'faults'
  | 'raft'
  | 'nodes'
  | 'scheduling'
  | 'tasks'
  | 'network'
  | 'traffic'
  | 'heartbeats';

/** The lanes the dock draws, from top to bottom. */
export const dockLanes: readonly DockLane[] = [
  'commands',
  'faults',
  'raft',
  'nodes',
  'scheduling',
  'tasks',
  'network',
  'traffic',
  'heartbeats',
];

const laneOfProtocol: Readonly<Record<EventLane, DockLane>> = {
  you: 'commands',
  raft: 'raft',
  nodes: 'nodes',
  scheduling: 'scheduling',
  tasks: 'tasks',
  runtime: 'tasks',
  network: 'network',
};

/** The lane of the dock that an event of this kind is drawn in. */
export function dockLaneOf(kind: string): DockLane {
  if (kind === 'input.fault') return 'faults';
  if (/^(packet|flow|load)\./.test(kind) || kind === 'input.connection') return 'traffic';
  return laneOfProtocol[laneOf(kind)];
}

const laneOfFirstWord: Readonly<Record<string, EventLane>> = {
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
  container: 'runtime',
  image: 'runtime',
  net: 'network',
  network: 'network',
  gossip: 'network',
  endpoint: 'network',
  flow: 'network',
  packet: 'network',
  load: 'network',
};

const known = new Map<string, EventLane>();

/** The lane of a kind; kinds nobody has placed go with the nodes, so that nothing is hidden. */
export function laneOf(kind: string): EventLane {
  let lane = known.get(kind);
  if (!lane) {
    const dot = kind.indexOf('.');
    lane = laneOfFirstWord[dot < 0 ? kind : kind.slice(0, dot)] ?? 'nodes';
    known.set(kind, lane);
  }
  return lane;
}
