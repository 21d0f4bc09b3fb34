// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MoodleRuntime } from '../../../../testing/classroom/moodle-runtime.ts';
import { Platform, PlatformError } from './platform-api.ts';
import { PlatformSession, type ProgressReport } from './platform-session.ts';

const [WORK, SCORE, STATUS] = ['cmi.suspend_data', 'cmi.core.score.raw', 'cmi.core.lesson_status'];
const mastery = { 'cmi.student_data.mastery_score': '60' };
const begun: ProgressReport = { suspendData: 'begun', percent: 0, isFinished: false };
const half: ProgressReport = { suspendData: 'half', percent: 40, isFinished: false };
const all: ProgressReport = { suspendData: 'all', percent: 60, isFinished: true };

function visit(before: Record<string, string> = {}) {
  const server = { 'cmi.core.exit': '', ...before };
  const moodle = new MoodleRuntime(server);
  return { server, moodle, session: new PlatformSession(new Platform(moodle), () => 1000) };
}

function isSaved(session: PlatformSession, report: ProgressReport): boolean {
  try {
    session.report(report);
    return true;
  } catch (error) {
    if (error instanceof PlatformError) return false;
    throw error;
  }
}

test.each(['Save again', 'leaving'])('%s delivers what a failed commit has lost', (way) => {
  const { server, moodle, session } = visit(mastery);
  session.report(half);
  moodle.fate = () => 'refused';
  expect([isSaved(session, all), isSaved(session, all)]).toEqual([false, false]);
  moodle.fate = () => 'stored';
  if (way === 'leaving') session.finish();
  else session.report(all);
  expect(server).toMatchObject({ [WORK]: 'all', [SCORE]: '60', [STATUS]: 'passed', 'cmi.core.exit': '' });
});

test('the step after the last challenge delivers a grade that was lost unnoticed', () => {
  const { server, moodle, session } = visit();
  session.report(half);
  moodle.fate = () => 'lost';
  expect(isSaved(session, all)).toBe(true);
  moodle.fate = () => 'stored';
  session.report({ ...all, suspendData: 'recap' });
  moodle.close(() => session.finish(), 'reversed');
  expect(server).toMatchObject({ [WORK]: 'recap', [SCORE]: '60', [STATUS]: 'completed' });
});

test('leaving does not spoil a grade that has arrived, even if its requests overtake each other', () => {
  const { server, moodle, session } = visit(mastery);
  session.report(all);
  moodle.close(() => session.finish(), 'reversed');
  expect(server).toMatchObject({ [SCORE]: '60', [STATUS]: 'passed' });
});

test.each([
  [{}, 'browsed'],
  [{ [STATUS]: 'incomplete' }, 'incomplete'],
  [{ [STATUS]: 'passed' }, 'passed'],
])('a preview after %j leaves the attempt %s', (before, status) => {
  const { server, session } = visit({ ...before, 'cmi.core.lesson_mode': 'browse' });
  session.finish();
  expect(server[STATUS]).toBe(status);
});

test('whichever requests fail, a report that succeeds leaves the server as if none had', async () => {
  const starts = fc.constantFrom({}, mastery, { ...mastery, [SCORE]: '80', [STATUS]: 'passed' });
  const property = fc.property(starts, fc.array(fc.boolean(), { maxLength: 16, size: 'max' }), (start, arrivals) => {
    const [flaky, steady] = [visit(start), visit(start)];
    const left = [...arrivals];
    flaky.moodle.fate = () => (left.shift() === false ? 'refused' : 'stored');
    for (const report of [begun, begun, half, half, all, all, all]) {
      steady.session.report(report);
      if (isSaved(flaky.session, report)) expect(flaky.server).toEqual(steady.server);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('a retry that breaks off leaves a grade from an earlier visit as it is', () => {
  const graded = { ...mastery, [WORK]: 'all', [SCORE]: '60', [STATUS]: 'passed' };
  const { server, moodle, session } = visit(graded);
  const arrivals = [false, true];
  moodle.fate = () => (arrivals.shift() ? 'stored' : 'refused');
  expect([isSaved(session, all), isSaved(session, all)]).toEqual([false, false]);
  expect(server).toMatchObject(graded);
});

test('a student who starts over and takes a break neither fails nor gets 0', () => {
  const first = visit({ ...mastery, [SCORE]: '80', [STATUS]: 'passed' });
  first.session.report(half);
  first.session.finish();
  const second = visit(first.server);
  second.session.finish();
  expect(second.server).toMatchObject({ [SCORE]: '40', [STATUS]: 'incomplete', 'cmi.core.exit': 'suspend' });
});

test('a break in the first attempt leaves no score', () => {
  const { server, session } = visit(mastery);
  session.report(half);
  session.finish();
  expect([server[SCORE], server[STATUS]]).toEqual([undefined, 'incomplete']);
});
