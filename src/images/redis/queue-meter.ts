/** Measures how fast items arrive in a queue while its workers are behind. */
import { secondAt } from '../../engine/runtime/cpu.ts';
import type { Micros } from '../../protocol/events.ts';
import { ARRIVAL_SECONDS, type Backlog, BEHIND_AFTER } from '../../protocol/task-load.ts';

const LONG_FROM = 10;

export interface QueueMeter {
  /** Present while items wait. */
  filling?: Backlog | undefined;
  /** The latest filling that grew long. */
  backlog?: Backlog;
}

export function notePush(meter: QueueMeter, waiting: number, added: number, now: Micros): void {
  if (waiting === 0) return;
  const second = secondAt(now);
  const before = meter.filling ?? { since: now, until: null, second, arrivals: [0] };
  const passed = new Array<number>(Math.min(second - before.second, ARRIVAL_SECONDS + 1)).fill(0);
  const [current = 0, ...earlier] = [...passed, ...before.arrivals];
  meter.filling = { ...before, second, arrivals: [current + added, ...earlier.slice(0, ARRIVAL_SECONDS)] };
  if (meter.backlog?.until === null || (waiting >= LONG_FROM && now - before.since >= BEHIND_AFTER))
    meter.backlog = meter.filling;
}

export function noteEmpty(meter: QueueMeter, now: Micros): void {
  meter.filling = undefined;
  if (meter.backlog?.until === null) meter.backlog = { ...meter.backlog, until: now };
}
