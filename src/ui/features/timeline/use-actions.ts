/** The history of the branch that is shown, as the time bar and the History panel list it. */
import { t } from '@lingui/core/macro';
import { useMemo } from 'react';
import type { Beat, ChapterStep } from '../../../protocol/beat.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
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
  /** The time between two events, or null. `durationText` words it. */
  duration: Micros | null;
  /** The brief name of an earlier entry whose story it belongs to. */
  continues: string | null;
}

/** Each entry lasts until the next one, so every event belongs to exactly one. */
export interface ActionEntry {
  key: string;
  /** The first entry is the `setup`. An `unprompted` one happened without an action. */
  kind: 'setup' | 'action' | 'unprompted';
  /** As Undo names it. The track has the brief name. */
  name: string;
  briefName: string;
  from: Micros;
  /** Null for the last entry. */
  until: Micros | null;
  /** Its events have higher ids, up to and including the next entry's `after`. */
  after: EventId;
  /** Shows the cluster just before it. */
  before: LookTarget;
  chapters: ActionChapter[];
}

/** A story that begins with such a step, this long after the last action, has begun by itself. */
const UNPROMPTED: readonly ChapterStep[] = ['task-fails', 'leader-fails', 'leader-steps-down', 'election', 'down'];
const PROMPTED_WITHIN: Micros = 10_000_000;

function entryOf(kind: ActionEntry['kind'], from: Micros, after: EventId, name: string, briefName = name): ActionEntry {
  const before = { at: Math.max(0, from - 1) };
  return { key: '', kind, name, briefName, from, until: null, after, before, chapters: [] };
}

export function entriesOf(actions: readonly PastAction[], beats: readonly Beat[]): ActionEntry[] {
  const entries = [entryOf('setup', 0, 0, t`Setup`)];
  for (const { action, at, after } of actions) {
    const entry = entryOf('action', at, after, actionName(action), actionName(action, true));
    // While time is paused, several actions share a time.
    entries.push(at === entries.at(-1)!.from ? { ...entry, before: { at, upTo: after } } : entry);
  }
  let [own, newest] = [0, 0];
  let chapter: ActionChapter | undefined;
  for (const [index, { at, story, lasted }] of beats.entries()) {
    if (chapter && lasted) chapter.duration = lasted;
    const previous = beats[index - 1]?.story;
    if (!story) continue;
    const [label] = stepLabels(story.namedAs ?? story.step, story.nodes);
    if (chapter && story.trigger === previous?.trigger && story.step === previous.step) {
      chapter.label = label;
      continue;
    }
    while (entries[own + 1] && entries[own + 1]!.from <= at) own++;
    const { from, after, name } = entries[own]!;
    const isNew = story.trigger > Math.max(newest, after) && label !== name;
    if (isNew && at - from > PROMPTED_WITHIN && UNPROMPTED.includes(story.step))
      entries.splice(++own, 0, entryOf('unprompted', at, story.trigger - 1, label));
    newest = Math.max(newest, story.trigger);
    const origin = entries.findLastIndex((entry) => entry.after < story.trigger);
    const continues = origin < own ? (entries[origin]?.briefName ?? null) : null;
    entries[own]!.chapters.push((chapter = { step: story.step, label, from: at, duration: null, continues }));
  }
  return entries.map((one, row) => ({ ...one, key: `${row} ${one.from}`, until: entries[row + 1]?.from ?? null }));
}

/** Oldest first. While an incident hides its cause, there are no chapters, and only the actions that Undo would name. */
export function useActions(): readonly ActionEntry[] {
  const actions = useCluster(({ pastActions }) => pastActions);
  const beats = useCluster(beatsShown);
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const floor = useGuide(({ undoFloor, setupEnd }) => (isWithheld ? undoFloor || Number.POSITIVE_INFINITY : setupEnd));
  const shown = useMemo(() => actions.filter(({ after }) => after >= floor), [actions, floor]);
  return useMemo(() => entriesOf(shown, beats), [shown, beats]);
}
