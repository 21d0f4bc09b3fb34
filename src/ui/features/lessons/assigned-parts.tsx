/** The buttons and notes that the lesson panel adds while the lesson is an item of an assignment. */

import { t } from '@lingui/core/macro';
import { ClipboardList } from 'lucide-react';
import type { JSX } from 'react';
import { i18n } from '#i18n';
import { POINTS } from '../../../course/grading/score.ts';
import { INCIDENT_STEPS, isIncident } from '../../../course/incidents/incident.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { well } from '../../components/surfaces.ts';
import { useRunningHomework } from '../../player/homework/assigned-work.ts';
import { challengeAt } from '../../player/homework/graded-challenge.ts';
import { homeworkProgress, isStepDecided } from '../../player/homework/homework-items.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { originText, pointsText } from '../../player/homework/homework-texts.ts';
import { showHomework } from '../../player/homework/open-assignment.ts';
import { StorageAlert } from '../../player/homework/storage-alert.tsx';
import { useLesson } from '../../player/store/lesson-store.ts';

export function AssignmentButton({ homework }: { homework: Homework }): JSX.Element {
  return (
    <IconButton
      icon={ClipboardList}
      aria-label={t`Show the assignment`}
      onClick={() => showHomework(homework.assignment.id)}
    />
  );
}

/** Names the source of a teacher's own lesson in its first step, and warns if the work cannot be stored. */
export function AssignmentNotes({ homework }: { homework: Homework }): JSX.Element {
  const id = useLesson((state) => state.assigned?.item);
  const isFirst = useLesson((state) => state.stepIndex === 0);
  const hasOwnText = homework.assignment.items.some((item) => item.id === id && item.source !== undefined);
  return (
    <div className="flex-none px-5 wrap-anywhere phone:px-3.5">
      {isFirst && hasOwnText && homework.origin !== null && (
        <p className="mt-1 text-small text-t2">{originText(homework)}</p>
      )}
      <StorageAlert homework={homework} />
    </div>
  );
}

/** Tells the student how the current step is scored, before they act. */
export function ScoringRules(): JSX.Element | null {
  const state = useLesson();
  const homework = useRunningHomework();
  const { lesson, stepIndex } = state;
  const challenge = challengeAt(state, stepIndex);
  const { challenge: worth, question: causePoints } = POINTS;
  const cost = POINTS.hint.toLocaleString(i18n.locale);
  const isRepair = lesson !== null && isIncident(lesson) && stepIndex === INCIDENT_STEPS.repair;
  // In an incident (a troubleshooting exercise), the diagnosis step belongs to the challenge of the repair step.
  const isDiagnosis = challenge !== null && challenge.step !== stepIndex;
  const isUndecided = challenge !== null && !isStepDecided(challenge.lesson, challenge.step, state);
  const grade = homework && homeworkProgress(homework).items.find(({ id }) => id === state.assigned?.item)?.grade;
  const earned = grade?.challenges.find(({ step }) => step === challenge?.step)?.points.toLocaleString(i18n.locale);
  const isUnscored = grade?.questions.some(({ step, isScored }) => step === stepIndex && !isScored);
  const rules = [
    lesson?.steps[stepIndex]?.predict &&
      (isUnscored ? t`This prediction earns no points.` : t`Your first answer counts.`),
    isUndecided && !isRepair && t`A graded exercise starts from a prepared cluster.`,
    isDiagnosis && t`The right cause at your first try is worth ${causePoints} point.`,
    earned && !isUndecided && t`This exercise has earned ${earned} of ${worth} points.`,
    isUndecided &&
      (isRepair || isDiagnosis ? t`The repair is worth ${worth} points.` : t`It is worth ${worth} points.`),
    isUndecided && lesson?.steps[stepIndex]?.clues?.length && t`Each Hint costs ${cost}.`,
    isUndecided && t`Show me costs all points.`,
  ].filter(Boolean);
  return rules.length > 0 ? <p className="-mt-1.5 text-small text-t2">{rules.join(' ')}</p> : null;
}

/** The points of the item that has just ended, and the way back to its assignment. */
export function AssignmentItemEnd({ homework }: { homework: Homework }): JSX.Element {
  const id = useLesson((state) => state.assigned?.item);
  const { items, isComplete } = homeworkProgress(homework);
  const item = items.find((one) => one.id === id);
  return (
    <div className={`space-y-2 ${well} p-3`}>
      {item && <p className="font-bold">{pointsText(item.grade)}</p>}
      {!homework.isOnPlatform && (
        <p className="text-prominent">
          {isComplete
            ? t`You have finished every item. Your teacher gets nothing until you hand in.`
            : t`The assignment has more items.`}
        </p>
      )}
      <Button variant="primary" size="large" className="w-full" onClick={() => showHomework(homework.assignment.id)}>
        {t`Back to the assignment`}
      </Button>
    </div>
  );
}
