/** Finds the visits (simulated user actions, such as voting) that fail because certain services do not answer. */
import type { NoticedVisit } from '../../../protocol/story.ts';
import { callChainFrom } from '../../facts/load/calls.ts';
import type { Situation } from '../../facts/situation/situation.ts';

/**
 * Returns all visits that depend on these services once one of them keeps failing, and else none. They fail one after
 * another, and listing all at once keeps the caption stable. With `isCutOff`, occasional failures are enough, because
 * callers on the services' side of the cut are still answered.
 */
export function affectedVisits(
  serviceIds: readonly string[],
  isCutOff: boolean,
  { snapshot }: Situation,
): NoticedVisit[] {
  const reaches = (name: string): boolean => {
    // A connection without `from` comes from the clients.
    const entry = snapshot.network?.connections.find(({ from, to }) => !from && to?.name === name)?.to;
    return (entry ? callChainFrom(entry.id, snapshot) : []).some((id) => serviceIds.includes(id));
  };
  const visits = (snapshot.visitors?.applications ?? []).flatMap(({ visits, isPlain }) =>
    visits.filter(({ service }) => reaches(service)).map((visit) => ({ ...visit, isPlain })),
  );
  const hasFailing = visits.some(({ state }) => state === 'fails' || (isCutOff && state === 'unreliable'));
  return hasFailing ? visits.map(({ name, isPlain }) => ({ name, isPlain })) : [];
}
