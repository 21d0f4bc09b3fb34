/**
 * Records where in the cluster's history a lesson's step began and when its goals were met. A moment counts only while
 * it is on the branch that is shown, so the goals survive a reload and follow Undo and Redo.
 */
import * as v from 'valibot';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isUndone, useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';

const momentSchema = v.object({
  now: v.number(),
  eventCount: v.number(),
  lastEventAt: v.optional(v.number()),
  branch: v.optional(v.number()),
  serial: v.optional(v.number()),
});

/**
 * A moment of one branch. Event ids repeat between branches, so the time of its last event tells them apart. `serial`
 * is that of the user's latest action. Earlier releases saved neither it nor the branch.
 */
export type Moment = v.InferOutput<typeof momentSchema>;

const momentsSchema = v.array(momentSchema);

const historySchema = v.object({
  start: momentSchema,
  /** The last event of the step's own actions. */
  openedAfter: v.optional(v.number()),
  /** For each check of `StepWatch.sighted`: when it first held, on each branch. */
  sightings: v.array(momentsSchema),
  /** When all goals were met, on each branch. */
  done: momentsSchema,
});

export type StepHistory = v.InferOutput<typeof historySchema>;

export function momentOf({ now, eventCount }: Pick<Snapshot, 'now' | 'eventCount'>): Moment {
  const { branch, events, actions } = useCluster.getState();
  return { now, eventCount, branch, serial: actions.serial, lastEventAt: eventWithId(events.list, eventCount)?.at };
}

export const historyFrom = (start: Snapshot): StepHistory => ({ start: momentOf(start), sightings: [], done: [] });

/** Returns false if Undo has taken back what led to this moment. */
export const isNotUndone = ({ serial }: Moment): boolean =>
  serial === undefined || !isUndone(useCluster.getState(), serial);

/** Returns true if `moment` is `later` or leads up to it. `later` must be on the branch that is shown. */
export function precedes(moment: Moment, later: Moment): boolean {
  if (later.eventCount < moment.eventCount || later.now < moment.now || !isNotUndone(moment)) return false;
  return moment.branch === later.branch || momentOf(moment).lastEventAt === moment.lastEventAt;
}

/** Parses a saved history. Returns null if it is damaged. */
export function readHistory(saved: unknown): StepHistory | null {
  const { success, output } = v.safeParse(historySchema, saved);
  return success ? output : null;
}
