/** The Learn dialog: where to continue, what the learner has received, and all lessons and exercises. */

import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import type { JSX } from 'react';
import { readingPath } from '../../../course/reading/readable.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { downloadText } from '../../components/download.ts';
import { LessonsToTake } from '../../features/authoring/user-lesson-list.tsx';
import { HomeworkSection } from '../../features/homework/homework-section.tsx';
import { ContinueCard } from '../../features/lessons/course-map/continue-card.tsx';
import { CourseMap } from '../../features/lessons/course-map/course-map.tsx';
import { writeProgressFile } from '../../features/lessons/course-map/progress-file.ts';
import { ReviewButton } from '../../features/lessons/review/review-button.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { useLesson } from '../../player/store/lesson-store.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { useHelpLimits } from '../../state/findings.ts';
import { hasManual } from '../../state/manual.ts';

export default function ChooserDialog(): JSX.Element {
  const progress = useLesson((state) => state.progress);
  const failure = useDialog((state) => state.failure);
  const isGraded = useHelpLimits((state) => state.isGraded);
  const save = (): void => downloadText('swarmscope-progress.json', writeProgressFile(progress), 'application/json');
  return (
    <Dialog title={t`Learn`} onClose={closeDialog} width="w-[1300px]">
      <Failure message={failure} />
      <HomeworkSection />
      <ContinueCard progress={progress} />
      <LessonsToTake />
      <CourseMap progress={progress}>
        <ReviewButton />
        {hasManual() && !isGraded && (
          <a
            href={`./${readingPath('index')}`}
            target="_blank"
            rel="noopener"
            className="py-1 text-accent underline phone:py-3"
          >{t`Read the lessons as pages`}</a>
        )}
        <Button onClick={() => openDialog('glossary')}>{t`Glossary`}</Button>
      </CourseMap>
      <section aria-labelledby="own-progress" className="flex flex-wrap items-center gap-3 border-t border-line pt-3">
        <h3 id="own-progress" className="font-[650]">{t`Your progress`}</h3>
        <p className="flex-1 basis-64 text-t2">{t`It is saved in this browser. To continue in another, export it and choose Open there.`}</p>
        <Button icon={Download} onClick={save}>{t`Export progress`}</Button>
      </section>
    </Dialog>
  );
}
