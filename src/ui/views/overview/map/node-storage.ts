/**
 * Lists a node's named volumes, and the secrets and configs that it holds for its tasks. They appear on the node's bottom line, which
 * shows when a volume stays behind after its task has moved.
 */

import { t } from '@lingui/core/macro';
import type { MachineView } from '../../../../protocol/snapshot.ts';
import type { Point } from '../../../state/geometry.ts';
import type { Measure } from './layout.ts';

export interface StorageItem {
  kind: 'volume' | 'secret' | 'config';
  name: string;
  /** Volume: nothing has been written to it. */
  empty: boolean;
  /** Volume: no running container mounts it. Its data stays. */
  idle: boolean;
}

/**
 * An icon and a name on the bottom line. `at` is the left end of the baseline, in screen pixels from the node's corner.
 */
export interface StorageMark {
  item: StorageItem | null;
  /** The name, or the number of further items. */
  text: string;
  size: number;
  at: Point;
}

/** Returns the items that get an icon. Anonymous volumes are removed with their containers, so they get none. */
export function storageOf(machine: MachineView): StorageItem[] {
  const volumes = (machine.volumes ?? [])
    .filter((volume) => !volume.anonymous)
    .map(
      ({ name, empty, containers }): StorageItem => ({
        kind: 'volume',
        name,
        empty,
        idle: !machine.containers.some(({ id, state }) => state === 'running' && containers.includes(id)),
      }),
    );
  const held = (kind: 'secret' | 'config', names: readonly string[] = []) =>
    names.map((name): StorageItem => ({ kind, name, empty: false, idle: false }));
  return [...volumes, ...held('secret', machine.secrets), ...held('config', machine.configs)];
}

/** Returns a description such as `volume data, not in use`. */
export function storageText({ kind, name, empty, idle }: StorageItem): string {
  return [`${kind} ${name}`, empty && t`empty`, idle && t`not in use`].filter(Boolean).join(', ');
}

/** Lays out as many items as fit into `width`, ending at `right`, and counts the rest. */
export function layoutStorage(
  storage: readonly StorageItem[],
  right: number,
  baseline: number,
  width: number,
  size: number,
  measure: Measure,
): StorageMark[] {
  const widthOf = (item: StorageItem) => signWidth(size) + measure(item.name, size, 400);
  for (let count = storage.length; count > 0; count--) {
    const shown = storage.slice(0, count);
    const more = storage.length > count ? `+${storage.length - count}` : '';
    const moreWidth = more ? measure(more, size, 600) + size * GAP : 0;
    const needed = shown.reduce((sum, item) => sum + widthOf(item) + size * GAP, moreWidth) - size * GAP;
    if (needed > width) continue;
    let x = right - needed;
    const marks = shown.map((item): StorageMark => {
      const mark = { item, text: item.name, size, at: { x, y: baseline } };
      x += widthOf(item) + size * GAP;
      return mark;
    });
    if (more) marks.push({ item: null, text: more, size, at: { x, y: baseline } });
    return marks;
  }
  return [];
}

/** The space for the icon before a name. */
export const signWidth = (size: number): number => size * 1.15;

/** The gap between two items, relative to the font size. */
const GAP = 0.8;
