/** Draws dashed frames over a view, around the objects that differ between the two compared clusters. */
import { useCallback, useEffect, useRef } from 'react';
import type { Box } from '../../state/geometry.ts';
import { measureIn, objectBoxes, watchObjectBoxes } from '../../views/shared/objects/object-boxes.ts';
import type { MarkTarget } from './differences.ts';

const GAP = 3;

export function DifferenceMarks({ refs }: { refs: ReadonlySet<MarkTarget> }) {
  const layer = useRef<SVGSVGElement>(null);
  const latestRefs = useRef(refs);
  const redraw = useCallback(() => void (layer.current && draw(layer.current, latestRefs.current)), []);
  useEffect(() => watchObjectBoxes(redraw), [redraw]);
  useEffect(() => {
    latestRefs.current = refs;
    redraw();
  }, [refs, redraw]);
  return (
    <svg
      ref={layer}
      aria-hidden="true"
      data-testid="difference-marks"
      className="pointer-events-none absolute inset-0 z-10 size-full overflow-hidden"
      fill="none"
    >
      <path stroke="var(--stage)" strokeWidth="4" />
      <path stroke="var(--t1)" strokeWidth="2" strokeDasharray="6 3" />
      <path stroke="var(--stage)" strokeWidth="3" />
      <path stroke="var(--t2)" strokeWidth="1.25" strokeDasharray="6 4" />
    </svg>
  );
}

function draw(layer: SVGSVGElement, refs: ReadonlySet<MarkTarget>): void {
  const stage = document.getElementById('stage');
  if (!stage) return;
  const layerBox = measureIn(stage)(layer);
  const marks = markBoxes(stage, refs);
  const paths = [false, true].map((isNode) =>
    marks
      .filter((mark) => mark.isNode === isNode)
      .map(framePath)
      .join(''),
  );
  layer.style.clipPath = `inset(${-layerBox.y}px 0 0 0)`;
  // The layer has four paths: a halo and dashes for the things inside nodes, and then the same for the nodes.
  [...layer.children].forEach((child, index) => {
    child.setAttribute('d', paths[Math.floor(index / 2)] ?? '');
    child.setAttribute('transform', `translate(${-layerBox.x} ${-layerBox.y})`);
  });
  layer.dataset.marks = String(marks.length);
}

function framePath({ box }: Mark): string {
  const [w, h] = [Math.round(box.w + 2 * GAP), Math.round(box.h + 2 * GAP)];
  return `M${Math.round(box.x - GAP)} ${Math.round(box.y - GAP)}h${w}v${h}h${-w}z`;
}

interface Mark {
  box: Box;
  /** Nodes get a lighter frame than the things inside them. */
  isNode: boolean;
}

/** More frames than this would hide the view. */
const MAX_MARKS = 80;

/** Measures the marked objects, in pixels relative to `#stage`. */
function markBoxes(stage: HTMLElement, targets: ReadonlySet<MarkTarget>): Mark[] {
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
