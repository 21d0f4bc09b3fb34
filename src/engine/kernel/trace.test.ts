import { expect, test } from 'vitest';
import { findEvent, initialTrace, record, retainedEvents } from './trace.ts';

test.each([1, 199, 200, 450])('a trace retains exactly its newest %i events', (capacity) => {
  const trace = { ...initialTrace(), capacity };
  for (let last = 1; last <= 900; last++) {
    record(trace, last, 'manager.leader.started', 0, undefined, [], {});
    const first = Math.max(1, last - capacity + 1);
    const found = [first - 1, first, last, last + 1].map((id) => findEvent(trace, id)?.id);
    expect(found).toEqual([undefined, first, last, undefined]);
  }
  expect([...retainedEvents(trace)].map(({ id }) => id)).toEqual(
    Array.from({ length: capacity }, (_, index) => 901 - capacity + index),
  );
  expect(trace.pages.flat().length).toBeLessThan(capacity + 200);
});
