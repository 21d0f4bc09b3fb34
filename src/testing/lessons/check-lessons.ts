/**
 * `npm run lesson -- [--print] FILE.md ...`: parses lessons and plays them three ways, and with their wrong solutions.
 * `--print` shows the commands' output and the feedback.
 * A lesson of the course is also checked for its shape.
 */
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Lesson } from '../../course/format/lesson.ts';
import { BadLesson } from '../../course/format/markdown/mistake.ts';
import { readAttempts } from '../../course/format/markdown/read-markdown.ts';
import { ImpossibleMove } from '../../course/trials/move-player.ts';
import { shapeProblems, wordCount } from './course-rules.ts';
import { solve, tryWrongSolutions } from './solve.ts';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { print: { type: 'boolean' } } });
if (positionals.length === 0) {
  console.error('usage: npm run lesson -- [--print] FILE.md ...');
  process.exit(2);
}

/** A test can have several attempts, with other questions and values. */
const read = (path: string): Lesson[] => readAttempts(readFileSync(path, 'utf8'), basename(path, '.md'));

async function problemsOf(path: string): Promise<string[]> {
  const isOfCourse = /[/\\]course[/\\]en[/\\][^/\\]+$/.test(path);
  for (const [index, lesson] of read(path).entries()) {
    const problems = await playProblems(lesson, isOfCourse);
    if (problems.length > 0)
      return problems.map((problem) => (index > 0 ? `attempt ${index + 1}: ${problem}` : problem));
  }
  return [];
}

async function playProblems(lesson: Lesson, isOfCourse: boolean): Promise<string[]> {
  console.log(`${lesson.id}: ${lesson.steps.length} steps, ${wordCount(lesson)} words`);
  const problems = isOfCourse ? shapeProblems(lesson) : [];
  for (const way of ['solution', 'alternative', 'slow', 'wrong'] as const) {
    const { problem, log } = await (way === 'wrong' ? tryWrongSolutions(lesson) : solve(lesson, way));
    if (values.print && (way === 'solution' || way === 'wrong')) console.log(log.join('\n'));
    if (problem !== null) return [...problems, `(${way}) ${problem}\n${log.slice(-25).join('\n')}`];
  }
  return problems;
}

for (const path of positionals) {
  const problems = await problemsOf(resolve(path)).catch((error: unknown) => {
    if (error instanceof BadLesson || error instanceof ImpossibleMove || (error instanceof Error && 'syscall' in error))
      return [error.message];
    throw error;
  });
  for (const problem of problems) console.log(`FAIL ${path}: ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  else console.log(`ok ${path}`);
}
