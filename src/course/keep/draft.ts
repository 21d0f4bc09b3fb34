/** A kept lecture as the teacher edits it. Each change returns a new draft. */
import { t } from '@lingui/core/macro';
import type { Lecture, LectureChapter, Opening, ReplayPlan, Topic } from '../../protocol/kept-lecture.ts';
import type { AskedNote } from '../../protocol/lecture-note.ts';
import { PLACEMENT } from '../../protocol/replay.ts';
import { courseName, generationName, partsOfCourse } from '../../protocol/slot-course.ts';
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

/** A service whose creation is unticked leaves its nodes out, so that a later one of its name does not get them. */
export function openingOf({ opening }: Lecture, { chapters }: Draft): Opening {
  const omitted = new Set(chapters.flatMap(({ isTicked, creates = [] }) => (isTicked ? [] : creates)));
  if (omitted.size === 0 || 'moment' in opening) return opening;
  const courses = Object.entries(opening.decisions[PLACEMENT] ?? {}).flatMap(([name, course]) => {
    const { service, earlier, slot } = partsOfCourse(name);
    const isKept = Array.from({ length: earlier + 1 }, (_, index) => !omitted.has(generationName(service, index)));
    return isKept.pop() ? [[courseName({ service, earlier: isKept.filter(Boolean).length, slot }), course]] : [];
  });
  return { ...opening, decisions: { ...opening.decisions, [PLACEMENT]: Object.fromEntries(courses) } };
}

export function planOf(lecture: Lecture, draft: Draft): ReplayPlan {
  const { end, unsteady } = lecture;
  const chapters = tickedOf(draft).map(({ moves, failing, end, form, asked }) => ({
    moves,
    failing,
    end,
    form: asked ? 'plain' : form,
  }));
  return { opening: openingOf(lecture, draft), end, unsteady, chapters };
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
    failing: [...earlier.failing, ...later.failing],
    creates: [...(earlier.creates ?? []), ...(later.creates ?? [])],
    words: [earlier.words, later.words].filter(Boolean).join('\n\n'),
    follows: earlier.follows || later.follows,
    url: later.url ?? earlier.url,
    end: later.end ?? earlier.end,
  });
  return { ...joined, chapters: joined.chapters.filter((one) => one.key !== key) };
}

/** The chapter's commands and faults, each on one line. */
export const labelsOf = ({ moves }: Pick<LectureChapter, 'moves'>): string[] =>
  moves.map(parseMove).flatMap((move) => (move.kind === 'wait' ? [] : moveLabel(move).split('\n')[0]!));

/** A What if starts as a question, unless nothing else could be believed. One of 2.0.0 was a question in any case. */
const isQuestion = (asked: AskedNote): boolean => !asked.wrong || wrongAnswersToQuestion(asked).length > 0;

function questionOf(chapter: LectureChapter): string {
  const { asked, topic, title } = chapter;
  const [command = ''] = labelsOf(chapter);
  return asked?.title ?? (topic === 'failed' ? t`What happens after \`${command}\`?` : t`${title}: what happens?`);
}
