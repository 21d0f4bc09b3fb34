/** The progress bar of a path, which is a series of lessons: Essentials or one of the optional tracks. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { ProgressBar } from '../../../components/progress-bar.tsx';
import { type CoursePath, essentials, requiredLessons } from '../../../player/store/course.ts';
import { lessonToContinue, pathProgress } from '../../../player/store/course-progress.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { durationText } from '../../../player/text/duration-text.ts';

export function PathProgress({ path, progress }: { path: CoursePath; progress: Progress }): JSX.Element {
  const { title, lessons } = path;
  const standing = pathProgress(lessons, progress);
  const { done, total } = standing;
  const [time, left] = [durationText(standing.minutes), durationText(standing.minutesLeft)];
  return (
    <div className="grid gap-1 text-small text-t2">
      <span className="font-semibold text-t1">{t`${title}: ${done} of ${total} completed`}</span>
      <ProgressBar aria-hidden="true" value={done} max={total} />
      <span>{done === 0 || done === total ? t`About ${time} in total` : t`About ${left} left of ${time}`}</span>
    </div>
  );
}

export function completionText(path: CoursePath, progress: Progress): string {
  if (!lessonToContinue(requiredLessons, progress))
    return t`You have completed all lessons. Try a troubleshooting exercise next.`;
  if (path !== essentials) return t`You have completed these lessons.`;
  return t`You have completed Essentials. You can now build a swarm and run applications on it. The rest is optional.`;
}
