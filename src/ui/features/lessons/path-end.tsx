/** Part of a lesson's closing screen: the progress on its path (a series of lessons), and the next lesson. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { well } from '../../components/surfaces.ts';
import { continueLesson } from '../../player/play/open-lesson.ts';
import { coursePathOf, essentials } from '../../player/store/course.ts';
import { lessonAfter, pathProgress } from '../../player/store/course-progress.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { durationText } from '../../player/text/duration-text.ts';
import { openDialog } from '../../state/dialog.ts';
import { MyAppButton } from './course-map/my-app-button.tsx';
import { completionText, PathProgress } from './course-map/path-progress.tsx';

export function PathEnd({ lessonId }: { lessonId: string }): JSX.Element | null {
  const progress = useLesson((state) => state.progress);
  const path = coursePathOf(lessonId);
  if (!path) return null;
  const { done, total } = pathProgress(path.lessons, progress);
  const next = lessonAfter(lessonId, path.lessons, progress);
  const title = next?.title ?? '';
  return (
    <div className={`space-y-2 ${well} p-3`}>
      <PathProgress path={path} progress={progress} />
      {done === total && <p className="font-[650]">{completionText(path, progress)}</p>}
      {next && (
        <p className="text-prominent">
          {next.about}{' '}
          {next.minutes && <span className="whitespace-nowrap text-t2">({durationText(next.minutes)})</span>}
        </p>
      )}
      <Button
        variant="primary"
        size="large"
        className="h-auto! min-h-9 w-full py-1.5 whitespace-normal!"
        onClick={() => (next ? continueLesson(next.id) : openDialog('lessons'))}
      >
        {next ? t`Next: ${title}` : t`Choose what comes next`}
      </Button>
      {path === essentials && (!next || lessonId === path.lessons.at(-1)?.id) && <MyAppButton className="w-full" />}
    </div>
  );
}
