/** The card at the top of the Learn dialog: the next lesson, and the progress through its series of lessons. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import { useId } from 'react';
import { Button } from '../../../components/button.tsx';
import { continueLesson, returnToLesson, useRunningLesson } from '../../../player/play/open-lesson.ts';
import { coursePathOf, essentials, summaries } from '../../../player/store/course.ts';
import { lessonStatusOf, lessonToContinue } from '../../../player/store/course-progress.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { completionText, PathProgress } from './path-progress.tsx';

export function ContinueCard({ progress }: { progress: Progress }) {
  const titleId = useId();
  const runningId = useRunningLesson();
  const running = summaries.find(({ id }) => id === runningId);
  const latestPath = coursePathOf(running?.id ?? progress.last);
  // The card stays with the series that was used last while that has a lesson left, and otherwise shows Essentials.
  const path = latestPath && (running || lessonToContinue(latestPath.lessons, progress)) ? latestPath : essentials;
  const next = running ?? lessonToContinue(path.lessons, progress);
  const isNew =
    next === essentials.lessons[0] && path.lessons.every(({ id }) => lessonStatusOf(id, progress) === 'new');
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 rounded-card bg-accent-soft px-4 py-2.5">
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
            {isNew && !running ? t`Start the first lesson` : t`Continue`}
          </Button>
          <p id={titleId} className="min-w-0 flex-1 basis-64">
            <span className="block text-large font-[650]">{next.title}</span>{' '}
            <span className="block text-t2">{next.about}</span>
          </p>
        </>
      ) : (
        <p className="flex-1 basis-64 text-large font-[650]">{completionText(path, progress)}</p>
      )}
      <div className="w-64 phone:order-2 phone:w-full">
        <PathProgress path={path} progress={progress} />
      </div>
    </div>
  );
}
