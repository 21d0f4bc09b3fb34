/** A kept lecture as the teacher edits it. Each change returns a new draft. */
import { t } from '@lingui/core/macro';
import type { Lecture, LectureChapter, ReplayPlan, Topic } from '../../protocol/kept-lecture.ts';
import type { AskedNote } from '../../protocol/lecture-note.ts';
import { moveLabel, parseMove } from '../format/move.ts';
import type { KeptChapter } from './write-lesson.ts';
import { wrongAnswersToQuestion } from './wrong-answers.ts';

export interface DraftChapter extends KeptChapter {
  /** Its index in the lecture. A joined chapter has that of its first part. */
  key: number;
  isTicked: boolean;
}

export interface Draft {
  title: string;
  chapters: readonly DraftChapter[];
}

const FALSE_STARTS: readonly Topic[] = ['failed', 'undone', 'unwritable'];

export function draftOf({ chapters }: Lecture, title: string): Draft {
  return {
    title,
    chapters: chapters.map((chapter, key) => ({
      ...chapter,
      key,
      isTicked: !FALSE_STARTS.includes(chapter.topic),
      words: '',
      form: chapter.asked && isQuestion(chapter.asked) ? 'prediction' : 'plain',
      prediction: { question: questionOf(chapter) },
    })),
  };
}

export const tickedOf = ({ chapters }: Draft): DraftChapter[] => chapters.filter(({ isTicked }) => isTicked);

/** The chapters of these topics only look at the cluster. */
const LOOKS: readonly Topic[] = ['request', 'browse', 'what-if'];

/** A false start is no part of the class's course. */
export const changesCluster = ({ topic }: LectureChapter): boolean => ![...LOOKS, ...FALSE_STARTS].includes(topic);

export function planOf(lecture: Lecture, draft: Draft): ReplayPlan {
  const { opening, decisions, end, endsAt, unsteady, printed } = lecture;
  const ticked = tickedOf(draft);
  const chapters = ticked.map(({ moves, times, failing, end, form, asked }) => ({
    moves,
    times,
    failing,
    end,
    form: asked ? 'plain' : form,
  }));
  const isAsInClass = leftOut(lecture, draft).length === 0 && ticked.every(({ topic }) => topic !== 'undone');
  return { opening, decisions, end, endsAt, unsteady, printed, chapters, isAsInClass };
}

/** Returns the lecture's chapters that changed the cluster, and are not in the lesson. */
function leftOut(lecture: Lecture, draft: Draft): LectureChapter[] {
  const actionsOf = ({ moves, times }: LectureChapter): string[] =>
    moves.flatMap((move, index) => (times[index] === null ? [] : `${times[index]} ${move}`));
  const kept = new Set(tickedOf(draft).flatMap(actionsOf));
  return lecture.chapters.filter((one) => changesCluster(one) && !actionsOf(one).every((action) => kept.has(action)));
}

export function withChapter(draft: Draft, key: number, change: Partial<DraftChapter>): Draft {
  return { ...draft, chapters: draft.chapters.map((one) => (one.key === key ? { ...one, ...change } : one)) };
}

/** Returns the ticked chapter before this one, if the two can become one. A What if stays by itself. */
export function joinTarget(draft: Draft, key: number): DraftChapter | null {
  const ticked = tickedOf(draft);
  const index = ticked.findIndex((one) => one.key === key);
  const earlier = ticked[index - 1];
  return earlier && !earlier.asked && !ticked[index]!.asked ? earlier : null;
}

export function joinedWithEarlier(draft: Draft, key: number): Draft {
  const earlier = joinTarget(draft, key);
  const later = draft.chapters.find((one) => one.key === key);
  if (!earlier || !later) return draft;
  const joined = withChapter(draft, earlier.key, {
    moves: [...earlier.moves, ...later.moves],
    times: [...earlier.times, ...later.times],
    failing: [...earlier.failing, ...later.failing],
    words: [earlier.words, later.words].filter(Boolean).join('\n\n'),
    follows: earlier.follows || later.follows,
    url: later.url ?? earlier.url,
    end: later.end ?? earlier.end,
  });
  return { ...joined, chapters: joined.chapters.filter((one) => one.key !== key) };
}

/** The chapter's commands and faults, each on one line. */
export const labelsOf = ({ moves }: Pick<LectureChapter, 'moves'>): string[] =>
  moves.map(parseMove).flatMap((move) =>
    move.kind === 'wait'
      ? []
      : moveLabel(move)
          .replace(/\s*\\\n\s*/g, ' ')
          .split('\n')[0]!,
  );

/** A What if starts as a question, unless nothing else could be believed. One of 2.0.0 was a question in any case. */
const isQuestion = (asked: AskedNote): boolean => !asked.wrong || wrongAnswersToQuestion(asked).length > 0;

function questionOf(chapter: LectureChapter): string {
  const { asked, topic, title } = chapter;
  const [command = ''] = labelsOf(chapter);
  // A title that is only the command's beginning may lack the value that decides the answer.
  const quotesCommand = topic === 'failed' || title.endsWith('…');
  return asked?.title ?? (quotesCommand ? t`What happens after \`${command}\`?` : t`${title}: what happens?`);
}
