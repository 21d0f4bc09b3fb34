import { expect, test } from 'vitest';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { serviceStatus } from './service-status.ts';

const web = { name: 'web', mode: 'replicated', desired: 6, running: 6, updateStatus: null } as ServiceView;

test("gives both counts while the managers' count is out of date", () => {
  expect(serviceStatus(web, 4)).toEqual({
    count: 4,
    note: '6 reported',
    longNote: 'managers see 6',
    summary: 'web: 4 of 6 running, the managers still count 6',
    isFailing: true,
  });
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
  expect(serviceStatus(service, service.running).note).toBe(note);
});

test("gives Docker's count beside that of a watched swarm's live nodes, and fails only if tasks are missing", () => {
  expect(serviceStatus({ ...web, live: 4 }, 4)).toMatchObject({ count: 4, note: 'Docker: 6/6', isFailing: true });
  expect(serviceStatus({ ...web, running: 8, live: 6 }, 6)).toMatchObject({ note: 'Docker: 8/6', isFailing: false });
});

test('a paused update of a watched service is a failure', () => {
  const paused = { ...web, running: 5, live: 5, updateStatus: { state: 'paused', message: '' } };
  expect(serviceStatus(paused, 5)).toMatchObject({ note: 'update paused', isFailing: true });
});

test('a watched service that is short of tasks is failing only after a failure', () => {
  const short = { ...web, running: 5, live: 5 };
  expect(serviceStatus(short, 5).isFailing).toBe(false);
  expect(serviceStatus({ ...short, failed: 1 }, 5).isFailing).toBe(true);
  expect(serviceStatus({ ...web, live: 6, failed: 1 }, 6).isFailing).toBe(false);
});
