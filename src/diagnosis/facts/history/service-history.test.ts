import { expect, test } from 'vitest';
import { History } from './history.ts';

test('a service remembers that a task found no node, after its slot has forgotten that task', () => {
  const history = new History();
  let id = 0;
  const note = (kind, task, data) =>
    history.note({ id: ++id, at: id, cause: 0, kind, objects: ['service:s', `task:${task}`], data });
  const create = (task) => note('task.created', task, { service: 's', slot: 1, desired: 'running' });
  create('first');
  note('scheduler.unfit', 'first', { explanation: 'no suitable node' });
  for (let task = 0; task < 10; task++) create(task);
  expect(history.services.tasks.has('first')).toBe(false);
  expect(history.services.services.get('s').unfit).toEqual({ id: 2, at: 2 });
});
