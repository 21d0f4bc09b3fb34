/** The look-ups from which a `Situation` derives its absent nodes, dead tasks and overloads. It implements them. */

import type { Micros } from '../../../protocol/events.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import type { Assessment } from '../../assessment/assess.ts';
import type { Known } from '../../assessment/known.ts';
import type { Quorum } from '../../assessment/quorum.ts';
import type { EventRef } from '../history/event-ref.ts';
import type { History } from '../history/history.ts';
import type { ServiceRecord } from '../history/service-history.ts';
import type { TaskRecord } from '../history/task-record.ts';
import type { TaskIndex } from './task-index.ts';

/** A name or an id to look up. A missing one finds nothing. */
export type Key = string | null | undefined;

export interface Observations {
  readonly snapshot: Snapshot;
  readonly history: History;
  readonly tasks: TaskIndex;
  readonly now: Micros;
  readonly assessment: Assessment;
  readonly reach: Quorum;
  readonly lastInput: Known<EventRef | null>;
  machineNamed(name: Key): MachineView | undefined;
  nodeWithId(id: Key): NodeView | undefined;
  serviceWithId(id: Key): ServiceView | undefined;
  historyOf(service: ServiceView): ServiceRecord | undefined;
  taskRecordsOf(serviceId: Key): TaskRecord[];
  runs(task: TaskView): boolean;
}
