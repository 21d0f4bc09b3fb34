/**
 * Lists the user's actions on the current branch for the time bar and the History panel, each with the steps that
 * followed it. For example, powering off the leader gives one entry, whose steps include the election.
 * The steps come from beats: a beat is the span of one caption, and names the story (narrated change) and the step that
 * it belongs to. Stories that overlap in time form one `joint` story.
 */
import { t } from '@lingui/core/macro';
import { useMemo } from 'react';
import type { Beat, ChapterStep } from '../../../protocol/beat.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { jointsOf, namesOf, storyIdOf } from '../../../protocol/joint-beats.ts';
import type { PastAction } from '../../../protocol/undo.ts';
import type { LookTarget } from '../../../protocol/worker-messages.ts';
import { actionName } from '../../actions/action-name.ts';
import { beatsShown, useCluster } from '../../state/cluster-store.ts';
import { useGuide } from '../../state/guide.ts';
import { stepLabels } from './chapter-text.ts';

export interface ActionChapter {
  step: ChapterStep;
  label: string;
  from: Micros;
  /** The step's duration, or null if no two events mark its start and end. */
  duration: Micros | null;
  /** The brief name of an earlier entry whose story it belongs to. */
  continues: string | null;
}

/** Each entry lasts until the next one, so every event belongs to exactly one. */
export interface ActionEntry {
  key: string;
  /** The first entry is the `setup`. An `unprompted` one happened without an action. */
  kind: 'setup' | 'action' | 'unprompted';
  /** The name that Undo shows. The track shows `briefName`. */
  name: string;
  briefName: string;
  from: Micros;
  /** Null for the last entry. */
  until: Micros | null;
  /** Its events have higher ids, up to and including the next entry's `after`. */
  after: EventId;
  /** The seek target that shows the cluster just before the action. */
  before: LookTarget;
  chapters: ActionChapter[];
  /** Entries whose stories overlap share this id. */
  joint: EventId | null;
}

/** A story that begins with such a step, this long after the last action, has begun by itself. */
const SPONTANEOUS_STEPS: readonly ChapterStep[] = [
  'task-fails',
  'leader-fails',
  'leader-steps-down',
  'election',
  'down',
];
const PROMPTED_WITHIN: Micros = 10_000_000;

function newEntry(
  kind: ActionEntry['kind'],
  from: Micros,
  after: EventId,
  name: string,
  briefName = name,
): ActionEntry {
  const before = { at: Math.max(0, from - 1) };
  return { key: '', kind, name, briefName, from, until: null, after, before, chapters: [], joint: null };
}

/**
 * Makes one entry per action, and then walks through the beats to give each entry its steps (`chapters`). A failure
 * that no action explains, such as a task that crashes a minute later, gets an `unprompted` entry of its own.
 */
export function buildActionEntries(actions: readonly PastAction[], beats: readonly Beat[]): ActionEntry[] {
  const entries = [newEntry('setup', 0, 0, t`Setup`)];
  for (const { action, at, after } of actions) {
    const entry = newEntry('action', at, after, actionName(action), actionName(action, true));
    // While time is paused, several actions share a time.
    entries.push(at === entries.at(-1)!.from ? { ...entry, before: { at, upTo: after } } : entry);
  }
  // Each step is listed under the last entry that began before it.
  let entryIndex = 0;
  let newestTrigger = 0;
  let chapter: ActionChapter | undefined;
  let names: string[] = [];
  const joints = jointsOf(beats);
  for (const [index, { at, story, lasted }] of beats.entries()) {
    // `lasted` is the duration of the step that this beat ends. `story.trigger` is the event that began its story.
    if (chapter && lasted) chapter.duration = lasted;
    const previous = beats[index - 1]?.story;
    if (!story) continue;
    const joint = joints.get(story.trigger)?.first ?? null;
    // A second action's step is listed under that action, even if the first action is at the same step.
    const isBeforeNextEntry = (entries[entryIndex + 1]?.from ?? at + 1) > at;
    // The parts of a joint story count as one story until the next entry begins.
    const isSameStory =
      story.trigger === previous?.trigger ||
      (previous && storyIdOf(previous.trigger, joints) === joint && isBeforeNextEntry);
    const isSameStep = isSameStory && story.step === previous?.step;
    names = [...new Set([...(isSameStep ? names : []), ...namesOf(story, joints)])];
    const [label] = stepLabels(story.namedAs ?? story.step, story.nodes, names);
    if (chapter && isSameStep) {
      chapter.label = label;
      continue;
    }
    // A new step begins. Finds the entry that lists it, or inserts an `unprompted` one.
    while (entries[entryIndex + 1] && entries[entryIndex + 1]!.from <= at) entryIndex++;
    const { from, after, name } = entries[entryIndex]!;
    const isNewStory = story.trigger > Math.max(newestTrigger, after) && label !== name;
    if (isNewStory && at - from > PROMPTED_WITHIN && SPONTANEOUS_STEPS.includes(story.step))
      entries.splice(++entryIndex, 0, newEntry('unprompted', at, story.trigger - 1, label));
    newestTrigger = Math.max(newestTrigger, story.trigger);
    // The story began under this entry, which may be earlier than the one that lists the step.
    const originIndex = entries.findLastIndex((entry) => entry.after < story.trigger);
    if (joint !== null) for (const entry of [entries[originIndex], entries[entryIndex]]) if (entry) entry.joint = joint;
    const continues = originIndex < entryIndex && joint === null ? (entries[originIndex]?.briefName ?? null) : null;
    chapter = { step: story.step, label, from: at, duration: null, continues };
    entries[entryIndex]!.chapters.push(chapter);
  }
  return entries.map((entry, row) => ({
    ...entry,
    key: `${row} ${entry.from}`,
    until: entries[row + 1]?.from ?? null,
  }));
}

/** Returns the actions, oldest first. A troubleshooting exercise hides all steps, and the actions Undo cannot reach. */
export function useActionEntries(): readonly ActionEntry[] {
  const actions = useCluster(({ pastActions }) => pastActions);
  const beats = useCluster(beatsShown);
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  // The actions with which a lesson has prepared its cluster count as the setup.
  const firstEventId = useGuide(({ undoFloor, setupEnd }) =>
    isWithheld ? undoFloor || Number.POSITIVE_INFINITY : setupEnd,
  );
  const shown = useMemo(() => actions.filter(({ after }) => after >= firstEventId), [actions, firstEventId]);
  return useMemo(() => buildActionEntries(shown, beats), [shown, beats]);
}
