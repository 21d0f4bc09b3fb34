import { expect, it } from 'vitest';
import type { TraceEvent } from '../../../protocol/events.ts';
import { extendedWait, waitedSeconds } from './recorded-wait.ts';

const event = (seconds: number, kind: string): TraceEvent => ({
  id: seconds,
  at: seconds * 1e6,
  kind,
  cause: 0,
  objects: [],
});
const events = [event(14, 'node.state'), event(19, 'task.state'), event(28, 'net.dropped')];

/** Returns the recorded wait when snapshots arrive at these seconds. */
function waited(...pictures: number[]): number {
  return waitedSeconds(pictures.reduce((wait, at) => extendedWait(wait, events, at * 1e6), { since: 0, until: 0 }));
}

it('lasts until the last change, whenever snapshots arrive', () => {
  expect([waited(30), waited(19.5, 30), waited(10, 24, 600)]).toEqual([20, 20, 20]);
});

it('ignores events that lie in the future', () => {
  expect([waited(10), waited(16)]).toEqual([0, 15]);
});
