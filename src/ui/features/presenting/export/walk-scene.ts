/** Takes the presenter through the current scene as a clicker does, so that an export shows what the class would see. */
import { t } from '@lingui/core/macro';
import type { Position } from '../../../../course/talks/talk.ts';
import { click } from '../../../actions/clicker.ts';
import { setStepByStep } from '../../../actions/step-by-step.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { useStories } from '../../../state/stories.ts';
import { painted } from '../../../views/canvas/painted.ts';
import { beginTalk, isBusy, usePresenter } from '../presenter-state.ts';

export interface Job {
  signal: AbortSignal;
  /** `share` runs from 0 to 1. */
  onProgress(share: number): void;
}

interface Visitor {
  onRest(position: Position): Promise<void>;
  /** Called again and again while a step plays. Without it, the steps are skipped. */
  onPlaying?(): Promise<void>;
}

const MAX_STEP_MS = 60_000;

const get = usePresenter.getState;

/** Visits each position of the scene, and returns to the one that was shown, also after an error. */
export async function walkScene({ signal, onProgress }: Job, { onRest, onPlaying }: Visitor): Promise<void> {
  const { talk, positions, at: home } = get();
  const { view, setView } = useCluster.getState();
  const { stepByStep } = useStories.getState();
  const { stop } = positions[home]!;
  const visited = positions.filter((position) => position.stop === stop);
  const first = positions.indexOf(visited[0]!);
  let expected = home;
  // The window with the speaker notes can still jump elsewhere.
  const isOnCourse = (): boolean => get().talk === talk && get().at === expected && get().status !== 'improvising';
  const moveTo = async (at: number, watch?: Visitor['onPlaying']): Promise<void> => {
    if (at === first) beginTalk(talk!, stop);
    else click('next');
    expected = at;
    const end = performance.now() + MAX_STEP_MS;
    while (watch && get().status === 'playing' && !signal.aborted && performance.now() < end) await watch();
    if (get().status === 'playing') click('next');
    while (isBusy(get())) await nextFrame();
  };
  const check = (): void => {
    signal.throwIfAborted();
    const failure = isOnCourse() ? get().failure : t`The presenter has left the scene.`;
    if (failure) throw new Error(failure);
  };
  setStepByStep(false);
  try {
    for (const [index, position] of visited.entries()) {
      await moveTo(first + index, onPlaying);
      check();
      await painted();
      await onRest(position);
      check();
      onProgress((index + 1) / visited.length);
    }
  } finally {
    for (let at = first; at <= home && isOnCourse(); at++) await moveTo(at);
    if (isOnCourse()) setView(view);
    setStepByStep(stepByStep);
  }
}
