/** Draws dashed frames over a view, around the objects that differ between the two compared clusters. */
import { useEffect, useRef } from 'react';
import { measureIn, watchObjectBoxes } from '../../views/canvas/objects/object-boxes.ts';
import type { MarkTarget } from './differences.ts';
import { type Mark, markBoxes } from './mark-boxes.ts';

const GAP = 3;

export function DifferenceMarks({ refs }: { refs: ReadonlySet<MarkTarget> }) {
  const layer = useRef<SVGSVGElement>(null);
  const latestRefs = useRef(refs);
  const redraw = useRef(() => {});
  useEffect(() => {
    redraw.current = () => layer.current && draw(layer.current, latestRefs.current);
    return watchObjectBoxes(redraw.current);
  }, []);
  useEffect(() => {
    latestRefs.current = refs;
    redraw.current();
  }, [refs]);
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
  // Each kind of frame is drawn twice: a halo, then the dashes.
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
