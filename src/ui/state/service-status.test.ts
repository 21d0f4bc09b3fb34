import { expect, test } from 'vitest';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { serviceStatus } from './service-status.ts';

const statusOf = (service: ServiceView, running: number, more = {}) =>
  serviceStatus(service, {
    count: running,
    running: 'live' in service ? 'unknown' : running,
    believed: service.live ?? service.running,
    listed: service.running,
    old: 0,
    inDoubt: 0,
    finished: 0,
    ...more,
  });

const web = { name: 'web', mode: 'replicated', desired: 6, running: 6, updateStatus: null } as ServiceView;

test('calls tasks missing that the managers still count', () => {
  expect(statusOf(web, 4)).toMatchObject({ figure: '4/6', note: '2 missing', isFailing: true });
});

test.each<[Partial<ServiceView>, string]>([
  [{}, ''],
  [{ running: 4 }, '2 starting'],
  [{ running: 4, unfit: 2 }, '2 pending'],
  [{ updateStatus: { state: 'rollback_completed', message: '' } }, ''],
  [{ mode: 'global-job', desired: 0, running: 0, completed: 0 }, 'no tasks'],
  [{ mode: 'replicated-job', running: 0, completed: 6 }, 'completed'],
])('%j is noted as "%s"', (change, note) => {
  const service = { ...web, ...change };
  expect(statusOf(service, service.running).note).toBe(note);
});

test("counts the tasks of a watched swarm's live nodes, and fails only if tasks are missing", () => {
  expect(statusOf({ ...web, live: 4 }, 4)).toMatchObject({ count: 4, note: '2 missing', isFailing: true });
  expect(statusOf({ ...web, running: 8, live: 6 }, 6)).toMatchObject({ note: '', isFailing: false });
});

test('a paused update of a watched service is a failure', () => {
  const paused = { ...web, running: 5, live: 5, updateStatus: { state: 'paused', message: '' } };
  expect(statusOf(paused, 5)).toMatchObject({ note: 'update paused', isFailing: true });
});

test('a watched service that is short of tasks is failing only after a failure', () => {
  const short = { ...web, running: 5, live: 5 };
  expect(statusOf(short, 5).isFailing).toBe(false);
  expect(statusOf({ ...short, failed: 1 }, 5).isFailing).toBe(true);
  expect(statusOf({ ...web, live: 6, failed: 1 }, 6).isFailing).toBe(false);
});

test('tasks on unreachable nodes are unconfirmed', () => {
  const status = statusOf({ ...web, live: 6 }, 6, { inDoubt: 2 });
  expect(status).toMatchObject({ count: 6, note: 'out of contact', isFailing: true });
});

test.each<[Partial<ServiceView>, number, string, boolean]>([
  [{ running: 0, left: 6 }, 6, 'completed', false],
  [{ running: 0, live: 0, left: 6 }, 6, 'completed', false],
  [{ mode: 'global', desired: 0, running: 0, left: 5 }, 5, 'completed', false],
  [{ running: 4, left: 2 }, 2, '2 completed', false],
  [{ running: 3, left: 2 }, 2, '1 starting', false],
  [{ running: 0, left: 6 }, 5, '1 not restarted', true],
])('a one-shot service %j with %i finished tasks is noted as "%s"', (change, finished, note, isFailing) => {
  const service = { ...web, ...change };
  expect(statusOf(service, service.running, { finished })).toMatchObject({ note, isFailing });
});

test.each([
  ['crash-loop', '2 restarting'],
  ['task-rejected', '2 cannot start'],
])('the missing tasks of a %s are not called starting', (trouble, note) => {
  const counts = { count: 4, running: 4, believed: 4, old: 0, inDoubt: 0, finished: 0 };
  expect(serviceStatus({ ...web, running: 4 }, counts, trouble).note).toBe(note);
});
