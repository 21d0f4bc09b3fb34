/** What the lanes of the timeline, and the kinds of events to choose from, are called on the page. */
import { t } from '@lingui/core/macro';
import type { EventLane } from '../../protocol/events.ts';
import type { DockLane } from './lanes.ts';

export const laneNames: Readonly<Record<DockLane | EventLane | 'all', string>> = {
  all: t`all`,
  you: t`you`,
  commands: t`commands`,
  faults: t`faults`,
  raft: t`raft`,
  nodes: t`nodes`,
  scheduling: t`scheduling`,
  tasks: t`tasks`,
  runtime: t`runtime`,
  network: t`network`,
  traffic: t`traffic`,
  heartbeats: t`heartbeats`,
};
