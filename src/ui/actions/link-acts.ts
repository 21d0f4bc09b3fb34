/**
 * What can be done to links, as effects like those of `actions.ts`: cuts of one pair, of an island from the rest, and the quality of a link. Each
 * says its fault as a line for the terminal.
 */
import { t } from '@lingui/core/macro';
import type { Fault } from '../../protocol/faults.ts';
import { type LinkView, type Snapshot, usualLink } from '../../protocol/snapshot.ts';
import type { Effect } from './actions.ts';

export type Quality = Pick<LinkView, 'delayMs' | 'jitterMs' | 'loss'>;
export type QualityField = keyof Quality;

const effect = (fault: Fault, note: string): Effect => ({ type: 'fault', fault, note });

/** The cable of a machine, out or in. */
export function cableActs(machine: string, out: boolean): Effect[] {
  return [
    out
      ? effect({ kind: 'cable-cut', machine }, t`cable cut: ${machine}`)
      : effect({ kind: 'cable-mend', machine }, t`cable mended: ${machine}`),
  ];
}

/** Both directions of a pair that are not so already. */
export function linkActs(links: readonly LinkView[], [a, b]: readonly [string, string], out: boolean): Effect[] {
  const kind = out ? 'link-cut' : 'link-mend';
  const both: (readonly [string, string])[] = [
    [a, b],
    [b, a],
  ];
  return both
    .filter(([from, to]) => (linkBetween(links, from, to)?.cut ?? false) !== out)
    .map(([from, to]) => effect({ kind, from, to }, `${kind}: ${from} → ${to}`));
}

/** One direction of a pair. */
export function directionActs(kind: 'link-cut' | 'link-mend' | 'link-clog' | 'link-unclog', from: string, to: string) {
  return [effect({ kind, from, to }, `${kind}: ${from} → ${to}`)];
}

/** Cuts an island off from the rest; the smaller side is named. */
export function partitionActs(snapshot: Snapshot, island: readonly string[]): Effect[] {
  const inside = new Set(island);
  const rest = snapshot.machines.map(({ name }) => name).filter((name) => !inside.has(name));
  const machines = rest.length < island.length ? rest : [...island];
  if (machines.length === 0) return [];
  return [effect({ kind: 'partition', machines }, t`partition: ${machines.join(' ')} | the rest`)];
}

/** All links as they were made. */
export function mendActs(snapshot: Snapshot): Effect[] {
  const ends = new Set((snapshot.links ?? []).flatMap(({ from, to }) => [from, to]));
  const machines = snapshot.machines.map(({ name }) => name).filter((name) => ends.has(name));
  if (machines.length === 0) return [];
  return [effect({ kind: 'links-mend', machines }, `links-mend: ${machines.join(' ')}`)];
}

/** Another quality of the links of a machine to one other, or to all. */
export function qualityActs(snapshot: Snapshot, from: string, to: string | null, change: Partial<Quality>): Effect[] {
  const others = to === null ? snapshot.machines.map(({ name }) => name).filter((name) => name !== from) : [to];
  const words = Object.entries(change)
    .map(([field, value]) => `${field} ${value}`)
    .join(', ');
  return others.map((other) => ({
    ...effect({ kind: 'link-quality', from, to: other, ...change }, ''),
    note:
      to === null
        ? other === others[0]
          ? t`link-quality: ${from} ↔ all others: ${words}`
          : ''
        : `link-quality: ${from} ↔ ${to}: ${words}`,
  }));
}

/** The link from one machine to another, if it is not as usual. */
export function linkBetween(links: readonly LinkView[], from: string, to: string): LinkView | null {
  return links.find((link) => link.from === from && link.to === to) ?? null;
}

/** Quality of a link; of those to all others that of the first. */
export function qualityOf(snapshot: Snapshot, from: string, to: string | null): Quality {
  const other = to ?? snapshot.machines.find(({ name }) => name !== from)?.name ?? '';
  return linkBetween(snapshot.links ?? [], from, other) ?? usualLink;
}
