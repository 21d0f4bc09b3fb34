/** Fits the stories that a chapter's recap and answers tell to what the chapter itself has done. */
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type ServiceChange, type StoryView, viewOfPart } from '../../protocol/story.ts';

/**
 * Returns what a story tells of the actions from `since` on, or null if that is nothing. An earlier chapter's part of a
 * joint story would give a right answer away, because no wrong one mentions it.
 */
export function storySince(story: StoryView, since: Micros): StoryView | null {
  const { parts, ...whole } = story;
  const own = (parts ?? []).filter(({ startedAt }) => startedAt >= since);
  if (!parts || own.length === parts.length) return story.startedAt >= since ? story : null;
  const last = own.at(-1);
  if (!last) return null;
  const { trigger, startedAt, outcome } = last;
  const base = own.length > 1 ? { ...whole, parts: own } : whole;
  if (story.phase.is !== 'recap') return viewOfPart(base, last);
  return outcome ? { ...base, trigger, startedAt, phase: { ...story.phase, outcome } } : null;
}

/** Returns the change if the moment's story has scaled one service, and done nothing else. */
function scalingAt({ story }: Snapshot): ServiceChange | null {
  const outcome = story?.phase.is === 'recap' ? story.phase.outcome : null;
  const [change, other] = outcome?.is === 'service' && !outcome.file ? outcome.services : [];
  return change && !other && change.from !== null ? change : null;
}

/** Several scalings of a service are one change. `recaps` are the ends of the chapter's stories, and `start` is the cluster before it. */
export function withNetScaling(recaps: readonly Snapshot[], start: Snapshot): Snapshot[] {
  return recaps.flatMap((moment, index) => {
    const change = scalingAt(moment);
    const { story } = moment;
    if (!change || story?.phase.is !== 'recap' || story.phase.outcome.is !== 'service') return moment;
    const from = start.services.find(({ name }) => name === change.name)?.desired;
    const last = recaps.findLast((one) => scalingAt(one)?.name === change.name)!;
    // A service that is new, or is back at its count, has no such change.
    if (from === undefined || from === scalingAt(last)!.to) return moment;
    if (recaps.indexOf(last) !== index) return [];
    if (from === change.from) return moment;
    const started = Math.max(0, (change.to ?? 0) - from);
    const outcome = { ...story.phase.outcome, services: [{ ...change, from }], started };
    return { ...moment, story: { ...story, phase: { ...story.phase, outcome } } };
  });
}
