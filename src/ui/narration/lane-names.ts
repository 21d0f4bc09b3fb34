/** The names of the timeline's lanes and of the event log's categories. */
import { t } from '@lingui/core/macro';
import type { TimelineLane } from '../../diagnosis/facts/lanes.ts';
import type { EventLane } from '../../protocol/events.ts';

export const laneNames: Readonly<Record<TimelineLane | EventLane | 'all', string>> = {
  all: t`All categories`,
  you: t`Your actions`,
  commands: t`Commands`,
  faults: t`Faults`,
  raft: 'Raft',
  nodes: t`Nodes`,
  scheduling: t`Scheduler`,
  tasks: t`Tasks`,
  runtime: t`Containers`,
  network: t`Network`,
  traffic: t`Traffic`,
  heartbeats: t`Heartbeats`,
};
