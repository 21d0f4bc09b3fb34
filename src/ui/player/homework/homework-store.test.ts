import { beforeEach, expect, it, vi } from 'vitest';
import type { Assignment } from '../../../course/grading/assignment.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { isAbsent } from '../../state/cluster-owner.ts';
import { askForPersistentStorage } from '../../state/persistent-storage.ts';
import { homeworkProgress, itemsToHandIn } from './homework-items.ts';
import { readStudents } from './homework-storage.ts';
import {
  changeStudent,
  nameStudent,
  receiveAssignment,
  removeHomework,
  restoreHomework,
  switchStudent,
  useHomework,
} from './homework-store.ts';
import '../store/whole-course.ts';

vi.mock('../../state/persistent-storage.ts');

const question =
  '## Q\n```predict\nquestion: Q\nanswers: [{ say: A, right: true, feedback: F }, { say: B, feedback: F }]\n```\n';
const challenge = '## C\n```step\nkind: challenge\n```\n```goals\n- { say: G, check: { managers: 1 } }\n```\n';
const source = `---\ntitle: T\n---\n${question}${challenge}## Read\nText\n${question}`;
const assignment: Assignment = { id: 'week', title: 'Week', items: [{ id: 'own', source }] };
const itemWith = (work: ItemResult['work']): ItemResult => ({ layout: '0/2,challenge,,0/2', work, recordings: {} });

const WORK = 'swarmscope.homework.work.week';
const stored = new Map<string, string>();
let isFull = false;
const current = () => useHomework.getState().homework[0]!;

beforeEach(() => {
  stored.clear();
  isFull = false;
  useHomework.setState({ homework: [] });
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    removeItem: (key: string) => stored.delete(key),
    setItem(key: string, value: string) {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      stored.set(key, value);
    },
  });
  return () => vi.unstubAllGlobals();
});

it.each<[ItemResult['work'], number, string]>([
  [{}, 0, 'started'],
  [{ 0: { answer: [1] }, 1: { hints: 1 } }, 1, 'started'],
  [{ 0: { answer: [1] }, 1: { solved: true } }, 2, 'started'],
  [{ 1: { solved: true } }, 0, 'started'],
  [{ 0: { answer: [1] }, 1: { shown: true }, 3: { answer: [0] } }, 3, 'done'],
])(
  'the work %j of a learning platform continues at step %i, and the browser stores none of it',
  (work, step, state) => {
    restoreHomework(assignment, 'Ada', { own: itemWith(work) });
    changeStudent('week', current().id, () => ({}));
    expect(homeworkProgress(current()).items).toMatchObject([{ step, state }]);
    expect(stored.size).toBe(0);
  },
);

it('work that could not be stored joins that of another tab once there is room', () => {
  receiveAssignment(assignment, 'link');
  const { id } = current();
  isFull = true;
  changeStudent('week', id, () => ({ name: 'Ada', items: { own: itemWith({}) } }));
  expect(current().unsaved.work).toBe(true);
  stored.set(WORK, JSON.stringify([{ id, name: '', items: { other: itemWith({}) } }]));
  isFull = false;
  switchStudent('week');
  expect(current()).toMatchObject({ name: '', unsaved: { work: false } });
  expect(readStudents('week')[1]).toMatchObject({ name: 'Ada', items: { own: {}, other: {} } });
});

it('work that a changed right answer has voided is handed in as outdated', () => {
  restoreHomework(assignment, 'Ada', { own: { ...itemWith({}), layout: '1/2,challenge,,0/2' } });
  expect(itemsToHandIn(current()).own!.layout).toBe('outdated');
});

it('work on other versions stays with its student', () => {
  const otherVersions = [{ item: 'own', result: itemWith({}), reached: 1 }];
  stored.set(WORK, JSON.stringify([{ id: 'a', name: 'Ada', items: {}, otherVersions }]));
  receiveAssignment(assignment, 'link');
  switchStudent('week', 'Grace');
  expect(readStudents('week').map((student) => student.otherVersions)).toEqual([undefined, otherVersions]);
});

it('a damaged item does not take the others with it', () => {
  stored.set(WORK, JSON.stringify([{ id: 'a', name: 'Ada', items: { own: itemWith({}), bad: 7 }, reached: 'x' }]));
  receiveAssignment(assignment, null);
  expect([current().name, Object.keys(current().items)]).toEqual(['Ada', ['own']]);
});

it('asks for persistent storage once a student has entered their name', () => {
  vi.mocked(askForPersistentStorage).mockClear();
  receiveAssignment(assignment, 'link');
  expect(askForPersistentStorage).not.toHaveBeenCalled();
  changeStudent('week', current().id, () => ({ name: 'Ada' }));
  expect(askForPersistentStorage).toHaveBeenCalled();
});

it('a corrected name keeps the work, and replaces a namesake who has none', () => {
  const typo = { id: 'a', name: 'Aad', items: { own: itemWith({}) }, reached: {} };
  stored.set(WORK, JSON.stringify([typo, { id: 'b', name: 'Ada', items: {} }]));
  receiveAssignment(assignment, 'link');
  nameStudent('week', 'a', 'Ada');
  expect(readStudents('week')).toEqual([{ ...typo, name: 'Ada', formerNames: ['Aad'] }]);
  switchStudent('week', 'Grace');
  expect(readStudents('week')[0]).toEqual({ id: current().id, name: 'Grace', items: {}, reached: {}, formerNames: [] });
  switchStudent('week', 'ADA');
  expect(current()).toMatchObject({ id: 'a', formerNames: ['Aad'], others: [{ name: 'Grace' }] });
});

it('a name that replaces another before any work shares no id with it', () => {
  stored.set(WORK, JSON.stringify([{ id: 'a', name: 'Ada', items: {} }]));
  receiveAssignment(assignment, 'link');
  nameStudent('week', 'a', 'Grace');
  expect(current()).toMatchObject({ id: expect.not.stringMatching(/^a$/), name: 'Grace', formerNames: [], others: [] });
});

it('a practice run stays with its student through the entry and the correction of their name', () => {
  receiveAssignment(assignment, 'example.org');
  const owner = current().id;
  for (const name of ['Aad', 'Ada']) nameStudent('week', current().id, name);
  switchStudent('week', 'Grace');
  expect(isAbsent(owner)).toBe(true);
  switchStudent('week', 'Ada');
  expect(isAbsent(owner)).toBe(false);
});

it('removes only the work of the current student, and the assignment with the last one', () => {
  receiveAssignment(assignment, 'link');
  for (const name of ['Ada', 'Bob']) {
    switchStudent('week', name);
    changeStudent('week', current().id, () => ({ items: { own: itemWith({ 0: { answer: [0] } }) } }));
  }
  removeHomework('week', current().id);
  expect(readStudents('week')).toMatchObject([{ name: '' }, { name: 'Ada', items: { own: { work: { 0: {} } } } }]);
  switchStudent('week', 'Ada');
  removeHomework('week', current().id);
  expect(useHomework.getState().homework).toEqual([]);
  expect([...stored.keys()].filter((key) => key.includes('.homework.'))).toEqual([]);
});
