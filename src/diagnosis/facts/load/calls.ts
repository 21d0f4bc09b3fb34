/** Reads the call graph of the services from the connections that the simulated network has recorded. */
import type { Snapshot } from '../../../protocol/snapshot.ts';

/** Returns the ids of the services and containers that `id` has called (`called`), or that call it (`calling`). */
export function callNeighbours(id: string, side: 'called' | 'calling', { network }: Snapshot): string[] {
  const ids = (network?.connections ?? []).flatMap(({ from, to }) => {
    const [own, other] = side === 'called' ? [from, to] : [to, from];
    return own?.id === id && other && other.id !== id ? other.id : [];
  });
  return [...new Set(ids)];
}

/** Returns the service's id and those of all that it calls, directly or through others, the nearest first. */
export function callChainFrom(id: string, snapshot: Snapshot): string[] {
  const chain = new Set([id]);
  for (const one of chain) for (const next of callNeighbours(one, 'called', snapshot)) chain.add(next);
  return [...chain];
}
