/** Measures the objects that differ between the compared clusters, in pixels relative to `#stage`. */

import type { Box } from '../../state/geometry.ts';
import { measureIn, objectBoxes } from '../../views/canvas/objects/object-boxes.ts';
import type { MarkTarget } from './differences.ts';

export interface Mark {
  box: Box;
  /** Nodes get a lighter frame than the things inside them. */
  isNode: boolean;
}

/** More frames than this would hide the view. */
const MAX_MARKS = 80;

export function markBoxes(stage: HTMLElement, targets: ReadonlySet<MarkTarget>): Mark[] {
  if (targets.size === 0) return [];
  const measure = measureIn(stage);
  const parts = [...stage.querySelectorAll('[data-shows]')].map(
    (element) => [element.getAttribute('data-shows') as MarkTarget, measure(element)] as const,
  );
  const marks = [...objectBoxes(), ...parts]
    .filter(([ref]) => targets.has(ref))
    .map(([ref, box]) => ({ box, isNode: ref.startsWith('machine:') }));
  const log = logBox(stage, targets);
  return [...(log ? [{ box: log, isNode: false }] : []), ...marks].slice(0, MAX_MARKS);
}

/** Returns one box around the Raft log entries from the first one that differs. */
function logBox(stage: HTMLElement, targets: ReadonlySet<MarkTarget>): Box | null {
  const first = [...targets].find((ref) => ref.startsWith('log:'))?.slice('log:'.length);
  if (first === undefined) return null;
  const cells = [...stage.querySelectorAll('[data-log-index]')]
    .filter((cell) => Number(cell.getAttribute('data-log-index')) >= Number(first))
    .map(measureIn(stage));
  if (cells.length === 0) return null;
  const x = Math.min(...cells.map((cell) => cell.x));
  const y = Math.min(...cells.map((cell) => cell.y));
  const right = Math.max(...cells.map((cell) => cell.x + cell.w));
  const bottom = Math.max(...cells.map((cell) => cell.y + cell.h));
  return { x, y, w: right - x, h: bottom - y };
}
