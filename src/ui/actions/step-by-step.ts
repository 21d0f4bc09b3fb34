/** Steps through a story (the captioned events that an action causes) by its beats: the points where it can pause. */
import type { EventId, Micros } from '../../protocol/events.ts';
import { jointsOf, storyIdOf } from '../../protocol/joint-beats.ts';
import { firstTriggerOf } from '../../protocol/story.ts';
import { beatsShown, useCluster } from '../state/cluster-store.ts';
import { useGuide } from '../state/guide.ts';
import { afterSetup } from '../state/setup-hold.ts';
import { noteStepByDecision, noteStepByStep, useStories } from '../state/stories.ts';
import { call, send } from '../state/worker-client.ts';
import { seekTo, setPlaying } from './time-control.ts';

/** Sets step-by-step mode for a lesson, a presentation or an export. Paused playback stays paused. */
export function setStepByStep(stepByStep: boolean): void {
  noteStepByStep(stepByStep);
  send({ type: 'time', stepByStep });
}

/** Sets pausing at decisions only. Switching it off at such a pause resumes playback, as its button disappears. */
export function setStepByDecision(stepByDecision: boolean): void {
  noteStepByDecision(stepByDecision);
  send({ type: 'time', stepByDecision, endsStepPause: !stepByDecision && !useStories.getState().stepByStep });
}

/** Toggles step-by-step mode. Switching it off at one of its pauses resumes playback, because Next disappears. */
export function toggleStepByStep(): void {
  const wasOn = useStories.getState().stepByStep;
  setStepByStep(!wasOn);
  if (wasOn) send({ type: 'time', endsStepPause: true });
}

/** Pauses at the neighbouring caption, labelled message or decision. Like Undo, it stays within a lesson's step. */
export async function stepBeat(direction: 'previous' | 'next'): Promise<void> {
  const bound = Math.min(useGuide.getState().stepBeganAt ?? 0, useCluster.getState().snapshot?.now ?? 0);
  await afterSetup(() => call({ call: 'step-beat', direction, ...(direction === 'previous' && { bound }) }));
}

/** Resumes playback. In step-by-step mode, the worker pauses again at the next caption. */
export function playNextCaption(): void {
  if (!useCluster.getState().time.playing) setPlaying(true);
}

/** Rewinds to the story's previous caption, or to `earliest` within that. Returns false if there is none. */
export function showPreviousCaption(earliest: Micros = 0): boolean {
  const state = useCluster.getState();
  const { story, now = 0 } = state.snapshot ?? {};
  if (!story) return false;
  const beats = beatsShown(state);
  const idOf = (trigger: EventId): EventId => storyIdOf(trigger, jointsOf(beats));
  // The times at which this story's captions so far began. The last is the current one, unless the story is over.
  const captionStarts = beats
    // Playback does not pause at a caption without a duration.
    .filter(
      (beat) => beat.at <= now && beat.story && idOf(beat.story.trigger) === idOf(story.trigger) && beat.story.span > 0,
    )
    .filter((beat, index, all) => beat.story?.caption !== all[index - 1]?.story?.caption)
    .map(({ at }) => at);
  const current = story.phase.is === 'recap' ? now : (captionStarts.pop() ?? now);
  const previous = captionStarts.pop();
  if (previous === undefined || current <= earliest) return false;
  void seekTo({ at: Math.max(previous, earliest) });
  return true;
}

/** Rewinds by one caption, or from the first one to just before the story. */
export function stepStoryBack(): void {
  const story = useCluster.getState().snapshot?.story;
  if (story && !showPreviousCaption()) void seekTo({ before: firstTriggerOf(story) });
}
