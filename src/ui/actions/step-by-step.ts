/** Moves through a story one caption at a time, forwards and backwards. */
import type { Micros } from '../../protocol/events.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useStories } from '../state/stories.ts';
import { send } from '../state/worker-client.ts';
import { lookAt, setPlaying } from './time-control.ts';

export function setStepByStep(stepByStep: boolean): void {
  useStories.setState({ stepByStep });
  send({ type: 'time', stepByStep });
}

/** The times at which one story has paused. */
let pauses: { story: string; times: Micros[] } = { story: '', times: [] };

function pausesOfStory(): Micros[] {
  const { sessionNumber, branch, snapshot } = useCluster.getState();
  const story = `${sessionNumber} ${branch} ${snapshot?.story?.trigger}`;
  if (pauses.story !== story) pauses = { story, times: [] };
  return pauses.times;
}

/** Plays on. In step-by-step mode, the worker pauses again at the next caption. */
export function playNextCaption(): void {
  const state = useCluster.getState();
  if (state.time.playing) return;
  if (state.snapshot?.story) pausesOfStory().push(state.snapshot.now);
  setPlaying(true);
}

/** Rewinds to the story's previous pause. Returns false if there is none at or after `earliest`. */
export function showPreviousCaption(earliest: Micros = 0): boolean {
  const { snapshot } = useCluster.getState();
  if (!snapshot?.story) return false;
  const earlier = pausesOfStory().filter((at) => at >= earliest && at < snapshot.now);
  if (earlier.length > 0) void lookAt({ at: Math.max(...earlier) });
  return earlier.length > 0;
}

/** Rewinds by one caption, or from the first one to just before the story. */
export function stepStoryBack(): void {
  const story = useCluster.getState().snapshot?.story;
  if (story && !showPreviousCaption()) void lookAt({ before: story.trigger });
}
