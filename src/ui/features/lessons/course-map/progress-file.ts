/** The file that carries a learner's progress to another browser or to a teacher. It can hold their assignments too. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { redactForFile } from '../../../../course/grading/work.ts';
import { type HomeworkCopy, homeworkCopySchema } from '../../../player/homework/homework-copy.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { isSameQuestion, mergeResults, missedSchema, resultSchema } from '../../../player/store/results.ts';

export const MAX_PROGRESS_FILE = 20_000_000;

export class BadProgressFile extends Error {}

const FORMAT_VERSION = 1;
const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const headerSchema = v.pipe(v.string(), v.parseJson(), v.looseObject({ swarmscopeProgress: v.number() }));
const progressSchema = v.object({
  done: v.array(v.string()),
  steps: v.record(v.string(), countSchema),
  points: countSchema,
  last: v.exactOptional(v.string()),
  results: v.exactOptional(v.record(v.string(), resultSchema)),
  missed: v.exactOptional(v.array(missedSchema)),
  assignments: v.exactOptional(v.array(homeworkCopySchema)),
});

export interface ProgressFile extends Progress {
  assignments?: readonly HomeworkCopy[];
}

export function writeProgressFile(progress: ProgressFile): string {
  const results = progress.results && redactForFile(progress.results);
  return `${JSON.stringify({ swarmscopeProgress: FORMAT_VERSION, ...progress, results }, null, 2)}\n`;
}

/** Throws `BadProgressFile`. Unlike stored progress, a file is accepted whole or not at all. */
export function readProgressFile(text: string): ProgressFile {
  const file = v.safeParse(headerSchema, text);
  if (!file.success)
    throw new BadProgressFile(
      t`This is not a progress file, or it is incomplete. Choose a file made with “Export progress”.`,
    );
  if (file.output.swarmscopeProgress !== FORMAT_VERSION)
    throw new BadProgressFile(t`This progress file was made with a different version of Swarmscope.`);
  const progress = v.safeParse(progressSchema, file.output);
  if (progress.success) return progress.output;
  const field = v.getDotPath(progress.issues[0]) ?? '';
  throw new BadProgressFile(t`This progress file is damaged: “${field}” is missing or invalid.`);
}

/** Returns the union of two progress records. Merging the same progress again changes nothing. */
export function mergeProgress(local: Progress, imported: Progress): Progress {
  const steps = new Map(Object.entries(local.steps));
  for (const [id, step] of Object.entries(imported.steps)) steps.set(id, Math.max(step, steps.get(id) ?? 0));
  const missed = [...(local.missed ?? []), ...(imported.missed ?? [])].filter(
    (question, index, all) => all.findIndex((first) => isSameQuestion(first, question)) === index,
  );
  return {
    ...imported,
    ...local,
    done: [...new Set([...local.done, ...imported.done])],
    steps: Object.fromEntries(steps),
    points: fixedDifferentIncidents(local, imported)
      ? local.points + imported.points
      : Math.max(local.points, imported.points),
    ...(imported.results && { results: mergeResults(local.results ?? {}, imported.results) }),
    ...(imported.missed && { missed }),
  };
}

/** Only the total of the points is stored, so two totals add up only if no incident can be counted twice. */
function fixedDifferentIncidents(a: Progress, b: Progress): boolean {
  const incidentsOf = ({ done }: Progress): string[] => done.filter((id) => id.startsWith('incident-'));
  const [ours, theirs] = [incidentsOf(a), incidentsOf(b)];
  return ours.length > 0 && theirs.length > 0 && !ours.some((id) => theirs.includes(id));
}
