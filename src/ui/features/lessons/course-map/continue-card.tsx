/** The top of the course map: the lesson to take next, and the progress through the whole course. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import { useId } from 'react';
import { Button } from '../../../components/button.tsx';
import { continueLesson, returnToLesson, useRunningLesson } from '../../../player/play/open-lesson.ts';
import { requiredLessons as lessons, puzzles } from '../../../player/store/course.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { lessonToContinue, standingIn, statusOf } from '../../../player/store/standing.ts';
import { durationText } from './duration-text.ts';
import { ProgressBar } from './progress-bar.tsx';

export function ContinueCard({ progress }: { progress: Progress }) {
  const titleId = useId();
  const runningId = useRunningLesson();
  const running = [...lessons, ...puzzles].find(({ id }) => id === runningId);
  const next = running ?? lessonToContinue(lessons, progress);
  const standing = standingIn(lessons, progress);
  const { done, total } = standing;
  const [time, left] = [durationText(standing.minutes), durationText(standing.minutesLeft)];
  const isNew = done === 0 && next !== null && next === lessons[0] && statusOf(next.id, progress) === 'new';
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 rounded-card border border-accent bg-accent-soft px-4 py-2.5">
      {next ? (
        <>
          <Button
            variant="primary"
            size="large"
            icon={Play}
            data-begin-here=""
            aria-describedby={titleId}
            onClick={running ? returnToLesson : () => continueLesson(next.id)}
            className="phone:order-1 phone:w-full"
          >
            {isNew && !running ? t`Start the course` : t`Continue`}
          </Button>
          <p id={titleId} className="min-w-0 flex-1 basis-64">
            <span className="block text-large font-[650]">{next.title}</span>{' '}
            <span className="block text-t2">{next.about}</span>
          </p>
        </>
      ) : (
        <p className="flex-1 basis-64 text-large font-[650]">{t`You have completed the course. Try an incident next.`}</p>
      )}
      <div className="grid w-60 gap-1 text-small text-t2 phone:order-2 phone:w-full">
        <span className="font-semibold text-t1">{t`You have completed ${done} of ${total}.`}</span>
        <ProgressBar standing={standing} />
        <span>{done === 0 || done === total ? t`About ${time} in total` : t`About ${left} left of ${time}`}</span>
      </div>
    </div>
  );
}
