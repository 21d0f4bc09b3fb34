/**
 * A mark is the moving dot or label that shows a message or request between two simulated ("virtual") times. Marks
 * depend only on the snapshot and the speed, so seeking and playing look the same. Each view adds the routes.
 */
import type { Micros } from '../../../../protocol/events.ts';
import { trafficScale } from '../../../../protocol/highlight.ts';

export interface Mark {
  /** Identifies the message or request, in all its phases. */
  key: string;
  /** It `rests` where it failed or was answered. A `trail` is the fading path of a message that has arrived. */
  phase: 'travels' | 'rests' | 'trail';
  since: Micros;
  until: Micros;
  /** The fractions of its route, from 0 to 1, that it has covered at `since` and at `until`. */
  start: number;
  end: number;
  /** It stays at its end until a snapshot tells of its arrival, since the page's clock may run slightly ahead. */
  isPending?: boolean;
  /** A `rests` mark follows this one. */
  willRest?: boolean;
}

/** The fraction of its route at which a lost message ends, which is where a broken link has its cross. */
export const LOST_AT = 0.5;

/** At higher speeds, routine traffic would only flicker. */
export const showsRoutine = (speed: number): boolean => speed <= 50;

/** Converts `ms` on screen to the virtual time for which routine traffic is shown at this speed. */
export const screenToVirtualTime = (ms: number, speed: number): Micros => ms * 1000 * trafficScale(speed);

export const marksAt = <One extends Mark>(marks: readonly One[], now: Micros): One[] =>
  marks.filter(({ since, until, isPending }) => since <= now && (now < until || isPending));

/** Returns how much of a time span has passed, from 0 to 1. */
export const elapsedShare = ({ since, until }: Pick<Mark, 'since' | 'until'>, now: Micros): number =>
  now >= until ? 1 : Math.max(0, (now - since) / (until - since));

/** A dot that has covered less of its time than this has only just left. */
const JUST_LEFT = 0.2;

/**
 * Returns when the dot of a mark that is first drawn at `now` leaves. Routine traffic reaches the page a little late,
 * so a dot that has only just left still starts at its sender, and catches up. A message in flight keeps its true place.
 */
export const departureOf = (mark: Mark, now: Micros): Micros =>
  !mark.isPending && elapsedShare(mark, now) < JUST_LEFT ? now : mark.since;

export const routeShareAt = (mark: Mark, now: Micros): number =>
  mark.start + (mark.end - mark.start) * elapsedShare(mark, now);

/** Returns when a mark next appears or ends. The end of a journey does not count, because its animation hides it. */
export function nextChange(marks: readonly Mark[], now: Micros): Micros {
  const times = marks.flatMap(({ phase, since, until }) => (phase === 'travels' ? [since] : [since, until]));
  return Math.min(...times.filter((at) => at > now));
}

/** Keeps the first item of each lane in each interval of virtual time, regardless of what is on screen. */
export function firstInEachInterval<Item>(
  items: readonly Item[],
  interval: Micros,
  laneAndTimeOf: (item: Item) => [lane: string, at: Micros],
): Item[] {
  const taken = new Set<string>();
  return items.filter((item) => {
    const [lane, at] = laneAndTimeOf(item);
    const slot = `${lane} ${Math.floor(at / interval)}`;
    return !taken.has(slot) && taken.add(slot);
  });
}
