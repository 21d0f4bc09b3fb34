/** Broken frames around the things on a stage that are not as on the other side. Drawn over the canvas, where its painter has put them. */
import { useEffect, useRef } from 'react';
import { ownSize } from '../../state/element-scale.ts';
import { useWorld } from '../../state/world.ts';
import type { Marked } from './differences.ts';
import { type Mark, marksOnStage } from './marks-on-stage.ts';

const GAP = 3;
/** Room for the letter of an island, in the upper left corner. */
const TAG = { w: 38, h: 18 };

export function DifferenceMarks({ refs }: { refs: ReadonlySet<Marked> }) {
  const layer = useRef<SVGSVGElement>(null);
  const lens = useWorld((state) => state.lens);
  const shown = useRef(refs);
  shown.current = refs;
  useEffect(() => {
    let frame = 0;
    let drawn = '';
    const draw = () => {
      frame = requestAnimationFrame(draw);
      const place = document.getElementById('stage');
      const within = layer.current?.parentElement;
      if (!place || !within || !layer.current) return;
      const [stage, outer] = [place.getBoundingClientRect(), within.getBoundingClientRect()];
      const { scale } = ownSize(place);
      const [left, top] = [(stage.left - outer.left) / scale, (stage.top - outer.top) / scale];
      const marks = marksOnStage(lens, shown.current);
      const paths = [false, true].map((isLarge) =>
        marks
          .filter((mark) => mark.isLarge === isLarge)
          .map(framePath)
          .join(''),
      );
      const path = paths.join('|');
      const clip = `inset(${top}px 0 0 0)`;
      const moved = `translate(${left} ${top})`;
      if (drawn === path + moved) return;
      drawn = path + moved;
      layer.current.style.clipPath = clip;
      [...layer.current.children].forEach((child, index) => {
        child.setAttribute('d', paths[index >> 1] ?? '');
        child.setAttribute('transform', moved);
      });
      layer.current.dataset.marks = String(marks.length);
    };
    draw();
    return () => cancelAnimationFrame(frame);
  }, [lens]);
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

function framePath({ box, shape }: Mark): string {
  const [left, top] = [Math.round(box.x - GAP), Math.round(box.y - GAP)];
  const [w, h] = [Math.round(box.w + 2 * GAP), Math.round(box.h + 2 * GAP)];
  if (shape === 'round')
    return `M${left} ${top + h / 2}a${w / 2} ${h / 2} 0 1 1 ${w} 0a${w / 2} ${h / 2} 0 1 1 ${-w} 0z`;
  if (shape === 'tagged') return `M${left + TAG.w} ${top}h${w - TAG.w}v${h}h${-w}v${TAG.h - h}`;
  if (shape === 'foot') return `M${left} ${top}v${h}h${w}v${-h}`;
  return `M${left} ${top}h${w}v${h}h${-w}z`;
}
