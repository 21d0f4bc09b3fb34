/**
 * Who can still reach whom: the islands that cut links make, and what each of them can do (Raft 5.2: only a majority of all members elects
 * and commits). Asked of the picture as it is, and of one with cuts that are only being drawn.
 */

import { t } from '@lingui/core/macro';
import type { LinkView, Snapshot } from '../../../../protocol/snapshot.ts';
import type { Island } from '../../../state/tools.ts';

/** Are both directions of this pair to be taken for cut, beside what is cut already? */
export type AlsoCut = (a: string, b: string) => boolean;

type Facts = Pick<Snapshot, 'machines' | 'links' | 'quorum'>;

/** The islands, that of the first machine first. Machines without power are on none; one without its cable is alone. */
export function islandsOf(snapshot: Facts, alsoCut: AlsoCut = () => false): Island[] {
  const isCut = cutPairs(snapshot.links ?? []);
  const cableless = new Set(snapshot.machines.filter(({ cable }) => !cable).map(({ name }) => name));
  const apart = (a: string, b: string): boolean => cableless.has(a) || cableless.has(b) || isCut(a, b) || alsoCut(a, b);
  const left = new Set(snapshot.machines.filter(({ power }) => power).map(({ name }) => name));
  const islands: string[][] = [];
  for (const first of left) {
    left.delete(first);
    const island = [first];
    for (const at of island) {
      for (const other of left) {
        if (apart(at, other)) continue;
        left.delete(other);
        island.push(other);
      }
    }
    islands.push(island);
  }
  return islands.map((machines, index) => ({
    letter: String.fromCharCode(65 + (index % 26)),
    machines: inOrder(snapshot, machines),
    ...verdictOf(snapshot, new Set(machines)),
  }));
}

function inOrder({ machines }: Facts, names: readonly string[]): string[] {
  const wanted = new Set(names);
  return machines.filter(({ name }) => wanted.has(name)).map(({ name }) => name);
}

/** Of a pair nothing gets through in either direction. */
function cutPairs(links: readonly LinkView[]): AlsoCut {
  const cut = new Set(links.filter((link) => link.cut).map(({ from, to }) => `${from} ${to}`));
  return (a, b) => cut.size > 0 && cut.has(`${a} ${b}`) && cut.has(`${b} ${a}`);
}

function verdictOf({ quorum }: Facts, island: ReadonlySet<string>): Pick<Island, 'verdict' | 'hasQuorum'> {
  if (!quorum || quorum.members.length === 0) return { verdict: t`no swarm yet`, hasQuorum: false };
  const total = quorum.members.length;
  const here = quorum.members.filter(({ machine }) => island.has(machine)).length;
  if (here === 0) return { verdict: t`no manager: what runs goes on, nothing can change`, hasQuorum: false };
  const count = t`${here} of ${total} ${total === 1 ? t`manager` : t`managers`}`;
  if (here < quorum.needed) return { verdict: t`${count}: no quorum`, hasQuorum: false };
  const leads = quorum.leader !== null && island.has(quorum.leader);
  return {
    verdict: `${count}: ${leads ? t`keeps leader ${String(quorum.leader)}` : t`elects a new leader`}`,
    hasQuorum: true,
  };
}

/** `node1, node2`; of many the first ones and how many more. */
export function namesText(names: readonly string[], most = 4): string {
  if (names.length <= most) return names.join(', ');
  return t`${names.slice(0, most - 1).join(', ')} and ${names.length - most + 1} more`;
}

/** What is unusual of one direction of a link, in words; empty when nothing is. */
export function linkText({ cut, clogged, delayMs, jitterMs, loss }: LinkView): string {
  if (cut) return t`cut`;
  const words = clogged ? [t`clogged`] : [];
  if (delayMs >= 1) words.push(`${numberText(delayMs)} ms`);
  if (jitterMs >= 1) words.push(`±${numberText(jitterMs)} ms`);
  if (loss > 0) words.push(t`${numberText(loss * 100)} % lost`);
  return words.join(', ');
}

function numberText(value: number): string {
  return value >= 10 ? String(Math.round(value)) : String(Number(value.toFixed(1)));
}
