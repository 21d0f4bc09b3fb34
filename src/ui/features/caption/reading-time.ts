/** Keeps each of the caption's sentences on screen for long enough to be read. Times are wall milliseconds. */
import type { CaptionText } from '../../../diagnosis/words/wording.ts';

/** This is faster than the pace of a story's steps, so at their own speed no step is ever late. */
const MS_PER_WORD = 200;
/** A caption that is kept for longer than this would visibly lag behind the picture. */
const MOST_MS = 2500;

/** The lines on screen, each with the time from which it may be replaced. */
export type Lines = readonly { text: string; readAt: number }[];

const textsOf = ({ lead, rest, remark = '' }: CaptionText): string[] => [lead, rest, remark];

const readingMs = (text: string): number => Math.min(MOST_MS, (text.match(/\S+/g)?.length ?? 0) * MS_PER_WORD);

/** Returns when `next` may replace the lines. A line that stays as it is need not have been read. */
export function dueAt(lines: Lines, next: CaptionText): number {
  const texts = textsOf(next);
  return Math.max(0, ...lines.filter(({ text }, at) => text !== texts[at]).map(({ readAt }) => readAt));
}

/** A user who speeds up time has chosen to read less. */
export function linesOf(before: Lines, next: CaptionText, now: number, speed: number): Lines {
  return textsOf(next).map((text, at) =>
    before[at]?.text === text ? before[at] : { text, readAt: now + readingMs(text) / Math.max(1, speed) },
  );
}
