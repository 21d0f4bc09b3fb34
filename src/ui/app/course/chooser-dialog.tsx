/** The Learn dialog: the course map, incidents, the learner's progress and their own lessons. */

import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { incidentOfDay } from '../../../course/incidents/incident.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { LessonsToTake } from '../../features/authoring/user-lesson-list.tsx';
import { HomeworkSection } from '../../features/homework/homework-section.tsx';
import { ContinueCard } from '../../features/lessons/course-map/continue-card.tsx';
import { CourseMap } from '../../features/lessons/course-map/course-map.tsx';
import { ProgressTransfer } from '../../features/lessons/course-map/progress-transfer.tsx';
import { ReviewButton } from '../../features/lessons/review/review-button.tsx';
import { Failure, OpenButton } from '../../player/controls/file-controls.tsx';
import { openAssignmentFile } from '../../player/homework/received-assignment.ts';
import { beginIncident } from '../../player/play/lesson-state.ts';
import { levelNames } from '../../player/store/incident-levels.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { beginTour } from '../../state/tour-state.ts';

function jumpTo(id: string): void {
  const heading = document.getElementById(id);
  heading?.scrollIntoView();
  heading?.focus();
}

export default function ChooserDialog() {
  const progress = useLesson((state) => state.progress);
  const [failure, setFailure] = useState<string | null>(() => useDialog.getState().failure || null);
  return (
    <Dialog title={t`Learn`} onClose={() => closeDialog()} width="w-[1180px]">
      <HomeworkSection />
      <ContinueCard progress={progress} />
      <div className="my-3 flex flex-wrap items-center gap-2">
        <ReviewButton />
        <Button onClick={() => openDialog('glossary')}>{t`Glossary`}</Button>
        <Button onClick={() => jumpTo('incidents')}>{t`Incidents`}</Button>
        <Button onClick={() => jumpTo('own-lessons')}>{t`Your own lessons`}</Button>
        <OpenButton onFile={(file, name) => openAssignmentFile(file, name).then(setFailure)}>
          {t`Open an assignment`}
        </OpenButton>
        <Button onClick={beginTour}>{t`Take the tour`}</Button>
        <p className="text-small text-t2 desktop:ml-auto">{t`Each lesson has its own cluster. Yours comes back when you leave.`}</p>
      </div>
      <Failure message={failure} />
      <CourseMap progress={progress} />
      <div className="grid gap-x-8 gap-y-4 border-t border-line pt-4 md:grid-cols-2">
        <Incidents fixed={progress.done.filter((id) => id.startsWith('incident-')).length} points={progress.points} />
        <ProgressTransfer />
      </div>
      <LessonsToTake />
    </Dialog>
  );
}

/** Offers generated troubleshooting exercises. */
function Incidents({ fixed, points }: { fixed: number; points: number }) {
  return (
    <section aria-labelledby="incidents">
      <h3 id="incidents" tabIndex={-1} className="outline-none mb-1 flex items-baseline gap-2 font-[650]">
        {t`Incidents`}
        {fixed > 0 && (
          <span className="font-mono text-caption font-normal text-t3">{t`Fixed: ${fixed}. Points: ${points}.`}</span>
        )}
      </h3>
      <p className="mb-2 text-t2">
        {t`Something is broken, and you have to find and fix it. Harder incidents earn more points, which start to decrease after one minute of simulated time.`}
      </p>
      <div className="flex flex-wrap gap-2">
        <Button onClick={() => void beginIncident(undefined, incidentOfDay(Date.now()))}>
          {t`Incident of the day`}
        </Button>
        {levelNames.map((level, index) => (
          <Button key={level} onClick={() => void beginIncident(index + 1)}>
            {level}
          </Button>
        ))}
      </div>
    </section>
  );
}
