// The page without its components: it starts as `main.tsx` does, and offers what their buttons call.

import { solutionOf } from '../../course/format/lesson.ts';
import { resolveHostPlaceholders } from '../../course/format/move.ts';
import { talkOfScene } from '../../course/talks/talk.ts';
import { actionName } from '../../ui/actions/action-name.ts';
import { dispatchClick } from '../../ui/actions/clicker.ts';
import { startOver, undoOrRedo, undoTarget } from '../../ui/actions/undo.ts';
import { startPage } from '../../ui/app/start-page.ts';
import { builtInTalks, sceneWithId } from '../../ui/features/presenting/catalogue.ts';
import { beginTalk, isBusy, usePresenter } from '../../ui/features/presenting/presenter-state.ts';
import { parseAssignment } from '../../ui/player/homework/assignment-transfer.ts';
import { homeworkProgress } from '../../ui/player/homework/homework-items.ts';
import { nameStudent, useHomework } from '../../ui/player/homework/homework-store.ts';
import { openAssignment } from '../../ui/player/homework/open-assignment.ts';
import { openHomeworkItem } from '../../ui/player/play/homework-item.ts';
import { enterStep, goToStep, nextStep, restartStep } from '../../ui/player/play/lesson-controller.ts';
import { performMove } from '../../ui/player/play/lesson-moves.ts';
import { showNextHint, submitAnswer } from '../../ui/player/play/lesson-record.ts';
import { continueLesson } from '../../ui/player/play/open-lesson.ts';
import { awaitsAnswer, canContinue, isGraded, stepOf, useLesson, visitOf } from '../../ui/player/store/lesson-store.ts';
import { useActivity, waitForActivity } from '../../ui/state/activity/activity.ts';
import { leaveActivity } from '../../ui/state/activity/switching.ts';
import { useCluster } from '../../ui/state/cluster-store.ts';
import { compareBranch, useComparison } from '../../ui/state/comparison.ts';
import { firstPaint, markViewMounted } from '../../ui/state/first-paint.ts';
import { useGuide } from '../../ui/state/guide.ts';
import { useSettings } from '../../ui/state/settings.ts';
import { call } from '../../ui/state/worker-client.ts';

startPage();
markViewMounted();

export const { swarmscope } = window;

const LESSONS = ['ten-minutes', 'leader-dies', 'create-and-scale', 'puzzle-elect', 'test-why', 'incident-6-easy'];

export async function receiveHomework(text) {
  openAssignment(parseAssignment(text), 'walk.md');
  const [{ assignment, id }] = useHomework.getState().homework;
  nameStudent(assignment.id, id, 'Student');
}

export async function isSettled() {
  await firstPaint;
  const { now, eventCount } = await call({ call: 'moment' });
  const { snapshot, crash } = useCluster.getState();
  if (crash) throw new Error(crash.message);
  const isIdle = useLesson.getState().busy === null && !isBusy(usePresenter.getState());
  return (
    isIdle && useActivity.getState().phase === 'ready' && snapshot.now === now && snapshot.eventCount === eventCount
  );
}

export const isBuilding = () => useActivity.getState().phase !== 'ready';
export const isActing = () => useLesson.getState().busy === 'running';

export function describe() {
  const state = useLesson.getState();
  const { lesson, stepIndex, reached, skipped, work } = state;
  const { activity } = useActivity.getState();
  const { talk, at, status } = usePresenter.getState();
  const { active, both } = useComparison.getState();
  const nameOf = (action) => (action ? actionName(action) : '');
  return {
    kind: activity.kind,
    position: [lesson && [lesson.id, stepIndex, reached, skipped], talk && [talk.id, at, status], active && both],
    answers: Object.entries(work)
      .map(([step, { answer }]) => [step, answer ?? null])
      .filter(([, answer]) => answer),
    canContinue: stepOf(state) ? canContinue(state) : null,
    isSlide: useGuide.getState().stage === 'slide',
    hasTerminal: !useSettings.getState().presentationMode,
    undo: talk ? [] : ['undo', 'redo'].map((direction) => nameOf(undoTarget(direction))),
    branches: swarmscope.branches().length,
  };
}

/** Plays the step's solution as its buttons would, to the end of each command. */
async function pressButtons(state) {
  for (const move of solutionOf(stepOf(state))) {
    let hasEnded = false;
    void performMove(resolveHostPlaceholders(move, visitOf(state).start ?? useCluster.getState().snapshot)).finally(
      () => {
        hasEnded = true;
      },
    );
    for (let second = 0; second < 60 && !hasEnded; second += 3) await swarmscope.time.advance(3);
  }
}

/** A lesson's opening ends only after its own commands, which need time to pass. */
const begun = (opening) => Promise.race([opening, waitForActivity(({ phase }) => phase !== 'ready')]);

/** Each returns false if the page would not offer it now. */
export function press(control, pick) {
  const state = useLesson.getState();
  const { lesson, stepIndex, reached } = state;
  const step = stepOf(state);
  const { branches, branch } = useCluster.getState();
  const others = branches.filter(({ id }) => id !== branch);
  const [homework] = useHomework.getState().homework;
  const isOpen = step !== null && !awaitsAnswer(state);
  const presses = {
    undo: () => undoTarget('undo') !== null && undoOrRedo('undo'),
    redo: () => undoTarget('redo') !== null && undoOrRedo('redo'),
    'start a lesson': () => begun(continueLesson(pick(LESSONS.filter((id) => id !== lesson?.id)))),
    'start homework': () => begun(openHomeworkItem(homework, pick(homeworkProgress(homework).items))),
    'start a talk': () => beginTalk(pick([builtInTalks()[0], talkOfScene(sceneWithId('leader-dies'))])),
    'start a comparison': () => others.length > 0 && compareBranch(pick(others).id),
    'start over': startOver,
    leave: leaveActivity,
    'next step': () => step !== null && canContinue(state) && nextStep(),
    'previous step': () => stepIndex > 0 && enterStep(stepIndex - 1),
    'any step': () => !isGraded(state) && goToStep(pick([...lesson.steps.keys()])),
    answer: () => awaitsAnswer(state) && submitAnswer([pick([...step.predict.answers.keys()])]),
    "the step's button": () => isOpen && pressButtons(state),
    hint: () => isOpen && visitOf(state).hintsShown < (step.clues?.length ?? 0) && showNextHint(),
    'restart the step': () => isOpen && step.goals !== undefined && stepIndex === reached && void restartStep(),
    'next position': () =>
      dispatchClick('next') && usePresenter.getState().status === 'playing' && void dispatchClick('next'),
    'previous position': () => dispatchClick('back'),
  };
  const result = presses[control]();
  return control === 'next position' || result;
}
