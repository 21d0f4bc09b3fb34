/**
 * The goals of the step that is shown, with the controls for waiting and for starting over. `watched` has one entry per
 * goal in each of its lists: `goals` (met), `broken` (no longer reachable), `seen` (a sentence of feedback) and
 * `checking` (no verdict yet).
 */

import { plural, t } from '@lingui/core/macro';
import { Circle, CircleCheck, CircleDashed, CircleX, FastForward, RotateCcw } from 'lucide-react';
import { type JSX, useId } from 'react';
import { isInvariant } from '../../../course/format/check.ts';
import { buttonsOf, type Goal } from '../../../course/format/lesson.ts';
import { goalsRevealAnswer } from '../../../course/steps/prediction-timing.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { restartStep } from '../../player/play/lesson-controller.ts';
import { skipTime } from '../../player/play/lesson-moves.ts';
import { isStepComplete, type LessonState, stepOf, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { WatchFailureOffer } from './watch-failure-offer.tsx';

/** Returns true while the goals would reveal a prediction's answer. After a mistake they are shown anyway. */
function hidesGoals(state: LessonState): boolean {
  const step = stepOf(state);
  if (!step || !goalsRevealAnswer(step) || isStepComplete(state)) return false;
  const { hint, broken, seen = [] } = state.watched;
  // A note counts as a mistake only in a step with one button. With several, notes also appear between two presses.
  const hasMissed = buttonsOf(step).length === 1 && seen.some(Boolean);
  const hasMadeMistake = hint || broken.includes(true) || hasMissed;
  return visitOf(state).isDone || !hasMadeMistake;
}

/** With more, an open goal can be scrolled out of a low window, so they are counted. */
const GOALS_IN_SIGHT = 4;

type GoalLook = { Icon: typeof Circle; color: string; status: string };

function lookOf(isFailed: boolean, isMet: boolean, isPending: boolean): GoalLook {
  if (isFailed) return { Icon: CircleX, color: 'text-danger', status: t`failed` };
  if (isMet) return { Icon: CircleCheck, color: 'text-good', status: t`done` };
  return { Icon: isPending ? CircleDashed : Circle, color: 'text-t3', status: t`not done yet` };
}

export function Goals({ goals }: { goals: readonly Goal[] }): JSX.Element {
  const areGoalsHidden = useLesson(hidesGoals);
  const isChallenge = useLesson((state) => stepOf(state)?.kind === 'challenge');
  const isPuzzle = useLesson((state) => stepOf(state)?.puzzle === true);
  const watched = useLesson((state) => state.watched);
  const isDone = useLesson((state) => visitOf(state).isDone);
  const { failedRequests, seen = [], checking = [] } = watched;
  const title = useId();
  const metCount = goals.filter(({ check }, index) => isDone || (watched.goals[index] && !isInvariant(check))).length;
  return (
    <>
      <div className="-mr-1 flex min-h-6 items-center phone:hidden">
        <p className="flex-1 text-small font-semibold text-t3">
          <span id={title}>{t`Goals`}</span>
          {goals.length > GOALS_IN_SIGHT && !areGoalsHidden && (
            <span className="ml-2 tabular-nums">{`${metCount}/${goals.length}`}</span>
          )}
        </p>
        <GoalControls />
      </div>
      <ul aria-labelledby={title} className="space-y-1 text-prominent">
        {areGoalsHidden && (
          <li className="flex gap-2">
            <Circle size={18} aria-hidden="true" className="mt-px flex-none text-t3" />
            <span>
              {t`Try it, and watch what happens`}
              <span className="sr-only">: {t`not done yet`}</span>
            </span>
          </li>
        )}
        {[...(areGoalsHidden ? [] : goals).entries()].map(([index, { say, check, feedback }]) => {
          const isFailed = !isDone && watched.broken[index] === true;
          // An invariant, such as "no request fails", holds from the start, so it is not ticked until the step is done.
          const isPending = !isDone && !isFailed && isInvariant(check);
          const isMet = isDone || (!isPending && watched.goals[index] === true);
          const countsFailures = !isDone && 'failedRequests' in check;
          const isChecking = checking[index] === true && !watched.goals[index];
          // Feedback that several goals share is shown only once.
          const isFirstMention = seen.indexOf(seen[index] ?? '') === index;
          const note = isChecking ? t`Checking…` : isFirstMention && seen[index];
          // A puzzle's goals are met in turn, so only the next one has a note. This leaves space for the view.
          const shownNote = !isDone && (!isPuzzle || index === watched.goals.indexOf(false)) && note;
          const { Icon, color, status } = lookOf(isFailed, isMet, isPending);
          return (
            <li key={index} className="flex gap-2">
              <Icon size={18} aria-hidden="true" className={`mt-px flex-none ${color}`} />
              <span className="min-w-0 wrap-anywhere">
                <InlineText text={say} />
                <span className="sr-only">: {status}</span>
                {isMet && feedback && (
                  <span className="block text-small text-t2">
                    <InlineText text={feedback} />
                  </span>
                )}
                {shownNote && <span className="block text-small text-t2">{shownNote}</span>}
                {!shownNote && (isPending || countsFailures) && (
                  <span className="block text-small text-t2">
                    {countsFailures
                      ? plural(failedRequests, {
                          one: '# failed request so far in this step',
                          other: '# failed requests so far in this step',
                        })
                      : t`True so far in this step`}
                  </span>
                )}
                {isFailed && (
                  <span className="block text-small text-danger">
                    {t`This goal can no longer be met. Restart the step.`}
                  </span>
                )}
              </span>
            </li>
          );
        })}
      </ul>
      {isDone && isChallenge && <WatchFailureOffer goals={goals} />}
    </>
  );
}

/** The buttons that skip time and restart the step. On a phone they are in the footer, without labels. */
export function GoalControls({ isCompact = false }: { isCompact?: boolean }): JSX.Element | null {
  const isComplete = useLesson(isStepComplete);
  const isCurrent = useLesson((state) => state.stepIndex === state.reached && state.busy !== 'beginning');
  // Skipping would not move the Raft timers, which have their own buttons.
  const isRaftManual = useCluster((state) => Boolean(state.snapshot?.raftHold));
  if (!isCurrent) return null;
  const skipLabel = t`Skip 10 s`;
  return (
    <>
      {!isComplete && !isRaftManual && (
        <Button
          variant="quiet"
          size="small"
          icon={FastForward}
          aria-label={skipLabel}
          tooltip={t`Advance the simulation by 10 seconds`}
          onClick={() => void skipTime(10)}
        >
          {isCompact ? undefined : skipLabel}
        </Button>
      )}
      <IconButton
        data-destructive
        size="small"
        icon={RotateCcw}
        {...singlePress}
        aria-label={t`Restart the step`}
        onClick={() => void restartStep()}
      />
    </>
  );
}
