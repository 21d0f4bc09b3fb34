/** Reduces the faulty links, which have one row per direction, to one row per pair of hosts. */
import type { LinkView } from '../../protocol/snapshot.ts';
import { pairKey, SLOW_FROM_MS } from '../facts/history/link-history.ts';

interface Pairs {
  cut: LinkView[];
  /** The worst comes first. */
  degraded: LinkView[];
}

const HARMFUL_LOSS = 0.1;
const HARMFUL_DELAY_MS = 1000;

const longestDelay = ({ delayMs, jitterMs }: LinkView): number => delayMs + jitterMs;

export const isHarmful = (link: LinkView): boolean =>
  link.clogged || link.loss >= HARMFUL_LOSS || longestDelay(link) >= HARMFUL_DELAY_MS;

const NONE: Pairs = { cut: [], degraded: [] };
const pairsCache = new WeakMap<readonly LinkView[], Pairs>();

export function faultyPairsOf(links: readonly LinkView[] | undefined): Pairs {
  if (!links) return NONE;
  const pairs = pairsCache.get(links) ?? {
    cut: onePerPair(links.filter(({ cut }) => cut)),
    degraded: onePerPair(
      links
        .filter((link) => !link.cut && (link.clogged || link.loss > 0 || longestDelay(link) >= SLOW_FROM_MS))
        .sort(
          (a, b) =>
            Number(b.clogged) - Number(a.clogged) ||
            Number(isHarmful(b)) - Number(isHarmful(a)) ||
            b.loss - a.loss ||
            longestDelay(b) - longestDelay(a),
        ),
    ),
  };
  pairsCache.set(links, pairs);
  return pairs;
}

function onePerPair(links: readonly LinkView[]): LinkView[] {
  const seen = new Set<string>();
  return links.filter(({ from, to }) => {
    const key = pairKey(from, to);
    const isFirst = !seen.has(key);
    seen.add(key);
    return isFirst;
  });
}
