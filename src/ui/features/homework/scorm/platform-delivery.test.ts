// @module-tag slow
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MoodleRuntime } from '../../../../testing/classroom/moodle-runtime.ts';
import { Platform, PlatformError } from './platform-api.ts';
import { type DeliveryState, PlatformDelivery } from './platform-delivery.ts';
import { PlatformSession, type ProgressReport } from './platform-session.ts';

const part: ProgressReport = { suspendData: 'part', percent: 36, isFinished: false };
const all: ProgressReport = { suspendData: 'all', percent: 63, isFinished: true };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** A student finishes without a connection, which has just come back. */
async function finishOffline() {
  const server: Record<string, string> = {};
  const moodle = new MoodleRuntime(server);
  const session = new PlatformSession(new Platform(moodle), () => 1000);
  const states: DeliveryState[] = [];
  const delivery = new PlatformDelivery(session, (state) => states.push(state));
  const grade = (): string => `${server['cmi.core.score.raw']} ${server['cmi.core.lesson_status']}`;
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('fetch', async () => (moodle.fate() === 'lost' ? Promise.reject(new TypeError()) : new Response()));
  delivery.send(part);
  moodle.fate = () => 'lost';
  delivery.send(all);
  await vi.advanceTimersByTimeAsync(60_000);
  expect([grade(), states]).toEqual(['36 incomplete', ['unreachable']]);
  moodle.fate = () => 'stored';
  return { moodle, session, delivery, states, grade };
}

test('the grade goes out again as soon as the browser is online', async () => {
  const { delivery, grade } = await finishOffline();
  delivery.handleOnline();
  expect(grade()).toBe('63 completed');
});

test('the grade goes out again after an outage that the browser has not noticed', async () => {
  const { moodle, session, states, grade } = await finishOffline();
  await vi.advanceTimersByTimeAsync(3000);
  expect([grade(), states.at(-1), vi.getTimerCount()]).toEqual(['63 completed', 'saved', 0]);
  moodle.close(() => session.finish(), 'reversed');
  expect(grade()).toBe('63 completed');
});

test.each([
  ['in order', '63 completed'],
  ['reversed', '62.99 incomplete'],
] as const)('the grade goes out again at exit, and with its requests %s is %s', async (order, expected) => {
  const { moodle, session, grade } = await finishOffline();
  moodle.close(() => session.finish(), order);
  expect(grade()).toBe(expected);
});

test('a hidden page waits until it is visible', async () => {
  const { delivery, grade } = await finishOffline();
  vi.stubGlobal('document', { hidden: true });
  delivery.handleOnline();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(grade()).toBe('36 incomplete');
  vi.stubGlobal('document', { hidden: false });
  await vi.advanceTimersByTimeAsync(3000);
  expect(grade()).toBe('63 completed');
});

test('the answer for an earlier commit does not hide that a later one was refused', async () => {
  const { moodle, delivery, states } = await finishOffline();
  delivery.send(all);
  moodle.fate = () => 'refused';
  delivery.send({ ...all, suspendData: 'recap' });
  await vi.advanceTimersByTimeAsync(0);
  expect(states.at(-1)).toBeInstanceOf(PlatformError);
});
