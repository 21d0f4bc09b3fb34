/** The links of a picture that are not as usual, sorted for the eye: islands that cuts have made, and what is odd of single links. */

import { t } from '@lingui/core/macro';
import type { LinkView, Snapshot } from '../../../../protocol/snapshot.ts';
import type { Island } from '../../../state/tools.ts';
import { islandsOf, linkText } from './reach.ts';

export interface Cuts {
  /** More than one: the cluster is parted. Machines without a cable, which say so themselves, are not counted. */
  islands: readonly Island[];
  /** By machine, while it is parted. */
  letters: ReadonlyMap<string, string>;
  /** Odd links that the islands do not tell, with the number by which the stage calls them. */
  odd: readonly OddLink[];
}

export interface OddLink {
  number: number;
  from: string;
  to: string;
  /** The other direction is just the same. */
  both: boolean;
  cut: boolean;
  words: string;
}

const nothing: Cuts = { islands: [], letters: new Map(), odd: [] };
const known = new WeakMap<readonly LinkView[], { key: string; cuts: Cuts }>();

/** Made anew only when a link, the power of a machine or the quorum has changed. */
export function cutsOf(snapshot: Snapshot): Cuts {
  const { links = [], machines, quorum } = snapshot;
  if (links.length === 0) return nothing;
  const key = `${machines.map(({ power, cable }) => Number(power) * 2 + Number(cable)).join('')} ${quorum?.leader} ${quorum?.members.length}`;
  const before = known.get(links);
  if (before?.key === key) return before.cuts;
  const plugged = machines.filter(({ cable }) => cable);
  const islands = islandsOf({ machines: plugged, links, quorum });
  const letters = new Map(
    islands.flatMap(({ letter, machines: names }) => names.map((name) => [name, letter] as const)),
  );
  const isTold = ({ from, to, cut }: LinkView) => cut && letters.get(from) !== letters.get(to);
  const cuts: Cuts = {
    islands,
    letters: islands.length > 1 ? letters : new Map(),
    odd: oddLinks(links.filter((link) => !isTold(link))),
  };
  known.set(links, { key, cuts });
  return cuts;
}

/** Directions that are alike are one. */
function oddLinks(links: readonly LinkView[]): OddLink[] {
  const words = new Map(links.map((link) => [`${link.from} ${link.to}`, linkText(link)]));
  return links
    .filter(({ from, to }) => from < to || words.get(`${from} ${to}`) !== words.get(`${to} ${from}`))
    .map((link, index) => {
      const { from, to, cut } = link;
      const text = linkText(link) || t`of unusual order`;
      return { number: index + 1, from, to, cut, both: words.get(`${to} ${from}`) === linkText(link), words: text };
    });
}
