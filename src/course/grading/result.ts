/** The file that a student hands in. It is untrusted, and must open in every later release. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { redactForFile, workSchema } from './work.ts';

export type Result = v.InferOutput<typeof resultSchema>;
export type ItemResult = v.InferOutput<typeof itemResultSchema>;

export class BadResult extends Error {}

const FORMAT = 1;
export const MAX_RESULT = 20_000_000;
export const MAX_NAME = 100;

const text = v.pipe(v.string(), v.maxLength(500));
const texts = v.pipe(v.array(text), v.readonly());
const headerSchema = v.pipe(v.string(), v.parseJson(), v.looseObject({ swarmscopeResult: v.number() }));

export const itemResultSchema = v.object({
  /** The lesson's fingerprint (`layoutOf`) when the student took it. In a file, it omits the correct answers. */
  layout: v.string(),
  work: workSchema,
  /** In an incident: the causes that the student named, in order. */
  guesses: v.exactOptional(texts),
  /** By the index of the step. A recording ends when the goals are met, or before Show me. */
  recordings: v.record(
    v.string(),
    v.object({
      link: v.string(),
      metAt: v.exactOptional(v.pipe(v.number(), v.safeInteger())),
      seal: text,
      lacksValues: v.exactOptional(v.boolean()),
    }),
  ),
});

const resultSchema = v.object({
  /** `lessons` has the ids of the items in the student's version. Results of 2.0.0 and before lack it. */
  assignment: v.object({ id: text, title: text, lessons: v.exactOptional(texts) }),
  /** Random, and the same in every file that one browser writes for this student and assignment. */
  id: text,
  name: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(MAX_NAME)),
  /** The names under which the student worked before they corrected theirs. */
  formerNames: v.exactOptional(texts),
  /** When the file was written, by the student's clock, in ISO 8601. */
  date: v.pipe(
    v.string(),
    v.isoTimestamp(),
    v.check((date) => !Number.isNaN(Date.parse(date))),
  ),
  /** The score that the student's page showed. It is never used for the grade. */
  percent: v.number(),
  /** By the id of the item. An item that the student has not opened is missing. */
  items: v.record(v.string(), itemResultSchema),
});

export function writeResult(result: Result): string {
  return `${JSON.stringify({ swarmscopeResult: FORMAT, ...result, items: redactForFile(result.items) }, null, 2)}\n`;
}

/** Throws `BadResult`. */
export function readResult(source: string): Result {
  if (source.length > MAX_RESULT) throw new BadResult(t`This file is too large to be a result.`);
  const file = v.safeParse(headerSchema, source);
  if (!file.success) {
    // A saved web page holds the simulator's code, and with it the marker of every format.
    if (/^\s*<(!doctype|html)/i.test(source))
      throw new BadResult(t`This is a web page, not a result or the file of a lesson.`);
    if (source.includes('"swarmscopeResult"')) throw new BadResult(t`This result is damaged or incomplete.`);
    if (source.includes('"swarmscopeProgress"'))
      throw new BadResult(t`This is a progress file, which cannot be graded. The result comes from “Hand in”.`);
    throw new BadResult(t`This is not a result file.`);
  }
  if (file.output.swarmscopeResult !== FORMAT)
    throw new BadResult(t`This result was made with a later version of Swarmscope.`);
  const result = v.safeParse(resultSchema, file.output);
  if (result.success) return result.output;
  const field = v.getDotPath(result.issues[0]) ?? '';
  throw new BadResult(t`This result is damaged: “${field}” is missing or invalid.`);
}
