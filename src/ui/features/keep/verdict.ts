/** Says whether the kept lesson can be handed out, and how its replay compares with the class. */
import { plural, t } from '@lingui/core/macro';
import type { Lesson } from '../../../course/format/lesson.ts';
import { changesCluster, type Draft, type DraftChapter, labelsOf, tickedOf } from '../../../course/keep/draft.ts';
import { type ChapterResult, wrongAnswersOf } from '../../../course/keep/write-lesson.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { LEADER_STATE, type LectureDifference, type TriedGoals } from '../../../protocol/kept-lecture.ts';
import type { Replayed } from './keep-state.ts';

export interface Verdict {
  /** `differs` may be what the teacher wants, after unticking a chapter. `broken` keeps the lesson from leaving. */
  is: 'waiting' | 'same' | 'differs' | 'broken';
  text: string;
  /** The key of the chapter that it is about. */
  chapter?: number;
}

export function verdictOf(draft: Draft, replayed: Replayed | null, lesson: Lesson | null, failure: string): Verdict {
  const ticked = tickedOf(draft);
  if (ticked.length === 0) return { is: 'broken', text: t`Tick at least one chapter.` };
  if (failure) return { is: 'broken', text: failure };
  if (!lesson || !replayed) return { is: 'waiting', text: t`Replaying the lesson…` };
  for (const chapter of ticked) {
    const { key } = chapter;
    const problem = problemOf(chapter, replayed.chapters.get(key)!);
    if (problem) return { is: 'broken', text: `${nameOf(chapter, ticked)}: ${problem}`, chapter: key };
  }
  if (lesson.steps.length === 0) return { is: 'broken', text: lesson.about };
  const { difference } = replayed;
  if (!difference) return { is: 'same', text: sameText(replayed) };
  const omitted = draft.chapters.filter((chapter) => !chapter.isTicked && changesCluster(chapter));
  if (difference.is === 'state' && omitted.length > 0) {
    const titles = shortList(omitted.map(({ title }) => t`“${title}”`));
    const reason = differenceText(difference);
    return {
      is: 'differs',
      text: t`Without ${titles}, the lesson ends differently. ${reason}`,
      chapter: omitted[0]!.key,
    };
  }
  const { key } = ticked[difference.chapter]!;
  const title = nameOf(ticked[difference.chapter]!, ticked);
  const reason = differenceText(difference);
  return { is: 'differs', text: t`The replay differs from “${title}” on. ${reason}`, chapter: key };
}

function nameOf(chapter: DraftChapter, ticked: readonly DraftChapter[]): string {
  const { title } = chapter;
  const number = ticked.indexOf(chapter) + 1;
  return ticked.some((other) => other !== chapter && other.title === title) ? t`${title} (chapter ${number})` : title;
}

function sameText({ unsteady }: Replayed): string {
  const services = unsteady.join(', ');
  return services
    ? t`The replay ends as your class did, apart from the tasks of ${services}, which keep failing.`
    : t`The replay ends as your class did.`;
}

function problemOf(chapter: DraftChapter, result: ChapterResult): string | null {
  const { form, prediction } = chapter;
  const { tried } = result;
  if (form === 'exercise') return tried?.fault ? triedText(tried) : null;
  const isIncomplete =
    prediction.question.trim() === '' || wrongAnswersOf(chapter, result).every((answer) => answer.trim() === '');
  return form === 'prediction' && isIncomplete ? t`Write a question and at least one wrong answer.` : null;
}

export function differenceText(difference: LectureDifference): string {
  if (difference.is === 'fails') {
    const [command = ''] = labelsOf({ moves: [difference.move] });
    const { message } = difference;
    return t`“${command}” worked in class, but now fails: ${message}`;
  }
  if (difference.is === 'prints') {
    const [command = ''] = labelsOf({ moves: [difference.move] });
    return difference.inReplay === 'nothing'
      ? t`“${command}” printed something in class, but now prints nothing.`
      : t`“${command}” now prints an error that it did not print in class.`;
  }
  const { name } = difference;
  // Only running tasks are compared.
  const missing = (difference.inClass ?? difference.inReplay)?.startsWith('running ') ? t`not running` : t`absent`;
  const [inClass, inReplay] = [difference.inClass ?? missing, difference.inReplay ?? missing];
  return name === LEADER_STATE
    ? t`The leader was ${inClass} in class, and is ${inReplay} in the replay.`
    : t`${name} was “${inClass}” in class, and is “${inReplay}” in the replay.`;
}

/** The result of trying an exercise's goals. */
export function triedText({ fault, needed }: TriedGoals): string {
  if (!fault)
    return plural(needed, {
      0: 'Your solution meets the goals, and doing nothing does not.',
      one: 'Your solution meets the goals. Doing nothing does not, and neither does leaving out the command that matters.',
      other:
        'Your solution meets the goals. Doing nothing does not, and neither does leaving out any of the # commands that matter.',
    });
  switch (fault.is) {
    case 'none':
      return t`This chapter changes nothing that a goal can check, so it cannot be an exercise.`;
    case 'idle':
      return t`The goals are met by waiting alone. Join this chapter to the one before it.`;
    case 'unmet':
      return t`Your commands meet the goals only by luck, or too late. Try a prediction instead.`;
    case 'loose': {
      const [command = ''] = labelsOf({ moves: [fault.move] });
      return t`No goal notices if “${command}” is left out. Try a prediction instead.`;
    }
  }
}
