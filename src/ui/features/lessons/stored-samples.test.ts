/** Stored and exported work keeps its points. The samples are never written again. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readAssignment } from '../../../course/grading/assignment-file.ts';
import { homeworkProgress, readableItems } from '../../player/homework/homework-items.ts';
import { receiveAssignment, useHomework } from '../../player/homework/homework-store.ts';
import { savedWork } from '../../player/store/results.ts';
import { readProgressFile } from './course-map/progress-file.ts';
import '../../player/store/whole-course.ts';

const sample = (name: string): Buffer => readFileSync(`src/testing/testdata/saved-results/${name}`);
const assignment = readAssignment(String(sample('assignment.md')), () => undefined);

test.each([
  ['without hashes and former names', `[${sample('results/student-01.json')}]`, []],
  ['with them', String(sample('../saved-homework/stored-work.json')), ['Studnet 03']],
  ['after a visit to another version', String(sample('../saved-homework/other-versions.json')), ['Studnet 03']],
])('stored homework %s keeps its score', (_name, stored, formerNames) => {
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: vi.fn() });
  onTestFinished(() => void vi.unstubAllGlobals());
  receiveAssignment(assignment, 'link');
  const [homework] = useHomework.getState().homework;
  expect([homeworkProgress(homework).grade.points, homework.formerNames]).toEqual([16, formerNames]);
});

test('a progress file without the right answers continues its attempt', () => {
  const { id, lesson } = readableItems(assignment)[1];
  const { results } = readProgressFile(sample('../saved-homework/progress.json').toString());
  expect(savedWork(results[id], lesson, 0)).toEqual({ 0: { answer: [1] } });
});
