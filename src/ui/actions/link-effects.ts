/** Builds the effects that cut, partition, degrade or restore the network links between nodes. */
import { t } from '@lingui/core/macro';
import { defaultLink, type LinkView, type Snapshot } from '../../protocol/snapshot.ts';
import type { Effect } from './effects.ts';

export type Quality = Pick<LinkView, 'delayMs' | 'jitterMs' | 'loss'>;
export type QualityField = keyof Quality;
export type DirectionFault = 'link-cut' | 'link-mend' | 'link-clog' | 'link-unclog';

/** Cuts or restores both directions of a pair, skipping any that is in that state already. */
export function linkEffects(links: readonly LinkView[], [a, b]: readonly [string, string], cut: boolean): Effect[] {
  const directions: (readonly [string, string])[] = [
    [a, b],
    [b, a],
  ];
  return directions
    .filter(([from, to]) => (linkBetween(links, from, to)?.cut ?? false) !== cut)
    .flatMap(([from, to]) => directionEffects(cut ? 'link-cut' : 'link-mend', from, to));
}

export function directionEffects(kind: DirectionFault, from: string, to: string): Effect[] {
  const notes: Partial<Record<DirectionFault, string>> = {
    'link-clog': t`Holding back packets from ${from} to ${to}.`,
    'link-unclog': t`Released the packets from ${from} to ${to}.`,
  };
  return [{ type: 'fault', fault: { kind, from, to }, note: notes[kind] }];
}

/** Cuts all links between these nodes and the others. The note names the smaller side. */
export function partitionEffects(snapshot: Snapshot, side: readonly string[]): Effect[] {
  const inside = new Set(side);
  const rest = snapshot.machines.map(({ name }) => name).filter((name) => !inside.has(name));
  const machines = rest.length < side.length ? rest : [...side];
  if (machines.length === 0) return [];
  const names = machines.join(', ');
  const command = 'sudo iptables -A INPUT -s ADDRESS -j DROP';
  const note = t`Partitioned ${names} from the other nodes. On each node, for each address across the cut: ${command}`;
  return [{ type: 'fault', fault: { kind: 'partition', machines }, note }];
}

/** Reconnects a node. No other host can reach it, so the command is only quoted in a note. */
export function reconnectEffect(node: string): Effect {
  const command = 'sudo ip link set eth0 up';
  return {
    type: 'fault',
    fault: { kind: 'cable-mend', machine: node },
    note: t`Reconnected ${node} at its own console: ${command}`,
  };
}

/** Restores every link that is cut or degraded, and reconnects every node. */
export function restoreEffects(snapshot: Snapshot): Effect[] {
  const ends = new Set((snapshot.links ?? []).flatMap(({ from, to }) => [from, to]));
  const machines = snapshot.machines.map(({ name }) => name).filter((name) => ends.has(name));
  if (machines.length === 0) return [];
  const command = 'sudo iptables -D INPUT -s ADDRESS -j DROP';
  const note = snapshot.links?.some(({ cut }) => cut)
    ? t`Restored all links. On each node, for each address that was cut off: ${command}`
    : t`Restored all links.`;
  return [
    { type: 'fault', fault: { kind: 'links-mend', machines }, note },
    ...snapshot.machines.flatMap(({ name, cable }) => (cable ? [] : reconnectEffect(name))),
  ];
}

/** Changes the quality of the link between two nodes; with `to` null, of all links of `from`. */
export function qualityEffects(
  snapshot: Snapshot,
  from: string,
  to: string | null,
  change: Partial<Quality>,
): Effect[] {
  const others = to === null ? snapshot.machines.map(({ name }) => name).filter((name) => name !== from) : [to];
  const { delayMs, jitterMs, loss } = { ...qualityOf(snapshot, from, to), ...change };
  const percent = Math.round(loss * 100);
  // The links may differ in the other values.
  const values = [
    change.delayMs !== undefined && t`delay ${delayMs} ms`,
    change.jitterMs !== undefined && t`jitter ${jitterMs} ms`,
    change.loss !== undefined && t`loss ${percent} %`,
  ]
    .filter(Boolean)
    .join(', ');
  const note =
    to === null
      ? t`All links of ${from}: ${values}.`
      : t`Link ${from} ↔ ${to}: delay ${delayMs} ms, jitter ${jitterMs} ms, loss ${percent} %.`;
  return others.map((other, index) => ({
    type: 'fault',
    fault: { kind: 'link-quality', from, to: other, ...change },
    note: index === 0 ? note : undefined,
  }));
}

/** Returns one direction of a link, or null if it is in its default state. */
export function linkBetween(links: readonly LinkView[], from: string, to: string): LinkView | null {
  return links.find((link) => link.from === from && link.to === to) ?? null;
}

/** Returns a link's quality; with `to` null, that of the link to the first other node. */
export function qualityOf(snapshot: Snapshot, from: string, to: string | null): Quality {
  const other = to ?? snapshot.machines.find(({ name }) => name !== from)?.name ?? '';
  return linkBetween(snapshot.links ?? [], from, other) ?? defaultLink;
}
