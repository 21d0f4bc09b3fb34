/**
 * `npm run lesson "--" [--print] FILE.md ...`: parses lessons and plays them three ways, and with their wrong solutions.
 * `--print` shows the commands' output and the feedback.
 * A lesson of the course is also checked for its shape.
 */

import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { decodeTextFile, encodingProblem } from '../../course/opening/text-file.ts';
import { playtest } from '../../course/playtest/playtest.ts';
import { platform } from '../fixtures/lesson-player.ts';
import { shapeProblems, wordCount } from './course-rules.ts';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { print: { type: 'boolean' } } });
if (positionals.length === 0) {
  console.error('usage: npm run lesson "--" [--print] FILE.md ...');
  process.exit(2);
}

async function problemsOf(path: string): Promise<string[]> {
  const isOfCourse = /[/\\]course[/\\]en[/\\][^/\\]+$/.test(path);
  const id = basename(path, '.md');
  const ofShape: string[] = [];
  const text = decodeTextFile(readFileSync(path));
  if (text === null) return [encodingProblem()];
  const played = await playtest(text, platform, {
    onPlayed(lesson, way, { problems, log }) {
      if (way === 'solution') {
        console.log(`${id}: ${lesson.steps.length} steps, ${wordCount(lesson)} words`);
        if (isOfCourse) ofShape.push(...shapeProblems({ ...lesson, id }));
      }
      if (values.print && (way === 'solution' || way === 'wrong' || problems.length > 0)) console.log(log.join('\n'));
    },
  });
  return [...new Set(ofShape), ...played.map(({ message }) => message)];
}

for (const path of positionals) {
  const problems = await problemsOf(resolve(path)).catch((error: unknown) => {
    if (error instanceof Error && 'syscall' in error) return [error.message];
    throw error;
  });
  for (const problem of problems) console.log(`FAIL ${path}: ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
  else console.log(`ok ${path}`);
}
