/** Keeps each line of the caption on screen for long enough to be read. Times are real (not virtual) milliseconds. */
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import { isSummedUp, type TypedRequest } from '../../../protocol/request-story.ts';

/** Narrated steps are paced more slowly than this, so at normal speed no step is delayed. */
const MS_PER_WORD = 200;
/** A caption that stays longer than this would visibly lag behind the view. */
const MAX_READING_MS = 2500;

/** The lines on screen, each with the time from which it may be replaced. */
export type ShownLines = readonly { text: string; readAt: number }[];

const textsOf = ({ lead, rest, remark = '' }: CaptionText): string[] => [lead, rest, remark];

const readingMs = (text: string): number => Math.min(MAX_READING_MS, (text.match(/\S+/g)?.length ?? 0) * MS_PER_WORD);

/** Returns the time at which `next` may replace the lines. Lines that do not change cause no delay. */
export function replaceableAt(lines: ShownLines, next: CaptionText): number {
  const texts = textsOf(next);
  return Math.max(0, ...lines.filter(({ text }, index) => text !== texts[index]).map(({ readAt }) => readAt));
}

/** Returns the lines of `next` with their deadlines. A higher simulation speed shortens the reading time. */
export function updateLines(before: ShownLines, next: CaptionText, now: number, speed: number): ShownLines {
  return textsOf(next).map((text, index) =>
    before[index]?.text === text ? before[index] : { text, readAt: now + readingMs(text) / Math.max(1, speed) },
  );
}

/** A new key ends the wait. A caption names the path of one request, which must be the one that is drawn, or sums up a loop. */
export function requestKey(request: TypedRequest): string {
  const { ref, run } = request;
  return isSummedUp(request) ? `loop ${run.since}` : `${ref.flow} ${ref.sentAt}`;
}
