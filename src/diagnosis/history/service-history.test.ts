import { expect, test } from 'vitest';
import { History } from './history.ts';

/** Creates ten services with a task each, and asks to remove them. */
function afterRemovals(areCommitted) {
  const history = new History();
  let id = 0;
  const note = (kind, objects, data) => history.note({ id: ++id, at: id, cause: 0, kind, objects, data });
  for (let n = 0; n < 10; n++) {
    const objects = [`service:s${n}`, `task:t${n}`];
    note('service.created', objects.slice(0, 1), { name: `s${n}`, replicas: 1 });
    note('task.created', objects, { service: `s${n}`, slot: 1, desired: 'running' });
    note('service.removed', objects.slice(0, 1), { name: `s${n}` });
    if (areCommitted) note('task.removed', objects, { service: `s${n}`, slot: 1 });
  }
  return [...history.services.services.keys()];
}

test('only the latest removed services are remembered', () => {
  expect(afterRemovals(true)).toEqual(['s6', 's7', 's8', 's9']);
});

test('a service whose removal was never committed is not forgotten', () => {
  expect(afterRemovals(false)).toHaveLength(10);
});
