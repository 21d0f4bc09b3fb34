/** Follows each slot through the class, for the lesson's `placement` (`protocol/slot-course.ts`). */
import { cached } from '../../lib/cached.ts';
import { type Decisions, MAX_DECISIONS, PLACEMENT } from '../../protocol/replay.ts';
import { isRestart, REMOVED } from '../../protocol/slot-course.ts';
import type { World } from '../../sandbox/simulation/world.ts';

/** More restarts in a row are a crash loop, whose newest replaces the one before it. */
const MAX_RESTARTS = 3;

/** `world` may have placed tasks already. The result returns the courses so far. */
export function followSlots(world: World): () => Decisions[string] {
  const placed = Object.entries(world.decisions()[PLACEMENT] ?? {});
  const courses = new Map(placed.map(([slot, hosts]) => [slot, [...hosts]]));
  let entries = placed.flatMap(([, hosts]) => hosts).length;
  world.watchSlots((slot, entry) => {
    if (entries >= MAX_DECISIONS) return;
    const course = cached(courses, slot, (): string[] => []);
    const isLoop = [entry, ...course.slice(-MAX_RESTARTS)].filter(isRestart).length > MAX_RESTARTS;
    // A slot that is being updated has two tasks to remove.
    if (isLoop || (entry === REMOVED && course.at(-1) === REMOVED)) course.pop();
    else entries++;
    course.push(entry);
  });
  // A lesson numbers the slots from 1, but a job's begin at 0.
  return () => Object.fromEntries([...courses].filter(([slot]) => !slot.endsWith('.0')));
}
