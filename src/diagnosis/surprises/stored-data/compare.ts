/**
 * Detects the surprise (an unexpected side effect) that a task started without data that its predecessor held. The
 * engine compares the two containers, and records the difference in `container.started` (`engine/runtime/slot-data`).
 *
 * Data is a server's records, the files in writable mounts, and the files that the user has written anywhere. A
 * server's own files, logs and the rows of init scripts do not count. The counts are those of the start, so they never
 * change. The surprise lasts while that container runs for a wanted task. A loss of records ranks before a loss of
 * files.
 *
 * Limits: jobs are not compared, and neither is a task whose slot is new. A key with an older value is not noticed.
 */
import type { EventOf } from '../../../protocol/events.ts';
import type { StoredDataSurprise } from '../../../protocol/surprise.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { liveContainer } from '../../facts/actual-state.ts';
import { objectId } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isWanted } from '../../facts/situation/task-index.ts';

/** Rows are meant to last, while a queue's items and a cache's keys may not be. */
const RANKS = { row: 0, table: 0, queued: 1, item: 1, key: 1, file: 2 } as const;

export function compareStoredData(situation: Situation): StoredDataSurprise[] {
  return situation.history.startsWithoutData
    .flatMap((start) => surpriseOf(start, situation) ?? [])
    .sort((a, b) => RANKS[a.missing.unit] - RANKS[b.missing.unit]);
}

function surpriseOf(start: EventOf<'container.started'>, situation: Situation): StoredDataSurprise | null {
  const { id, at, machine: node = '', data } = start;
  const task = situation.tasks.get(objectId(start, 'task'));
  if (!data.missing || !task || !isWanted(task) || !liveContainer(task, situation.machineNamed(node))) return null;
  return {
    is: 'stored-data',
    id: `stored-data ${task.id}`,
    since: at,
    event: id,
    services: [task.serviceName],
    task: nameOf(task),
    node,
    missing: data.missing,
  };
}
