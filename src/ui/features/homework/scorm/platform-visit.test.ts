// @module-tag slow
/** Work that a student leaves behind while offline is sent at their next launch. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MoodleRuntime } from '../../../../testing/classroom/moodle-runtime.ts';

vi.mock('../../../player/homework/open-assignment.ts', () => ({ showHomework() {} }));

const QUESTION = '## Q\n```predict\nquestion: Q\nanswers: [{ say: A, right: true, feedback: F }, { say: B }]\n```\n';
const FILE = `---\nassignment: week\ntitle: Week\nlessons: [own]\n---\n\`\`\`\`lesson id=own\n---\ntitle: T\n---\n${QUESTION.repeat(4)}\`\`\`\`\n`;

const recordOf = (id) => ({ 'cmi.core.student_id': id, 'cmi.core.student_name': 'Ada' });
const scoreOf = (server) => server['cmi.core.score.raw'];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** Opens the package in a browser whose real storage is `stored`. */
async function launch(server, stored) {
  vi.clearAllTimers();
  vi.resetModules();
  const network = { isOnline: true };
  const moodle = new MoodleRuntime(server);
  moodle.fate = () => (network.isOnline ? 'stored' : 'lost');
  const browserStorage = {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
    removeItem: (key) => stored.delete(key),
  };
  vi.stubGlobal('window', { API: moodle, browserStorage });
  vi.stubGlobal('localStorage', undefined);
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('document', { hidden: false, querySelector: () => null });
  vi.stubGlobal('fetch', async () =>
    network.isOnline ? new Response(FILE) : Promise.reject(new TypeError('offline')),
  );
  const { beginVisit, useVisit } = await import('./platform-visit.ts');
  const { changeStudent, useHomework } = await import('../../../player/homework/homework-store.ts');
  const { readableItems } = await import('../../../player/homework/homework-items.ts');
  const { layoutOf } = await import('../../../../course/grading/work.ts');
  beginVisit();
  await vi.waitFor(() => expect(useVisit.getState().obstacle ?? useHomework.getState().homework[0]).toBeTruthy());
  await vi.advanceTimersByTimeAsync(0);
  const answer = async (step, choice) => {
    const { assignment, id, items } = useHomework.getState().homework[0];
    const work = { ...items.own?.work, [step]: { answer: [choice] } };
    const own = { layout: layoutOf(readableItems(assignment)[0].lesson), work, recordings: {} };
    changeStudent('week', id, () => ({ items: { own } }));
    await vi.advanceTimersByTimeAsync(0);
  };
  const { readFiles, writeFiles } = await import('../../../player/store/stored-files.ts');
  const owner = () => ({ lesson: 'own', student: useHomework.getState().homework[0].id });
  const files = {
    read: () => readFiles(owner())?.files,
    write: (list) => writeFiles({ ...owner(), step: 0, files: list }),
  };
  return { network, answer, files, state: useVisit.getState };
}

/** Answers the first question online, and the next two offline. All three are right. */
async function leaveOffline() {
  const [server, stored] = [recordOf('ada'), new Map()];
  const { network, answer, state } = await launch(server, stored);
  await answer(0, 0);
  expect(stored.size).toBe(0);
  network.isOnline = false;
  await answer(1, 0);
  await answer(2, 0);
  expect(scoreOf(server)).toBe('25');
  return { server, stored, state };
}

test("a student's files survive a reload, and nobody else gets them", async () => {
  const stored = new Map();
  const mine = [{ host: 'node1', path: '/home/docker/my-files/stack.yml', text: 'mine' }];
  (await launch(recordOf('ada'), stored)).files.write(mine);
  expect((await launch(recordOf('namesake'), stored)).files.read()).toBeUndefined();
  (await launch({}, stored)).files.write(mine);
  expect((await launch({}, stored)).files.read(), 'a student without a name').toBeUndefined();
  expect((await launch(recordOf('ada'), stored)).files.read()).toEqual(mine);
  expect([...stored].join()).not.toMatch(/\bada\b/i);
});

test('it is sent for that student alone, and then deleted', async () => {
  const { server, stored, state } = await leaveOffline();
  const { unsaved } = state();
  const namesake = recordOf('other');
  await launch(namesake, stored);
  await launch(server, stored);
  expect([scoreOf(namesake), scoreOf(server), stored.size]).toEqual(['0', '75', 0]);
  expect(unsaved.isKept).toBe(true);
});

test('an answer that was given on another computer meanwhile stands', async () => {
  const { server, stored } = await leaveOffline();
  await (await launch(server, new Map())).answer(1, 1);
  await launch(server, stored);
  expect(scoreOf(server)).toBe('50');
});

test('it does not enter a new attempt', async () => {
  const { stored } = await leaveOffline();
  const attempt = recordOf('ada');
  await launch(attempt, stored);
  expect(scoreOf(attempt)).toBe('0');
});

test('a review leaves it for the next real launch', async () => {
  const { server, stored } = await leaveOffline();
  const { state } = await launch({ ...server, 'cmi.core.lesson_mode': 'review' }, stored);
  state().obstacle.proceed();
  await launch(server, stored);
  expect(scoreOf(server)).toBe('75');
});
