/**
 * A mark is one thing that the picture shows for a message or a request, between two virtual times. Marks are a pure
 * function of a snapshot and the chosen speed, so a moment looks the same however it was reached. A view adds the routes.
 */
import type { Micros } from '../../../../protocol/events.ts';
import { trafficScale } from '../../../../protocol/highlight.ts';

export interface Mark {
  /** The same in all phases. */
  key: string;
  /** It `rests` where it failed or was answered. A `trail` is the fading way of a message that has arrived. */
  phase: 'travels' | 'rests' | 'trail';
  since: Micros;
  until: Micros;
  /** The shares of its route that it has covered at those two times. */
  start: number;
  end: number;
  /** It stays at its end until a snapshot tells of its arrival, since the page's clock may run slightly ahead. */
  isPending?: boolean;
  /** A rest follows this journey. */
  willRest?: boolean;
}

/** A lost message ends in the middle of its way, where a broken link has its cross. */
export const LOST_AT = 0.5;

/** At higher speeds, routine traffic would only flicker. */
export const showsRoutine = (speed: number): boolean => speed <= 50;

/** Returns the virtual time for which routine traffic is shown, if that is to take `ms` on screen. */
export const shownFor = (ms: number, speed: number): Micros => ms * 1000 * trafficScale(speed);

export const marksAt = <One extends Mark>(marks: readonly One[], now: Micros): One[] =>
  marks.filter(({ since, until, isPending }) => since <= now && (now < until || isPending));

/** Returns how much of a time span has passed, from 0 to 1. */
export const elapsedShare = ({ since, until }: Pick<Mark, 'since' | 'until'>, now: Micros): number =>
  now >= until ? 1 : Math.max(0, (now - since) / (until - since));

export const shareAt = (mark: Mark, now: Micros): number =>
  mark.start + (mark.end - mark.start) * elapsedShare(mark, now);

/** Returns when a mark next appears or ends. The end of a journey does not count, because its animation hides it. */
export function nextChange(marks: readonly Mark[], now: Micros): Micros {
  const times = marks.flatMap(({ phase, since, until }) => (phase === 'travels' ? [since] : [since, until]));
  return Math.min(...times.filter((at) => at > now));
}

/** Keeps the first item of each lane in each interval of virtual time. The choice does not depend on what is on screen. */
export function firstInEachInterval<Item>(
  items: readonly Item[],
  interval: Micros,
  placeOf: (item: Item) => [lane: string, at: Micros],
): Item[] {
  const taken = new Set<string>();
  return items.filter((item) => {
    const [lane, at] = placeOf(item);
    const place = `${lane} ${Math.floor(at / interval)}`;
    return !taken.has(place) && taken.add(place);
  });
}
