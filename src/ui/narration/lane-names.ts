/** What the lanes of the timeline, and the kinds of events to choose from, are called on the page. */
import type { EventLane } from '../../protocol/events.ts';
import type { DockLane } from './lanes.ts';

export const laneNames: Readonly<Record<DockLane | EventLane | 'all', string>> = {
  all: 'all',
  you: 'you',
  commands: 'commands',
  faults: 'faults',
  raft: 'raft',
  nodes: 'nodes',
  scheduling: 'scheduling',
  tasks: 'tasks',
  runtime: 'runtime',
  network: 'network',
  traffic: 'traffic',
  heartbeats: 'heartbeats',
};
