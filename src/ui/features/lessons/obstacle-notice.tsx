/** Warns that the cluster's state blocks the lesson step, and offers to restore it. Then it confirms the restore. */

import { t } from '@lingui/core/macro';
import { History, TriangleAlert } from 'lucide-react';
import type { JSX } from 'react';
import type { Obstacle } from '../../../course/dead-ends/obstacle.ts';
import { isChapter } from '../../../course/format/recording.ts';
import { accentNote } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { restoreCluster } from '../../player/play/lesson-controller.ts';
import { type RestoreReason, useObstacle } from '../../player/play/obstacle-store.ts';
import { hasLeftRecording, useRecording } from '../../player/play/recording-player.ts';
import { hidesRemedies } from '../../player/play/remedy-rule.ts';
import { awaitsAnswer, stepOf, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { DeadEndNote } from './dead-end-note.tsx';

export function ObstacleNotice({ className }: { className: string }): JSX.Element {
  const obstacle = useObstacle((state) => state.obstacle);
  const differs = useObstacle((state) => state.differs);
  const restored = useObstacle((state) => state.restored);
  const isCurrent = useLesson((state) => state.stepIndex === state.reached);
  const isConfirmationOutdated = useLesson(
    (state) => restored !== 'solution' && restored !== 'recording' && state.busy === null && visitOf(state).isDone,
  );
  const isRestoring = useLesson((state) => state.busy === 'beginning');
  const isAsking = useLesson(awaitsAnswer);
  const isOnBranch = useRecording(hasLeftRecording);
  const isInChapter = useLesson((state) => isChapter(state.lesson, stepOf(state)));
  return (
    <div role="status" className={`flex-none text-small wrap-anywhere ${className}`}>
      {isCurrent && obstacle && <Warning obstacle={obstacle} />}
      {isCurrent && !obstacle && differs && (
        <p className="mt-1.5 text-t2">{t`Your cluster differs from the lesson's, so this text may not match it.`}</p>
      )}
      {isCurrent && isInChapter && isOnBranch && (
        <p className={`mt-1.5 ${accentNote}`}>
          {isAsking
            ? t`You are on your own branch.`
            : t`You are on your own branch. Next returns to the class's recording.`}
        </p>
      )}
      {isCurrent && !obstacle && restored && !isConfirmationOutdated && !(isInChapter && isOnBranch) && (
        <p className={`mt-1.5 ${accentNote}`}>
          {reasonText(restored)} {isRestoring ? t`Restoring the cluster…` : restoredText(restored)}
        </p>
      )}
    </div>
  );
}

export function ObstacleTitle({ isCertain }: Pick<Obstacle, 'isCertain'>): JSX.Element {
  return (
    <span className="flex gap-1.5 text-small font-semibold">
      <TriangleAlert size={14} aria-hidden="true" className="mt-0.5 flex-none text-danger" />
      {isCertain ? t`This step cannot continue like this` : t`Something may be in this step's way`}
    </span>
  );
}

function Warning({ obstacle: { isCertain, symptoms, remedy } }: { obstacle: Obstacle }): JSX.Element {
  const showsRemedy = !useLesson(hidesRemedies);
  return (
    <DeadEndNote
      action={t`Restore the cluster`}
      icon={History}
      tooltip={t`Rebuilds the cluster as this step expects it. Your answers and files are kept.`}
      onClick={() => void restoreCluster()}
      className="mt-1.5"
    >
      <ObstacleTitle isCertain={isCertain} />
      <p>
        <WithCode text={[...symptoms, ...(showsRemedy && remedy ? [remedy] : [])].join(' ')} />
      </p>
    </DeadEndNote>
  );
}

const restoredText = (reason: RestoreReason): string =>
  reason === 'recording'
    ? t`You are back on the class's recording.`
    : t`The cluster was restored to the start of this step.`;

function reasonText(reason: RestoreReason): string {
  if (reason === 'solution') return t`The solution is shown from the start of the step.`;
  return reason === 'restart' ? t`Going back in time was not enough.` : '';
}
