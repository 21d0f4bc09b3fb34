/**
 * Finds which stories (`story.ts`) of a history overlap, and so are shown as one joint story. That is known only once
 * the second action begins, so the earlier beats (`beat.ts`) are assigned from the later ones.
 */
import type { Beat, BeatStory } from './beat.ts';
import type { EventId } from './events.ts';

/** One part of a joint story. A story's trigger is the event that began it, and serves as its id. */
export interface Joint {
  /** The trigger of the joint story's earliest part. */
  first: EventId;
  /** The nodes, services or tasks of this part. */
  names: readonly string[];
}

export type Joints = ReadonlyMap<EventId, Joint>;

const known = new WeakMap<readonly Beat[], Joints>();

/** Returns the parts of all joint stories, by their triggers. */
export function jointsOf(beats: readonly Beat[]): Joints {
  const joints = known.get(beats) ?? findJoints(beats);
  known.set(beats, joints);
  return joints;
}

function findJoints(beats: readonly Beat[]): Joints {
  const joints = new Map<EventId, Joint>();
  for (const { story } of beats) {
    const parts = story?.joint?.parts ?? [];
    const first = Math.min(...parts.map(({ trigger }) => storyIdOf(trigger, joints)));
    for (const { trigger, names } of parts) joints.set(trigger, { first, names });
  }
  return joints;
}

/** Returns the same id for all parts of a joint story. */
export const storyIdOf = (trigger: EventId, joints: Joints): EventId => joints.get(trigger)?.first ?? trigger;

/** Returns what a step is about. A step of a story that is not joint needs no names. */
export const namesOf = ({ trigger, joint }: BeatStory, joints: Joints): readonly string[] =>
  joint?.names ?? joints.get(trigger)?.names ?? [];
