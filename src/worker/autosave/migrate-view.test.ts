import { expect, test } from 'vitest';
import { studentOf } from '../../protocol/autosave.ts';
import { migrateView } from './migrate-view.ts';

test.each([
  [{ student: 'a' }, 'a'],
  [{ student: null, assigned: { student: 'a' } }, null],
  [{ assigned: { student: 'a' }, isSettingUp: false }, 'a'],
  [{ assigned: { student: 'a' }, isSettingUp: true }, null],
  [undefined, null],
])('an autosave with the view %j belongs to %s', (view, student) => expect(studentOf(migrateView(view))).toBe(student));

test.each([
  [{ lesson: 'raft' }, { activity: { kind: 'lesson', lesson: 'raft' } }],
  [{ lesson: 'raft', assigned: { assignment: 'a' } }, { activity: { kind: 'homework', assignment: 'a' } }],
  [{ lesson: 'raft', record: { activity: { kind: 'free' } } }, { activity: { kind: 'free' } }],
  [{ lesson: 'raft', record: null }, { activity: { kind: 'lesson', lesson: 'raft' } }],
  [{}, undefined],
])('the view %j has the record %j', (view, record) => expect(migrateView(view).record).toEqual(record));

test("the history of the furthest step becomes one of the steps' histories, with a list for each moment", () => {
  const start = { now: 1, eventCount: 2 };
  const view = migrateView({ step: 3, history: { start, sightings: [null, start] } });
  expect(view).toEqual({ step: 3, histories: { 3: { start, sightings: [[], [start]], done: [] } } });
  expect(migrateView(view)).toEqual(view);
});
