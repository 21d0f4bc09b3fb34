/** Measures the wall time of grading a class, in Node.js. */

import { Challenges } from '../../course/challenges/challenges.ts';
import { gradeFile, markingSchemeOf, rosterOf } from '../../course/grading/roster.ts';
import { localPlatform } from '../../node/library/local-session.ts';
import { doHomework } from '../classroom/homework.ts';
import { courseFiles } from '../lessons/course-files.ts';
import { connect } from '../saved-work/page-calls.ts';
import type { Measurement, Section } from './measurement.ts';

const RUNS = 3;
const STUDENTS = 100;

/** Students read for one to five virtual minutes before they act, and every fifth fails. */
async function measure(lessons: readonly string[]): Promise<Measurement> {
  const course = courseFiles('en');
  const scheme = markingSchemeOf({ id: 'bench', title: '', items: lessons.map((id) => ({ id })) }, (id) =>
    course.get(id),
  );
  const call = connect();
  const files: string[] = [];
  for (let n = 0; n < STUDENTS; n++) {
    const habits = { readingSeconds: 60 + ((n * 37) % 240), hints: n % 2, isWrong: n % 5 === 4 };
    files.push(await doHomework(scheme, `Student ${n}`, habits, call));
    process.stderr.write(process.stderr.isTTY ? `\rRecording ${n + 1} of ${STUDENTS}\r` : '');
  }
  const values: number[] = [];
  let beside = '';
  for (let run = 0; run < RUNS; run++) {
    const begin = performance.now();
    const challenges = new Challenges(localPlatform);
    const graded = [];
    for (const text of files)
      graded.push(await gradeFile(scheme, '', text, (challenge, recording) => challenges.replay(challenge, recording)));
    const { rows } = rosterOf(graded);
    values.push((performance.now() - begin) / 1000);
    const passed = rows.filter(({ grade }) =>
      grade.items.every((item) => item.challenges.every(({ points }) => points)),
    );
    beside = `${passed.length} passed, ${rows.filter(({ remarks }) => remarks.length > 0).length} with remarks`;
  }
  return {
    what: `${STUDENTS} results of ${lessons.join(' and ')}`,
    unit: 's',
    values,
    better: 'less',
    aim: 60,
    beside,
  };
}

export const grading: Section = {
  name: 'grading',
  title: 'Grading by replay',
  async *run() {
    yield await measure(['test-consensus']);
    yield await measure(['init-and-join', 'stack']);
  },
};
