/** Keeps the list of periods in which something was wrong for the visitors. It is replaced, never edited. */
import type { Micros } from '../../protocol/events.ts';
import type { VisitorTrouble } from '../../protocol/visitors.ts';

type Troubles = readonly VisitorTrouble[];
type Topic = Pick<VisitorTrouble, 'application' | 'kind' | 'subject'>;

const MOST_TROUBLES = 32;

const lasting = (troubles: Troubles, { application, kind, subject }: Topic): number =>
  troubles.findIndex(
    (one) => one.endedAt === null && one.kind === kind && one.application === application && one.subject === subject,
  );

/** Begins a trouble, or raises its count. */
export function worsened(troubles: Troubles, topic: Topic, at: Micros, countAfter: (was: number) => number): Troubles {
  const index = lasting(troubles, topic);
  const known = troubles[index];
  const count = countAfter(known?.count ?? 0);
  if (known) {
    if (count <= known.count) return troubles;
    const times = { from: Math.min(known.from, at), worsenedAt: Math.max(known.worsenedAt, at) };
    return troubles.with(index, { ...known, count, ...times });
  }
  const dropped = troubles.length >= MOST_TROUBLES && troubles.find(({ endedAt }) => endedAt !== null);
  return [...troubles.filter((one) => one !== dropped), { ...topic, count, from: at, worsenedAt: at, endedAt: null }];
}

export function ended(troubles: Troubles, topic: Topic, now: Micros): Troubles {
  const index = lasting(troubles, topic);
  return index < 0 ? troubles : troubles.with(index, { ...troubles[index]!, endedAt: now });
}
