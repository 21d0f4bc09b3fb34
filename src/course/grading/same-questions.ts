/**
 * Tells a corrected lesson from another with the same title. A layout (`work.ts`) of a lesson without an id ends in `|`
 * and a signature: for each question its wording and answers, and for each challenge its goals and their checks.
 * Results of 1.3.0 and before have no signature, so only the hashes of their answers can be compared.
 */
import { sha256 } from '../../lib/sha256.ts';
import { distanceBetween } from '../../lib/spelling-suggestions.ts';
import type { Lesson, Step } from '../format/lesson.ts';

const MAX_WORDING = 300;
/** A correction changes at most this share of a text's characters. It may always change `TYPO` characters. */
const CORRECTED_SHARE = 0.25;
const TYPO = 2;
/** One in this many questions may have a new wording or new answers, but not both. */
const REWRITTEN_ONE_IN = 4;

/** Drops case, punctuation and spacing, which also keeps a layout's separators out. */
const wording = (text: string): string =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  )
    .join(' ')
    .slice(0, MAX_WORDING);

function signaturesOf({ predict, kind, goals = [] }: Step): string[] {
  const checks = sha256(JSON.stringify(goals.map(({ check }) => check))).slice(0, 6);
  return [
    ...(predict ? [`q~${wording(predict.question)}~${wording(predict.answers.join(' '))}`] : []),
    ...(kind === 'challenge' ? [`c~${wording(goals.map(({ say }) => say).join(' '))}~${checks}`] : []),
  ];
}

export const signatureOf = ({ steps }: Lesson): string => steps.flatMap(signaturesOf).join();

/** Another number makes another question, as in two variants of a quiz. */
function isCorrection(a: string, b: string): boolean {
  const numbersOf = (text: string): string => text.replace(/\D+/g, ' ').trim();
  if (numbersOf(a) !== numbersOf(b)) return false;
  const [ours, theirs] = [a.slice(0, MAX_WORDING), b.slice(0, MAX_WORDING)];
  const most = Math.max(TYPO, Math.floor(CORRECTED_SHARE * Math.max(ours.length, theirs.length)));
  return a === b || distanceBetween(ours, theirs, most) <= most;
}

function partsOf(layout: string): { answerHashes: string[][]; signatures: string[][] | undefined } {
  const [steps = '', signature] = layout.split('|');
  return {
    answerHashes: steps.split(',').flatMap((step) => (step.includes('/') ? [step.split(':').slice(1)] : [])),
    signatures: signature?.split(',').flatMap((one) => (one ? [one.split('~')] : [])),
  };
}

/** Returns true if two layouts have the same questions, apart from an author's small corrections. */
export function haveSameQuestions(a: string, b: string): boolean {
  const [ours, theirs] = [partsOf(a), partsOf(b)];
  if (ours.answerHashes.length !== theirs.answerHashes.length) return false;
  // At least half of the answers are unchanged. The earliest results have no hashes.
  const keepsAnswers = ours.answerHashes.map((hashes, index) => {
    const others = theirs.answerHashes[index]!;
    return 2 * hashes.filter((hash) => others.includes(hash)).length >= Math.min(hashes.length, others.length);
  });
  // For each question or challenge: 0 if it is corrected at most, 1 if it is rewritten, and 2 if it is another.
  let changes = keepsAnswers.map((isKept): number => (isKept ? 0 : 1));
  if (ours.signatures && theirs.signatures) {
    if (ours.signatures.length !== theirs.signatures.length) return false;
    changes = ours.signatures.map(([kind, text = '', rest = ''], index) => {
      const [otherKind, otherText = '', otherRest = ''] = theirs.signatures![index]!;
      if (kind !== otherKind) return 2;
      const keepsText = isCorrection(text, otherText);
      if (kind === 'c') return keepsText || rest === otherRest ? 0 : 2;
      return Number(!keepsText) + Number(!(keepsAnswers.shift() || isCorrection(rest, otherRest)));
    });
  }
  return !changes.includes(2) && changes.filter(Boolean).length * REWRITTEN_ONE_IN <= changes.length;
}
