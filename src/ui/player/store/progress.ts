/** The learner's progress through the course, persisted in local storage. */

import * as v from 'valibot';
import type { AskedQuestion } from '../../../course/steps/answer-order.ts';
import { onSettingFromOtherTab, readSetting, writeSetting } from '../../state/settings.ts';
import { missedSchema, type Results, resultSchema } from './results.ts';

export interface Progress {
  /** The ids of the lessons that have been completed. */
  done: readonly string[];
  /** The step at which each lesson was left. */
  steps: Readonly<Record<string, number>>;
  /** The total points for fixed incidents. */
  points: number;
  /** The id of the lesson that was opened last. */
  last?: string;
  /** The scores, answers and help, by the id of the lesson. */
  results?: Results;
  /** The questions for the review, the oldest first. */
  missed?: readonly AskedQuestion[];
}

const STORAGE_KEY = 'swarmscope.lessons';
const noProgress: Progress = { done: [], steps: {}, points: 0 };

const integer = v.pipe(v.number(), v.safeInteger());

/** An invalid field or entry is dropped, so that the rest of the progress survives. */
const progressSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    done: v.fallback(v.array(v.unknown()), []),
    steps: v.fallback(v.record(v.string(), v.unknown()), {}),
    points: v.fallback(v.pipe(integer, v.minValue(0)), 0),
    last: v.optional(v.unknown()),
    results: v.fallback(v.optional(v.record(v.string(), v.fallback(v.nullable(resultSchema), null))), undefined),
    missed: v.fallback(v.optional(v.array(v.fallback(v.nullable(missedSchema), null))), undefined),
  }),
  v.transform(
    ({ done, steps, points, last, results, missed }): Progress => ({
      done: done.filter((id) => v.is(v.string(), id)),
      steps: Object.fromEntries(
        Object.entries(steps).filter((entry): entry is [string, number] => v.is(integer, entry[1])),
      ),
      points,
      ...(typeof last === 'string' && { last }),
      ...(results && {
        results: Object.fromEntries(Object.entries(results).flatMap(([id, result]) => (result ? [[id, result]] : []))),
      }),
      ...(missed && { missed: missed.filter((question) => question !== null) }),
    }),
  ),
);

/** Reads the stored progress. If there is none, or it is corrupt, the course starts over. */
export function readProgress(text: string | null = readSetting(STORAGE_KEY)): Progress {
  return v.parse(v.fallback(progressSchema, noProgress), text);
}

export function writeProgress(progress: Progress): void {
  writeSetting(STORAGE_KEY, JSON.stringify(progress));
}

/** Reports what another tab saves, so that this tab does not overwrite it with older progress. */
export function onProgressFromOtherTab(listener: (progress: Progress) => void): void {
  onSettingFromOtherTab(STORAGE_KEY, (value) => listener(readProgress(value)));
}
