import { expect, test } from 'vitest';
import type { TraceEvent } from '../../protocol/events.ts';
import { namesOf, readFacts } from './facts.ts';

const GONE = 'mmhmo3772rqwaaaaaaaaaaaaa';

test.each([
  [{ service: 'web', slot: 2 }, 'web.2'],
  [{ service: 'agent', slot: 0 }, 'agent'],
  [{}, 'mmhmo3772rqw'],
])('a task that is gone is named by what its event knows: %j', (data, name) => {
  const event: TraceEvent = { id: 1, at: 0, kind: 'scheduler.unfit', cause: 0, objects: [`task:${GONE}`], data };
  expect(readFacts(event, namesOf(null)).task).toBe(name);
});
