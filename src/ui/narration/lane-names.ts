/** The names of the categories of events, which the History's search also matches. */
import { t } from '@lingui/core/macro';
import type { EventLane } from '../../protocol/events.ts';

export const laneNames: Readonly<Record<EventLane, string>> = {
  you: t`Your actions`,
  raft: 'Raft',
  nodes: t`Nodes`,
  scheduling: t`Scheduler`,
  tasks: t`Tasks`,
  runtime: t`Containers`,
  network: t`Network`,
};
