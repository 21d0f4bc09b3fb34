/**
 * Measures the machine itself with a fixed loop. Compared with its rate on a quiet machine, this shows how much other
 * load distorts the results.
 */
import { loadavg } from 'node:os';
import { type PendingEvent, popEvent, pushEvent } from '../../engine/kernel/event-queue.ts';
import { milliseconds, repeat, type Section } from './measurement.ts';
import { references } from './reference-figures.ts';

const RUNS = 9;
const WAITING = 1000;
const OPERATIONS = 300_000;

export const calibration: Section = {
  name: 'yardstick',
  title: 'How quiet the machine is',
  run: () => [
    {
      what: 'event queue, pop and push, 1,000 waiting',
      unit: 'M per s',
      values: rates(RUNS),
      better: 'more',
      beside: references.queue,
    },
    {
      what: 'others that want a core (load average)',
      unit: '',
      values: [loadavg()[0]!],
      better: 'none',
      beside: '0 when quiet',
    },
  ],
};

/** Returns, for each run, the millions of pop-and-push pairs per second. */
function rates(runs: number): number[] {
  return repeat(runs, () => {
    const heap: PendingEvent[] = [];
    const life = { group: 'world', isOver: false };
    let seq = 0;
    let state = 1;
    const later = (at: number): PendingEvent => {
      // A linear congruential generator, so that every run has the same delays.
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return { at: at + (state >>> 12), seq: ++seq, kind: 'tick', cause: 0, incarnation: life, data: null };
    };
    for (let i = 0; i < WAITING; i++) pushEvent(heap, later(0));
    const wall = milliseconds(() => {
      for (let i = 0; i < OPERATIONS; i++) pushEvent(heap, later(popEvent(heap)!.at));
    });
    return OPERATIONS / 1000 / wall;
  });
}
