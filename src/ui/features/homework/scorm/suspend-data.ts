/**
 * Packs a student's work into `cmi.suspend_data`, the 4,096 characters that a SCORM platform keeps between visits.
 *
 * The text is the form (1 character), a hash of the assignment's layout (6), a checksum (6), and one number in base 64.
 * That number is a list of digits with mixed radixes, which the assignment determines: a question with 3 choices takes
 * one digit of radix 2³, the bit mask of the chosen ones.
 *
 * The marked form keeps everything but recordings, and short hashes that notice if a step or answer has moved. If that
 * is too long, which takes about 300 steps, the full form leaves them out, and its layout covers the exact wording. The
 * brief form also keeps only the help that costs points. It fits the largest assignment: 30 × 60 steps ×
 * log2(1024 choices × 11 outcomes) take 4,038 characters, and the rest 48.
 *
 * Platforms keep this text across exports, so a change needs new letters for the forms.
 */
import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../../course/format/lesson.ts';
import { gradedSteps } from '../../../../course/grading/challenge.ts';
import type { ItemResult } from '../../../../course/grading/result.ts';
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import type { StepWork } from '../../../../course/grading/score.ts';
import { layoutOf, withoutHashes } from '../../../../course/grading/work.ts';
import { causes } from '../../../../course/incidents/causes.ts';
import { isIncident } from '../../../../course/incidents/incident.ts';
import { sha256 } from '../../../../lib/sha256.ts';
import type { StudentWork } from '../../../player/homework/homework-storage.ts';
import { hasMoved, MARK_RADIX, markOf, placesOf, wordingOf } from './order-marks.ts';

export const MAX_SUSPEND_DATA = 4096;

export type SuspendedWork = Pick<StudentWork, 'items' | 'reached'>;

export class BadSuspendData extends Error {}

/** Up to 3.0.0, `F` and `B` were written. They do not notice a move, and are replaced at the next launch. */
const FORMS = {
  M: { order: 'marks', isBrief: false },
  X: { order: 'wording', isBrief: false },
  Y: { order: 'wording', isBrief: true },
  F: { order: 'none', isBrief: false },
  B: { order: 'none', isBrief: true },
} as const;
type Form = keyof typeof FORMS;

/** No platform escapes these characters. */
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const PACKED_PATTERN = /^([MXYFB])([0-9a-f]{6})([0-9a-f]{6})([\w-]*)$/;
const CAUSES = Object.keys(causes);
const MAX_HINTS_PER_STEP = 40;
/** Further hints cost nothing. */
const COSTLY_HINTS = 4;

type Help = Omit<StepWork, 'answer'>;

const helpOf = (hints: number, solved: boolean, shown: boolean): Help => ({
  ...(hints > 0 && { hints }),
  ...(shown && { shown }),
  ...(solved && { solved }),
});

/** Converts the help in one step to a digit and back. */
interface HelpCode {
  radix: number;
  write(help: Help): number;
  read(digit: number): Help;
}

/** The digit is 4 × hints + 2 × shown + solved. */
const fullHelpCode: HelpCode = {
  radix: 4 * (MAX_HINTS_PER_STEP + 1),
  write: ({ hints = 0, solved, shown }) => 4 * Math.min(hints, MAX_HINTS_PER_STEP) + (shown ? 2 : 0) + (solved ? 1 : 0),
  read: (digit) => helpOf(digit >> 2, (digit & 1) > 0, (digit & 2) > 0),
};

const SOLUTION_SHOWN_DIGIT = 2 * (COSTLY_HINTS + 1);

/** The digit is 2 × costly hints + solved. A shown solution earns nothing, so it needs only one digit value. */
const scoredHelpCode: HelpCode = {
  radix: SOLUTION_SHOWN_DIGIT + 1,
  write: ({ hints = 0, solved, shown }) =>
    shown ? SOLUTION_SHOWN_DIGIT : 2 * Math.min(hints, COSTLY_HINTS) + (solved ? 1 : 0),
  read: (digit) =>
    digit === SOLUTION_SHOWN_DIGIT ? helpOf(0, true, true) : helpOf(digit >> 1, (digit & 1) > 0, false),
};

const emptyHelpCode: HelpCode = { radix: 1, write: () => 0, read: () => ({}) };

/** Returns the radix of the answer and the code of the help for each step. An answer is a bit mask of the choices. */
function codesOf(lesson: Lesson, form: Form): { answerRadix: number; help: HelpCode }[] {
  const graded = gradedSteps(lesson);
  const briefHelpCode = (step: number): HelpCode => (graded.includes(step) ? scoredHelpCode : emptyHelpCode);
  return lesson.steps.map(({ predict }, step) => ({
    answerRadix: 2 ** (predict?.answers.length ?? 0),
    help: !FORMS[form].isBrief || isIncident(lesson) ? fullHelpCode : briefHelpCode(step),
  }));
}

/** A stream of digits, each with its own radix, the least significant first. */
class MixedRadixNumber {
  value = 0n;
  #weight = 1n;

  push(digit: number, radix: number): void {
    if (!(digit >= 0 && digit < radix)) throw new RangeError(`${digit} is not a digit of radix ${radix}`);
    this.value += BigInt(digit) * this.#weight;
    this.#weight *= BigInt(radix);
  }

  shift(radix: number): number {
    const digit = this.value % BigInt(radix);
    this.value /= BigInt(radix);
    return Number(digit);
  }
}

const shortHash = (text: string): string => sha256(text).slice(0, 6);

/** Hashes everything that the digits depend on. With marks, texts, goals, hints and the language may change. */
function fingerprintOf({ id, items }: MarkingScheme, form: Form): string {
  const layouts = items.map(({ id, lesson }) => [
    id,
    withoutHashes(layoutOf(lesson)),
    gradedSteps(lesson),
    isIncident(lesson) && CAUSES,
    ...(FORMS[form].order === 'wording' ? [wordingOf(lesson)] : []),
  ]);
  return shortHash(JSON.stringify([id, layouts]));
}

export function packWork(scheme: MarkingScheme, work: SuspendedWork): string {
  for (const form of ['M', 'X'] as const) {
    const text = pack(scheme, work, form);
    if (text.length <= MAX_SUSPEND_DATA) return text;
  }
  return pack(scheme, work, 'Y');
}

function pack(scheme: MarkingScheme, { items, reached }: SuspendedWork, form: Form): string {
  const digits = new MixedRadixNumber();
  for (const { id, lesson } of scheme.items) {
    const item = Object.hasOwn(items, id) ? items[id] : undefined;
    const steps = lesson.steps.length;
    // Each item has the furthest step plus one (0 if there is none), a flag for having work, and then that work.
    digits.push(Object.hasOwn(reached, id) ? Math.min(reached[id]!, steps) + 1 : 0, steps + 2);
    digits.push(item ? 1 : 0, 2);
    if (item) writeItem(digits, lesson, item, form);
  }
  let number = '';
  while (digits.value > 0n) number += ALPHABET[digits.shift(ALPHABET.length)];
  const head = form + fingerprintOf(scheme, form);
  return head + shortHash(head + number) + number;
}

function writeItem(digits: MixedRadixNumber, lesson: Lesson, { work, guesses = [] }: ItemResult, form: Form): void {
  for (const [step, { answerRadix, help }] of codesOf(lesson, form).entries()) {
    const { answer = [], ...usedHelp } = work[step] ?? {};
    const mask = answer.reduce((bits, choice) => bits | (1 << choice), 0);
    digits.push(mask, answerRadix);
    const helpDigit = help.write(usedHelp);
    digits.push(helpDigit, help.radix);
    if (FORMS[form].order === 'marks' && mask + helpDigit > 0)
      for (const place of placesOf(lesson, step, mask)) digits.push(markOf(place), MARK_RADIX);
  }
  if (!isIncident(lesson)) return;
  const guessedCauses = new Set(guesses);
  digits.push(guessedCauses.size, CAUSES.length + 1);
  for (const cause of guessedCauses) digits.push(CAUSES.indexOf(cause), CAUSES.length);
}

const otherVersion = (): BadSuspendData =>
  new BadSuspendData(
    t`The work that the platform has saved for you belongs to another assignment, or to a version of this one with other steps or answers.`,
  );

/** Throws `BadSuspendData` with a message for the student. */
export function unpackWork(scheme: MarkingScheme, text: string): SuspendedWork {
  const [, letter, fingerprint = '', checksum, number = ''] = PACKED_PATTERN.exec(text.trim()) ?? [];
  const form = letter as Form | undefined;
  if (!form || checksum !== shortHash(form + fingerprint + number))
    throw new BadSuspendData(
      t`The work that the platform has saved for you is damaged, or comes from another activity.`,
    );
  if (fingerprint !== fingerprintOf(scheme, form)) throw otherVersion();
  const digits = new MixedRadixNumber();
  for (const character of number) digits.push(ALPHABET.indexOf(character), ALPHABET.length);
  const items: Record<string, ItemResult> = {};
  const reached: Record<string, number> = {};
  for (const { id, lesson } of scheme.items) {
    const step = digits.shift(lesson.steps.length + 2) - 1;
    if (step >= 0) reached[id] = step;
    if (digits.shift(2)) items[id] = readItem(digits, lesson, form);
  }
  return { items, reached };
}

function readItem(digits: MixedRadixNumber, lesson: Lesson, form: Form): ItemResult {
  const work: Record<string, StepWork> = {};
  for (const [step, { answerRadix, help }] of codesOf(lesson, form).entries()) {
    const mask = digits.shift(answerRadix);
    const answer = [...(lesson.steps[step]!.predict?.answers.keys() ?? [])].filter((choice) => mask & (1 << choice));
    const helpDigit = digits.shift(help.radix);
    if (FORMS[form].order === 'marks' && mask + helpDigit > 0)
      for (const place of placesOf(lesson, step, mask))
        if (hasMoved(digits.shift(MARK_RADIX), place)) throw otherVersion();
    const stepWork = { ...(answer.length > 0 && { answer }), ...help.read(helpDigit) };
    if (Object.keys(stepWork).length > 0) work[step] = stepWork;
  }
  const length = isIncident(lesson) ? digits.shift(CAUSES.length + 1) : 0;
  const guesses = Array.from({ length }, () => CAUSES[digits.shift(CAUSES.length)]!);
  return { layout: layoutOf(lesson), work, recordings: {}, ...(length > 0 && { guesses }) };
}
