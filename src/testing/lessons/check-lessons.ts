/**
 * `npm run lesson -- [--print] FILE.md ...`: parses lessons and plays them three ways, and with their wrong solutions.
 * `--print` shows the commands' output and the feedback.
 * A lesson of the course is also checked for its shape, and a translation against the English file.
 */
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import type { Lesson } from '../../course/format/lesson.ts';
import { BadLesson } from '../../course/format/markdown/mistake.ts';
import { readAttempts } from '../../course/format/markdown/read-markdown.ts';
import { mechanicsOf, shapeProblems, wordCount } from './course-rules.ts';
import { solve, tryWrongSolutions } from './solve.ts';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { print: { type: 'boolean' } } });
if (positionals.length === 0) {
  console.error('usage: npm run lesson -- [--print] FILE.md ...');
  process.exit(2);
}

/** A test can have several attempts, with other questions and values. */
const read = (path: string): Lesson[] => readAttempts(readFileSync(path, 'utf8'), basename(path, '.md'));

function translationProblems(lesson: Lesson, english: Lesson): string[] {
  const differs = (steps: (one: Lesson) => Lesson['steps']): boolean =>
    !isDeepStrictEqual(
      mechanicsOf({ ...lesson, steps: steps(lesson) }),
      mechanicsOf({ ...english, steps: steps(english) }),
    );
  if (differs(() => []) || lesson.steps.length !== english.steps.length)
    return ['its settings, files or number of steps differ from the English lesson'];
  return lesson.steps.flatMap(({ title }, index) =>
    differs(({ steps }) => [steps[index]!])
      ? [`${title}: its blocks, terms or checks differ from the English step`]
      : [],
  );
}

async function problemsOf(path: string): Promise<string[]> {
  const attempts = read(path);
  const language = /[/\\]course[/\\](\w\w)[/\\][^/\\]+$/.exec(path)?.[1];
  const english = language && language !== 'en' ? read(resolve(path, '../../en', basename(path))) : null;
  if (english && english.length !== attempts.length) return ['its number of attempts differs from the English lesson'];
  for (const [index, lesson] of attempts.entries()) {
    const problems = english
      ? translationProblems(lesson, english[index]!)
      : await playProblems(lesson, language !== undefined);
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
    if (error instanceof BadLesson || (error instanceof Error && 'syscall' in error)) return [error.message];
    throw error;
  });
  for (const problem of problems) console.log(`FAIL ${path}: ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  else console.log(`ok ${path}`);
}
