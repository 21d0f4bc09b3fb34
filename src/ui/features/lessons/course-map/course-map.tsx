/** The course in the Learn dialog: the core lessons (Essentials) as cards, and the optional ones as lists. */

import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { isPuzzle } from '../../../../course/outline.ts';
import { essentials, tracks } from '../../../player/store/course.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { ChapterList, IncidentList, LessonRow } from './chapter-list.tsx';
import { MyAppButton } from './my-app-button.tsx';

/** `children` stand beside the first heading. */
export function CourseMap({ progress, children }: { progress: Progress; children: ReactNode }): JSX.Element {
  return (
    <>
      <div className="my-2 flex flex-wrap items-baseline gap-x-4 gap-y-1">
        <h3 id="essentials" className="text-prominent font-[650]">
          {essentials.title}
        </h3>
        <p className="mr-auto text-small text-t2">{t`Each lesson has its own cluster. Yours comes back when you leave.`}</p>
        {children}
      </div>
      <ol aria-labelledby="essentials" className="grid grid-cols-2 gap-2 sm:grid-cols-4 lg:grid-cols-6">
        {essentials.lessons.map((lesson) => (
          <LessonRow key={lesson.id} lesson={lesson} progress={progress} isCard />
        ))}
      </ol>
      <div className="mt-2 flex flex-wrap-reverse items-center gap-x-3 gap-y-1">
        <h3 className="mr-auto text-prominent font-[650]">{t`Further lessons and exercises, all optional`}</h3>
        <p className="text-t2">{t`Build a Node.js app, and make it survive failures.`}</p>
        <MyAppButton />
      </div>
      <div className="grid grid-cols-[repeat(auto-fit,minmax(210px,1fr))] gap-x-6">
        {tracks.map(({ title, chapters, lessons }) => {
          const hasExercises = isPuzzle(lessons[0]!.id);
          return (
            <div key={title}>
              <h4 className="mb-1 border-b border-line pb-0.5 font-[650]">{hasExercises ? t`Exercises` : title}</h4>
              {hasExercises && <IncidentList progress={progress} />}
              {chapters.map((chapter) => (
                <ChapterList key={chapter.id} chapter={chapter} progress={progress} />
              ))}
            </div>
          );
        })}
      </div>
    </>
  );
}
