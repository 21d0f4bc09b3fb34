/** Reduces the faulty links, which have one row per direction, to one row per pair of hosts. */

import { cached } from '../../lib/cached.ts';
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

const isDegraded = (link: LinkView): boolean =>
  !link.cut && (link.clogged || link.loss > 0 || longestDelay(link) >= SLOW_FROM_MS);

const worstFirst = (a: LinkView, b: LinkView): number =>
  Number(b.clogged) - Number(a.clogged) ||
  Number(isHarmful(b)) - Number(isHarmful(a)) ||
  b.loss - a.loss ||
  longestDelay(b) - longestDelay(a);

const onePerPair = (links: readonly LinkView[]): LinkView[] =>
  [...Map.groupBy(links, ({ from, to }) => pairKey(from, to)).values()].map(([first]) => first!);

const pairsCache = new WeakMap<readonly LinkView[], Pairs>();

export function faultyPairsOf(links: readonly LinkView[] | undefined): Pairs {
  if (!links) return { cut: [], degraded: [] };
  return cached(pairsCache, links, () => ({
    cut: onePerPair(links.filter(({ cut }) => cut)),
    degraded: onePerPair(links.filter(isDegraded).sort(worstFirst)),
  }));
}
