/** The moments of a step that its goals depend on and that no event records. They outlast Undo and a reload. */
import * as v from 'valibot';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';

const momentSchema = v.object({ now: v.number(), eventCount: v.number(), lastEventAt: v.optional(v.number()) });

/**
 * A moment of one branch. Event ids repeat between branches, so the time of its last event tells them apart. A moment
 * from before a reload has no branch.
 */
export type Moment = v.InferOutput<typeof momentSchema> & { branch?: number };

const historySchema = v.object({
  start: momentSchema,
  raftHold: v.object({ moves: v.number(), lastMove: v.number(), movedAt: v.number() }),
  /** When each `ever` check first held. */
  sightings: v.array(v.nullable(momentSchema)),
});

/** Only a step that begins while messages are held has one. */
export type StepHistory = v.InferOutput<typeof historySchema>;

export function momentOf({ now, eventCount }: Pick<Snapshot, 'now' | 'eventCount'>): Moment {
  const { branch, events } = useCluster.getState();
  return { now, eventCount, branch, lastEventAt: eventWithId(events.list, eventCount)?.at };
}

/** `later` is on the branch that is shown. */
export function precedes(moment: Moment, later: Moment): boolean {
  if (later.eventCount < moment.eventCount || later.now < moment.now) return false;
  return moment.branch === later.branch || momentOf(moment).lastEventAt === moment.lastEventAt;
}

/** Returns null if none was saved, or if it does not lead to this cluster, as after a change of the engine. */
export function readHistory(saved: unknown, snapshot: Snapshot): StepHistory | null {
  const { success, output } = v.safeParse(historySchema, saved);
  return success && precedes(output.start, momentOf(snapshot)) ? output : null;
}
