/** Checks a question that comes from a link, a file or another program. The page does not load this file. */
import * as v from 'valibot';
import { FAILURE_KINDS, MAX_CHANGES, MAX_LINES, MAX_MANAGERS, MAX_RUNS, TIMINGS } from './what-if.ts';

const whole = (least: number, most = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most));
const linesSchema = v.pipe(v.array(v.string()), v.maxLength(MAX_LINES));

const subjectSchema = v.variant('is', [
  v.object({ is: v.literal('history'), from: whole(0), to: whole(1) }),
  v.object({
    is: v.literal('scenario'),
    setup: linesSchema,
    action: linesSchema,
    only: v.optional(v.literal('election')),
  }),
  v.object({ is: v.literal('ready'), id: v.string() }),
  v.object({ is: v.literal('managers'), managers: whole(1, MAX_MANAGERS), killed: whole(1, MAX_MANAGERS) }),
]);

export const questionSchema = v.object({
  subject: v.optional(subjectSchema),
  changes: v.pipe(
    v.array(v.object({ name: v.string(), lines: linesSchema, timing: v.optional(v.picklist(TIMINGS)) })),
    v.maxLength(MAX_CHANGES),
  ),
  instead: v.optional(linesSchema),
  runs: v.optional(whole(1, MAX_RUNS)),
});

export const dotsSchema = v.pipe(
  v.array(v.object({ variant: whole(0, MAX_CHANGES), run: whole(0, MAX_RUNS) })),
  v.maxLength(2),
);

const inquirySchema = v.object({
  subject: v.optional(subjectSchema),
  setting: v.optional(v.string()),
  value: v.optional(v.string()),
  commands: v.optional(v.string()),
  isPrice: v.optional(v.boolean()),
  target: v.optional(v.string()),
  failure: v.optional(v.picklist(FAILURE_KINDS)),
  dots: v.optional(v.pipe(dotsSchema, v.minLength(1))),
});

/** See `SharedScreen`. */
export const screenSchema = v.object({
  whatIf: v.optional(inquirySchema),
  compared: v.optional(
    v.object({
      ...v.entriesFromList(['title', 'about', 'left', 'right'], v.string()),
      with: v.union([v.strictObject({ branch: whole(1) }), v.strictObject({ link: v.string() })]),
    }),
  ),
});
