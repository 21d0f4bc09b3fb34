/** Reads an assignment and its results from the disk, and grades them. */

import { readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Challenges } from '../../course/challenges/challenges.ts';
import { BadLesson } from '../../course/format/markdown/mistake.ts';
import type { CourseSource } from '../../course/grading/assignment.ts';
import { MAX_ASSIGNMENT, readAssignment } from '../../course/grading/assignment-file.ts';
import type { ReplayChallenge } from '../../course/grading/grade.ts';
import {
  type GradedResult,
  gradeFile,
  type MarkingScheme,
  markingSchemeOf,
  type RejectedFile,
  type Roster,
  rosterOf,
} from '../../course/grading/roster.ts';
import { isSystemFile } from '../../course/grading/system-file.ts';
import { LIMITS, type UnpackedFile, unpackFiles } from '../../course/grading/unpack.ts';
import { decodeTextFile, encodingProblem } from '../../course/opening/text-file.ts';
import { MERGED_LESSONS, outline } from '../../course/outline.ts';
import type { ReplayProgress } from '../../protocol/replay.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { folderLevels } from '../library/folder-levels.ts';
import { localPlatform } from '../library/local-session.ts';
import { InputError } from '../library/read-stack-files.ts';

export interface GradeOptions {
  assignment: string;
  /** Folders, zip files and result files. */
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
  const files: UnpackedFile[] = [];
  for (const { path, name } of paths.flatMap((root) => asInput(root, () => filesIn(root))))
    for await (const unpacked of contentsOf(path, name)) files.push(unpacked);
  const challenges = new Challenges(localPlatform);
  const graded: (GradedResult | RejectedFile)[] = [];
  for (const unpacked of files) {
    onProgress(graded.length, files.length);
    const replay: ReplayChallenge = (challenge, recording) => {
      const stopAt = localPlatform.wallNow() + maxSeconds * 1000;
      return challenges.replay(challenge, recording, {
        onProgress: (progress) => {
          if (localPlatform.wallNow() > stopAt)
            throw new ReplayCancelled(`The replay was stopped after ${maxSeconds} s, so this run has not been graded.`);
          onProgress(graded.length, files.length, { ...progress, file: unpacked.file });
        },
      });
    };
    if ('reason' in unpacked) graded.push(unpacked);
    else {
      const text = decodeTextFile(new Uint8Array(await unpacked.blob.arrayBuffer()));
      graded.push(await gradeFile(scheme, unpacked.file, text, replay));
    }
  }
  return { scheme, roster: rosterOf(graded) };
}

/** Yields the file itself, or the files in it if it is a zip. */
async function* contentsOf(path: string, name: string): AsyncGenerator<UnpackedFile> {
  try {
    const bytes = asInput(path, () => readBytes(path, LIMITS.totalBytes));
    yield* unpackFiles([{ path: name, file: new Blob([bytes]) }]);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    yield { file: name, reason: error.message.slice(`${path}: `.length) };
  }
}

function courseIn(folder: string): CourseSource {
  return (requested) => {
    const id = MERGED_LESSONS.get(requested) ?? requested;
    const exists = outline.some(({ lessons }) => lessons.includes(id));
    return exists ? readFileSync(join(folder, `${id}.md`), 'utf8') : undefined;
  };
}

function readScheme(path: string, course: CourseSource): MarkingScheme {
  return asInput(path, () => {
    const text = decodeTextFile(readBytes(path, 2 * MAX_ASSIGNMENT));
    if (text === null) throw new InputError(encodingProblem());
    return markingSchemeOf(readAssignment(text, course), course);
  });
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file or folder.',
  EISDIR: 'This is a folder, not a file.',
  EACCES: 'Permission to read it is denied.',
};

/** Runs `read`, and turns a file system error or an invalid file into an `InputError` that names the path. */
function asInput<Value>(path: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    if (!(error instanceof BadLesson || error instanceof InputError || syscall)) throw error;
    throw new InputError(`${path}: ${REASONS[code ?? ''] ?? message}`);
  }
}

function readBytes(path: string, maxBytes: number): Uint8Array<ArrayBuffer> {
  if (statSync(path).size > maxBytes) throw new InputError('This file is too large.');
  return readFileSync(path);
}

/** Lists the files below `root`, including subfolders, because learning platforms give each student a folder. */
function filesIn(root: string): { path: string; name: string }[] {
  if (!statSync(root).isDirectory()) return [{ path: root, name: basename(root) }];
  const names = [...folderLevels(root, { skips: ({ name }) => isSystemFile(name) })].flat();
  return names.sort((a, b) => a.localeCompare(b)).map((name) => ({ path: join(root, name), name }));
}
