/** Reduces the faulty links, which have one row per direction, to one row per pair of hosts. */
import type { LinkView } from '../../../protocol/snapshot.ts';
import { pairOf, SLOW_FROM_MS } from '../../history/link-history.ts';

interface Pairs {
  cut: LinkView[];
  /** The worst comes first. */
  degraded: LinkView[];
}

const NONE: Pairs = { cut: [], degraded: [] };
const known = new WeakMap<readonly LinkView[], Pairs>();

export function pairsOf(links: readonly LinkView[] | undefined): Pairs {
  if (!links) return NONE;
  const pairs = known.get(links) ?? {
    cut: onePerPair(links.filter(({ cut }) => cut)),
    degraded: onePerPair(
      links
        .filter(({ cut, clogged, loss, delayMs }) => !cut && (clogged || loss > 0 || delayMs >= SLOW_FROM_MS))
        .sort((a, b) => Number(b.clogged) - Number(a.clogged) || b.loss - a.loss || b.delayMs - a.delayMs),
    ),
  };
  known.set(links, pairs);
  return pairs;
}

function onePerPair(links: readonly LinkView[]): LinkView[] {
  const seen = new Set<string>();
  return links.filter(({ from, to }) => seen.size < seen.add(pairOf(from, to)).size);
}
