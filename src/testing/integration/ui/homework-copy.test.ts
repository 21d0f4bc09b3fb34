import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import type { Assignment } from '../../../course/grading/assignment.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { readProgressFile, writeProgressFile } from '../../../ui/features/lessons/course-map/progress-file.ts';
import { copyHomework, mergeHomework } from '../../../ui/player/homework/homework-copy.ts';
import { homeworkProgress } from '../../../ui/player/homework/homework-items.ts';
import {
  changeStudent,
  receiveAssignment,
  switchStudent,
  useHomework,
} from '../../../ui/player/homework/homework-store.ts';
import '../../../ui/player/store/whole-course.ts';

vi.mock('../../../ui/state/persistent-storage.ts');

const question =
  '## Q\n```predict\nquestion: Q\nanswers: [{ say: A, right: true, feedback: F }, { say: B, feedback: F }]\n```\n';
const challenge = '## C\n```step\nkind: challenge\n```\n```goals\n- { say: G, check: { managers: 1 } }\n```\n';
const source = `---\ntitle: T\n---\n${question}${challenge}${question}`;
const week = (id: string): Assignment => ({ id, title: id, items: [{ id: 'own', source }] });
const LAYOUT = '0/2,challenge,0/2';

const stored = new Map<string, string>();
const all = () => useHomework.getState().homework;

function loseEverything(): void {
  stored.clear();
  useHomework.setState({ homework: [] });
}

beforeEach(() => {
  loseEverything();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  return () => vi.unstubAllGlobals();
});

function work(id: string, name: string, done: ItemResult['work'], link = '', layout = LAYOUT): void {
  receiveAssignment(week(id), 'link');
  if (all().find(({ assignment }) => assignment.id === id)!.name !== name) switchStudent(id, name);
  const recordings = link ? { 1: { link, seal: '' } } : {};
  const student = all().find(({ assignment }) => assignment.id === id)!.id;
  changeStudent(id, student, () => ({ items: { own: { layout, work: done, recordings } }, reached: { own: 1 } }));
}

const save = (running = all()[0]): string =>
  writeProgressFile({ done: [], steps: {}, points: 0, assignments: copyHomework(all(), running) });

function open(file: string): void {
  for (const copy of readProgressFile(file).assignments!) mergeHomework(copy);
}

it('restores lost assignments with their student, points and recordings, however often it is opened', () => {
  work('one', 'Ada', { 0: { answer: [0] }, 1: { solved: true } }, 'run');
  work('two', 'Ada Lovelace', { 0: { answer: [1] } });
  const { id } = all()[0]!;
  const file = save();
  loseEverything();
  open(file);
  open(file);
  expect(all()).toMatchObject([
    { id, name: 'Ada', others: [], otherVersions: [], items: { own: { recordings: { 1: { link: 'run' } } } } },
    { name: 'Ada Lovelace', others: [] },
  ]);
  expect(all().map((homework) => homeworkProgress(homework).grade.points)).toEqual([4, 0]);
});

it('holds neither the work of other students nor which answers are right', () => {
  work('one', 'Grace', { 0: { answer: [0] } }, 'hers');
  work('one', 'Ada', { 0: { answer: [1] } });
  work('two', 'Ada', { 2: { answer: [1] } });
  work('two', 'Grace', {}, 'hers');
  expect(readProgressFile(save()).assignments).toMatchObject([
    { student: { name: 'Ada' } },
    { student: { name: 'Ada' } },
  ]);
  expect(save()).not.toMatch(/Grace|hers|0\/2/);
  expect(copyHomework(all())).toEqual([]);
});

it('gives back no attempt: later answers, hints and Show me stay', () => {
  work('one', 'Ada', { 1: { hints: 1 } }, 'early');
  const file = save();
  const later = { 0: { answer: [1] }, 1: { hints: 2, shown: true } };
  work('one', 'Ada', later, 'later');
  open(file);
  expect(all()[0]!.items.own).toEqual({ layout: LAYOUT, work: later, recordings: { 1: { link: 'later', seal: '' } } });
});

it('adds to the work of a student who has begun again, and keeps the newer answer', () => {
  work('one', 'Ada', { 0: { answer: [0] }, 1: { solved: true }, 2: { answer: [0] } }, 'solved');
  const file = save();
  loseEverything();
  work('one', 'ada', { 0: { answer: [1] } }, 'unsolved');
  open(file);
  expect(all()[0]).toMatchObject({ others: [], items: { own: { recordings: { 1: { link: 'solved' } } } } });
  expect(all()[0]!.items.own!.work).toEqual({ 0: { answer: [1] }, 1: { solved: true }, 2: { answer: [0] } });
});

it('replaces neither a newer assignment, nor the work on it, nor the student who is at work', () => {
  work('one', 'Ada', { 0: { answer: [0] } }, '', '0/3');
  const file = save().replace('"title": "one"', '"title": "earlier"');
  work('one', 'Ada', { 2: { answer: [0] } });
  switchStudent('one', 'Grace');
  open(file);
  const ada = { items: { own: { layout: LAYOUT } }, otherVersions: [{ result: { layout: '?/3' } }] };
  expect(all()).toMatchObject([{ assignment: { title: 'one' }, name: 'Grace', others: [ada] }]);
});

it('a saved copy keeps opening', () => {
  open(readFileSync('src/testing/testdata/saved-homework/progress-with-assignments.json', 'utf8'));
  expect(all()).toMatchObject([{ name: 'Ada', assignment: { title: 'Week 1' } }]);
  expect(homeworkProgress(all()[0]!)).toMatchObject({ isComplete: true, grade: { percent: 100 } });
});
