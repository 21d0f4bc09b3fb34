/** Reads an assignment and its results from the disk, and grades them. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Challenges } from '../../course/challenges/challenges.ts';
import { BadLesson } from '../../course/format/markdown/mistake.ts';
import type { CourseSource } from '../../course/grading/assignment.ts';
import { MAX_ASSIGNMENT, readAssignment } from '../../course/grading/assignment-file.ts';
import type { ReplayChallenge } from '../../course/grading/grade.ts';
import { MAX_RESULT } from '../../course/grading/result.ts';
import {
  type GradedResult,
  gradeFile,
  type MarkingScheme,
  type RejectedFile,
  type Roster,
  rosterOf,
  schemeOf,
} from '../../course/grading/roster.ts';
import { isSystemFile } from '../../course/grading/system-file.ts';
import { MERGED_LESSONS, outline } from '../../course/outline.ts';
import { decodeTextOrNull } from '../../lib/decode-text.ts';
import type { ReplayProgress } from '../../protocol/replay.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { localPlatform } from '../library/local-session.ts';
import { InputError } from '../library/read-stack-files.ts';

export interface GradeOptions {
  assignment: string;
  /** Folders and files. */
  paths: readonly string[];
  /** The folder with the Markdown files of the course. */
  course: string;
  /** The wall time that one recording may take. Without it there is no limit. */
  maxSeconds?: number | undefined;
}

/** Throws `InputError` if the assignment or one of the paths cannot be read. */
export async function gradeFolder(
  { assignment, paths, course, maxSeconds = Infinity }: GradeOptions,
  onProgress: (done: number, total: number, replay?: ReplayProgress & { file: string }) => void,
): Promise<{ scheme: MarkingScheme; roster: Roster }> {
  const scheme = readScheme(assignment, courseIn(course));
  const files = paths.flatMap((path) => asInput(path, () => filesIn(path)));
  const challenges = new Challenges(localPlatform);
  const graded: (GradedResult | RejectedFile)[] = [];
  for (const { path, name } of files) {
    onProgress(graded.length, files.length);
    const replay: ReplayChallenge = (challenge, recording) => {
      const stopAt = localPlatform.wallNow() + maxSeconds * 1000;
      return challenges.replay(challenge, recording, {
        onProgress: (progress) => {
          if (localPlatform.wallNow() > stopAt)
            throw new ReplayCancelled(`The replay was stopped after ${maxSeconds} s, so this run has not been graded.`);
          onProgress(graded.length, files.length, { ...progress, file: name });
        },
      });
    };
    try {
      const text = asInput(path, () => readText(path, MAX_RESULT));
      graded.push(await gradeFile(scheme, name, text, replay));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      graded.push({ file: name, reason: error.message.slice(`${path}: `.length) });
    }
  }
  return { scheme, roster: rosterOf(scheme, graded) };
}

function courseIn(folder: string): CourseSource {
  return (requested) => {
    const id = MERGED_LESSONS.get(requested) ?? requested;
    const exists = outline.some(({ lessons }) => lessons.includes(id));
    return exists ? readFileSync(join(folder, `${id}.md`), 'utf8') : undefined;
  };
}

function readScheme(path: string, course: CourseSource): MarkingScheme {
  return asInput(path, () => schemeOf(readAssignment(readText(path, MAX_ASSIGNMENT) ?? '', course), course));
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file or folder.',
  EISDIR: 'This is a folder, not a file.',
  EACCES: 'Permission to read it is denied.',
};

function asInput<Value>(path: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    if (!(error instanceof BadLesson || error instanceof InputError || syscall)) throw error;
    throw new InputError(`${path}: ${REASONS[code ?? ''] ?? message}`);
  }
}

function readText(path: string, most: number): string | null {
  if (statSync(path).size > 2 * most) throw new InputError('This file is too large.');
  return decodeTextOrNull(readFileSync(path));
}

/** A learning platform puts each student's file into a folder of its own. */
function filesIn(root: string, below = ''): { path: string; name: string }[] {
  if (below === '' && !statSync(root).isDirectory()) return [{ path: root, name: basename(root) }];
  return readdirSync(join(root, below), { withFileTypes: true })
    .filter(({ name }) => !isSystemFile(name))
    .sort((a, b) => a.name.localeCompare(b.name))
    .flatMap((entry) => {
      const name = join(below, entry.name);
      return entry.isDirectory() ? filesIn(root, name) : [{ path: join(root, name), name }];
    });
}
