/**
 * A kept lesson's `placement` has each slot's course in class: the hosts of its successive tasks, with two marks. They
 * let a student's slot keep to that course although it fails more or less often than the class's did.
 */

/** Precedes the host of a task whose predecessor had ended by itself. */
export const RESTARTED = '!';
/** Stands in place of a host where a scale-down removed the slot. */
export const REMOVED = '-';

/**
 * Why a slot gets a task. `restart`: the last one has ended by itself. `move`: it has lost its node. `new`: scaling, or
 * another spec, whether the updater or a restart is the first to bring that.
 */
export type TaskOrigin = 'restart' | 'move' | 'new';

/** A service that is created again has courses of its own: `web`, then `web+1`. `earlier` counts its removals. */
export const generationName = (service: string, earlier: number): string =>
  earlier > 0 ? `${service}+${earlier}` : service;

/** Splits the name of a course, such as `web+1.3`. A service's own name has neither sign. */
export function partsOfCourse(name: string): { service: string; earlier: number; slot: string } {
  const [generation = '', slot = ''] = name.split('.');
  const [service = '', earlier = 0] = generation.split('+');
  return { service, earlier: Number(earlier), slot };
}

export const courseName = ({ service, earlier, slot }: ReturnType<typeof partsOfCourse>): string =>
  `${generationName(service, earlier)}.${slot}`;

/** Is told each entry of a slot's course. */
export type SlotWatcher = (slot: string, entry: string) => void;

type Entry = number | string | undefined;

export const isRestart = (entry: Entry): boolean => String(entry).startsWith(RESTARTED);

export const hostOf = (entry: Entry): Entry => (isRestart(entry) ? String(entry).slice(RESTARTED.length) : entry);

/**
 * Returns the index of the entry for a slot's next task, if those before `next` have had their turn. A restart that the
 * class did not have repeats the last entry. Scaling and updates pass over the restarts that only the class had.
 */
export function entryFor(course: readonly Entry[], next: number, origin: TaskOrigin): number {
  if (origin === 'restart') return isRestart(course[next]) ? next : next - 1;
  let index = next;
  // A host that comes back in time has a restart, and one that comes back later has a move.
  while (course[index] === REMOVED || (origin === 'new' && isRestart(course[index]))) index++;
  return index;
}

export const isRemovedNext = (course: readonly Entry[], next: number): boolean =>
  course.slice(next).find((entry) => !isRestart(entry)) === REMOVED;
