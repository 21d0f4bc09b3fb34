/** Chooses among the actions of a history that What if can repeat. Every list has the latest action first. */
import type { EventId, Micros } from './events.ts';
import type { UserAction } from './undo.ts';
import type { Subject } from './what-if.ts';

export type HistorySubject = Extract<Subject, { is: 'history' }>;

/** An action of the history that can be repeated. Faults that follow each other closely are one. */
export interface Repeatable {
  subject: HistorySubject;
  actions: readonly UserAction[];
  /** The last event before it. */
  after: EventId;
  /** The times of its first and its last input. */
  at: Micros;
  until: Micros;
  /** Such as `power-off node4` or `service update web`, however the action was typed or clicked. */
  effects: readonly string[];
  /** It is a fault that came before the managers had noticed the one before it. */
  overlaps: boolean;
}

/** A link names its actions after their inputs, and may group them differently, so an overlap is enough. */
export const actionsIn = (all: readonly Repeatable[], subject: HistorySubject): Repeatable[] =>
  all.filter(({ subject: { from, to } }) => from < subject.to && to > subject.from);

const spanOf = (some: readonly Repeatable[]): HistorySubject => ({
  is: 'history',
  from: Math.min(...some.map(({ subject }) => subject.from)),
  to: Math.max(...some.map(({ subject }) => subject.to)),
});

/** Lists what a question can be about. Faults that overlap come first as one subject, and then each alone. */
export function subjectsOf(all: readonly Repeatable[]): HistorySubject[] {
  return all.flatMap(({ subject }, index) => {
    let first = index;
    if (!all[index - 1]?.overlaps) while (all[first]!.overlaps && all[first + 1]) first++;
    return first > index ? [spanOf(all.slice(index, first + 1)), subject] : subject;
  });
}

/** Finds the latest actions that have all these effects. Without effects, it is the latest subject. */
export function latestSubject(all: readonly Repeatable[], effects: readonly string[] = []): HistorySubject | undefined {
  if (effects.length === 0) return subjectsOf(all)[0];
  const found = effects.flatMap((effect) => all.find((action) => action.effects.includes(effect)) ?? []);
  return found.length === effects.length ? spanOf(found) : undefined;
}
