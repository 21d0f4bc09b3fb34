/** Times the failure test and grading through the package's command, including its start. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readAssignment } from '../../../course/grading/assignment-file.ts';
import { markingSchemeOf } from '../../../course/grading/roster.ts';
import { doHomework } from '../../classroom/homework.ts';
import { courseFiles } from '../../lessons/course-files.ts';
import { projectRoot } from '../browser.ts';
import { bundling } from '../deploying.ts';
import { applications } from '../failure-test.ts';
import { pageSession } from './lecture.ts';

const ASSIGNMENT = '---\nswarmscopeAssignment: 1\nassignment: bench\ntitle: Homework\nlessons: [stack]\n---\n';
const STUDENTS = 20;
/** Writes the process's processor time, in microseconds, to file descriptor 3. */
const REPORTER = `data:text/javascript,import { writeSync } from 'node:fs';
  process.on('exit', () => writeSync(3, String(process.cpuUsage().user + process.cpuUsage().system)));`;

export async function* inCommand(): AsyncGenerator<[string, number]> {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmscope-'));
  const processorMs = (...args: string[]): number => {
    const command = ['--import', REPORTER, 'dist-command/swarmscope.mjs', ...args];
    const { status, output } = spawnSync(process.execPath, command, {
      cwd,
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    // Status 1 means that the stack has a problem.
    if (status !== 0 && !(status === 1 && args[0] === 'check')) throw new Error(`swarmscope ${args[0]}: ${output[2]}`);
    return Number(output[3]) / 1000;
  };
  try {
    execFileSync(process.execPath, bundling(join(cwd, 'dist-command')), { cwd: projectRoot() });
    for (const times of [1, 10]) {
      writeFileSync(join(cwd, 'stack.yml'), applications(2 * times));
      yield [`swarmscope check: ${6 * times} services`, processorMs('check', 'stack.yml')];
    }
    writeFileSync(join(cwd, 'assignment.md'), ASSIGNMENT);
    for (const minutes of [3, 30]) {
      await writeResults(join(cwd, `${minutes}`), minutes);
      const ms = processorMs('grade', 'assignment.md', `${minutes}`);
      yield [`swarmscope grade: ${STUDENTS} students, ${minutes} minutes a challenge`, ms];
    }
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Every fifth student fails. */
async function writeResults(folder: string, minutes: number): Promise<void> {
  const lessons = courseFiles('en');
  const course = (id: string) => lessons.get(id);
  const scheme = markingSchemeOf(readAssignment(ASSIGNMENT, course), course);
  const { call } = pageSession();
  mkdirSync(folder);
  for (let n = 0; n < STUDENTS; n++) {
    const habits = { readingSeconds: 60 * minutes, hints: 0, isWrong: n % 5 === 4 };
    writeFileSync(join(folder, `${n}.json`), await doHomework(scheme, `Student ${n}`, habits, call));
  }
}
