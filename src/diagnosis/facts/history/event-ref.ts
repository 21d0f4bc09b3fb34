/** A small reference to an event (its id and time), with helpers to order events. Times are in microseconds. */
import type { EventId, Micros, TraceEvent } from '../../../protocol/events.ts';

export const SECOND: Micros = 1_000_000;

/** The id and the time of an event. */
export interface EventRef {
  id: EventId;
  at: Micros;
}

export const refOf = ({ id, at }: EventRef): EventRef => ({ id, at });

type Maybe<Ref> = Ref | null | undefined;

export function latest<Ref extends EventRef>(refs: readonly Maybe<Ref>[]): Ref | null {
  return refs.reduce<Ref | null>((found, ref) => (ref && (!found || isAfter(ref, found)) ? ref : found), null);
}

export function earliest<Ref extends EventRef>(refs: readonly Maybe<Ref>[]): Ref | null {
  return refs.reduce<Ref | null>((found, ref) => (ref && (!found || isAfter(found, ref)) ? ref : found), null);
}

/** Returns true if `ref` happened after `other`. A missing `ref` gives false, else a missing `other` gives true. */
export function isAfter(ref: Maybe<EventRef>, other: Maybe<EventRef>): boolean {
  return Boolean(ref && (!other || ref.at > other.at || (ref.at === other.at && ref.id > other.id)));
}

/** Converts to whole seconds, or to tenths below 3 s. */
export function toSeconds(duration: Micros): number {
  const seconds = Math.max(0, duration) / SECOND;
  return seconds < 3 ? Math.ceil(seconds * 10) / 10 : Math.round(seconds);
}

/** Returns the id of the event's first object of this kind. */
export function objectId({ objects }: TraceEvent, kind: 'task' | 'service' | 'node' | 'network'): string | undefined {
  return objects.find((ref) => ref.startsWith(`${kind}:`))?.slice(kind.length + 1);
}

/** Appends to a list that keeps only its newest entries. */
export function appendBounded<Entry>(list: Entry[], entry: Entry, maxLength: number): void {
  if (list.push(entry) > maxLength) list.shift();
}
