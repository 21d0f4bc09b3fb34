// A lesson's page without its components: what the lesson column shows, and what its buttons call.

import { parseMove, resolveHostPlaceholders } from '../../course/format/move.ts';
import { setPlaying } from '../../ui/actions/time-control.ts';
import { startPage } from '../../ui/app/start-page.ts';
import { performMove } from '../../ui/player/play/lesson-moves.ts';
import { submitAnswer } from '../../ui/player/play/lesson-record.ts';
import { useObstacle } from '../../ui/player/play/obstacle-store.ts';
import { releaseTime } from '../../ui/player/play/step-presentation.ts';
import { afterLeavingStory } from '../../ui/player/play/step-request.ts';
import {
  awaitsAnswer,
  canContinue,
  isAnswerRevealed,
  stepOf,
  useLesson,
  visitOf,
} from '../../ui/player/store/lesson-store.ts';
import { useCluster } from '../../ui/state/cluster-store.ts';
import { markViewMounted } from '../../ui/state/first-paint.ts';
import { allowFewerSnapshots } from '../../ui/state/snapshot-pace.ts';
import { useStories } from '../../ui/state/stories.ts';

export { nextStep } from '../../ui/player/play/lesson-controller.ts';

startPage();
markViewMounted();
allowFewerSnapshots(true);

export function shown() {
  const state = useLesson.getState();
  const { snapshot, crash, time } = useCluster.getState();
  if (crash) throw new Error(crash.message);
  const { obstacle, differs } = useObstacle.getState();
  const { hint, seen = [] } = state.watched;
  const isOpen = !visitOf(state).isDone && !awaitsAnswer(state);
  return {
    lesson: state.lesson,
    step: stepOf(state),
    isBusy: state.busy !== null,
    canContinue: canContinue(state),
    isJudged: isAnswerRevealed(state),
    isPlaying: time.playing,
    done: state.progress.done,
    now: snapshot?.now,
    story: snapshot?.story,
    hint: isOpen ? hint : null,
    notes: isOpen ? seen.filter(Boolean) : [],
    warning: obstacle?.symptoms.join(' ') ?? (differs ? 'The cluster differs.' : null),
  };
}

/** Calls the listener whenever the lesson column could change. */
export function onChange(listener) {
  for (const store of [useLesson, useObstacle]) store.subscribe(listener);
}

export function answer() {
  if (awaitsAnswer(useLesson.getState())) submitAnswer([0]);
}

/** Takes a move or its text, and resolves when it has ended. */
export function press(move) {
  return afterLeavingStory(() => {
    releaseTime();
    return performMove(
      resolveHostPlaceholders(typeof move === 'string' ? parseMove(move) : move, visitOf(useLesson.getState()).start),
    );
  });
}

export function continueStory() {
  const { time, snapshot } = useCluster.getState();
  const { stepByStep, stepByDecision } = useStories.getState();
  if ((stepByStep || stepByDecision) && !time.playing && !snapshot.raftHold) setPlaying(true);
}
