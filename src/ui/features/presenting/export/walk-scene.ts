/** Clicks through the current scene (scripted demo), so that an export captures what the class would see. */

import { t } from '@lingui/core/macro';
import type { TalkPosition } from '../../../../course/talks/talk.ts';
import type { Micros } from '../../../../protocol/events.ts';
import { lengthMs } from '../../../../protocol/request-story.ts';
import { dispatchClick } from '../../../actions/clicker.ts';
import { seekStory } from '../../../actions/follow-request.ts';
import { setStepByStep } from '../../../actions/step-by-step.ts';
import type { ExportJob } from '../../../components/export-job.tsx';
import { setTimeDriver } from '../../../player/play/scripted-time.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { useStories } from '../../../state/stories.ts';
import { untilPainted } from '../../../views/shared/painted.ts';
import { beginTalk, isBusy, passExperiment, usePresenter } from '../presenter-state.ts';
import { showStoryStep } from '../scene-story.ts';

interface SceneVisitor {
  /** Is called at each position where the scene waits for a click, once the page has been painted. */
  holdStill(position: TalkPosition): Promise<void>;
  /** Lets the time of a step's wait, or of a followed request's story, pass. Without it, the steps are skipped. */
  play?(until: Micros, onFrame: () => void): Promise<void>;
}

/** The wait before each capture, because the code of a step's drawings may still be loading. */
const SETTLE_MS = 600;

const get = usePresenter.getState;

/** Visits each position of the scene, and returns to the one that was shown, also after an error. */
export async function walkScene({ signal, onProgress }: ExportJob, { holdStill, play }: SceneVisitor): Promise<void> {
  const { talk, positions, at: originalIndex } = get();
  const { view, setView, time } = useCluster.getState();
  const { stepByStep } = useStories.getState();
  const { stop } = positions[originalIndex]!;
  const scenePositions = positions.filter((position) => position.stop === stop);
  const firstIndex = positions.indexOf(scenePositions[0]!);
  let expectedIndex = originalIndex;
  // False once the speaker has moved on or changed the cluster. The notes window can still jump during an export.
  const isUndisturbed = (): boolean =>
    get().talk === talk && get().at === expectedIndex && get().status !== 'improvising';
  // Advances to the position `at` by simulating a click. If `isPlayed` is false, a second click skips the animation.
  const moveTo = async (at: number, isPlayed = false): Promise<void> => {
    passExperiment();
    if (at === firstIndex) beginTalk(talk!, stop);
    else dispatchClick('next');
    expectedIndex = at;
    if (!isPlayed && get().status === 'playing') dispatchClick('next');
    while (isBusy(get())) await nextFrame();
    const story = useCluster.getState().snapshot?.followed;
    if (!story) return;
    if (isPlayed) {
      await seekStory(0);
      await play?.(lengthMs(story), throwIfStopped);
    }
    await showStoryStep(story.steps.length - 1);
  };
  const throwIfStopped = (): void => {
    signal.throwIfAborted();
    const failure = isUndisturbed() ? get().failure : t`The presenter has left the scene.`;
    if (failure) throw new Error(failure);
  };
  setStepByStep(false);
  // The player records an error here as the scene's failure, which `throwIfStopped` then throws.
  setTimeDriver(play && ((until) => play(until, throwIfStopped)));
  try {
    for (const [index, position] of scenePositions.entries()) {
      await moveTo(firstIndex + index, play !== undefined);
      throwIfStopped();
      await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
      await untilPainted();
      await holdStill(position);
      throwIfStopped();
      onProgress({ share: (index + 1) / scenePositions.length });
    }
  } finally {
    setTimeDriver(undefined);
    // A scene only moves forwards, so it is clicked through again up to the original position.
    for (let at = firstIndex; at <= originalIndex && isUndisturbed(); at++) await moveTo(at);
    if (isUndisturbed() && time.storyMs !== undefined) await seekStory(time.storyMs);
    if (isUndisturbed()) setView(view);
    setStepByStep(stepByStep);
  }
}
