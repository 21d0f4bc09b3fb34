/** The button that opens the review of wrongly answered questions, if there are any. */
import { plural } from '@lingui/core/macro';
import { Repeat } from 'lucide-react';
import { type JSX, useEffect, useMemo, useReducer } from 'react';
import { Button } from '../../../components/button.tsx';
import { reportMissingPart } from '../../../components/lazy.tsx';
import { hasLessons, loadLessons } from '../../../player/store/course.ts';
import { useLesson } from '../../../player/store/lesson-store.ts';
import { openDialog } from '../../../state/dialog.ts';
import { type MissedQuestion, questionsToReview } from './missed-questions.ts';

function useReview(): MissedQuestion[] {
  const missed = useLesson((state) => state.progress.missed);
  const openLesson = useLesson((state) => state.lesson?.id);
  const lessons = useMemo(() => missed?.map(({ lesson }) => lesson) ?? [], [missed]);
  const [, noteLoaded] = useReducer((count: number) => count + 1, 0);
  const isLoaded = hasLessons(lessons);
  useEffect(() => {
    if (!isLoaded) loadLessons(lessons).then(noteLoaded, reportMissingPart);
  }, [isLoaded, lessons]);
  return useMemo(() => (isLoaded ? questionsToReview(missed, openLesson) : []), [isLoaded, missed, openLesson]);
}

/** Explains on a lesson's closing screen why the review has more questions than were missed in that lesson. */
export function OtherLessonsNote({ lessonId }: { lessonId: string }): JSX.Element | null {
  const others = useReview().filter(({ asked }) => asked.lesson !== lessonId).length;
  if (others === 0) return null;
  return (
    <p className="text-prominent text-t2">
      {plural(others, {
        one: 'The review includes # question from another lesson.',
        other: 'The review includes # questions from other lessons.',
      })}
    </p>
  );
}

export function ReviewButton(): JSX.Element | null {
  const count = useReview().length;
  if (count === 0) return null;
  return (
    <Button icon={Repeat} onClick={() => openDialog('review')}>
      {plural(count, { one: 'Review # missed question', other: 'Review # missed questions' })}
    </Button>
  );
}
