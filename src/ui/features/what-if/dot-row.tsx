/** One variant's runs for one measure. The pointer picks the nearest dot, and the arrow keys move between them. */
import { t } from '@lingui/core/macro';
import { pointer, select } from 'd3-selection';
import { type JSX, type KeyboardEvent, type MouseEvent, useLayoutEffect, useRef, useState } from 'react';
import type { Measure } from '../../../protocol/outcome.ts';
import { figureText } from './answer-words.ts';
import { type Dot, layOutDots, type RowShape } from './dot-layout.ts';

interface Props {
  measure: Measure;
  sample: readonly number[];
  shape: RowShape;
  width: number;
  label: string;
  /** Null where runs cannot be watched. */
  onWatch: ((run: number) => void) | null;
}

/** A pointer that is further from every dot picks none. */
const REACH = 40;
const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

export function DotRow({ measure, sample, shape, width, label, onWatch }: Props): JSX.Element {
  const layer = useRef<SVGGElement>(null);
  const [pointed, setPointed] = useState<number | null>(null);
  const dots = layOutDots(sample, shape);
  const shown = dots.find(({ run }) => run === pointed);
  const tabStop = shown ?? dots[Math.floor(dots.length / 2)];
  const textOf = ({ run }: Dot): string => {
    const figure = figureText(measure, sample[run]!);
    return onWatch ? t`Watch this run: ${figure}` : figure;
  };

  useLayoutEffect(() => {
    select(layer.current)
      .selectAll<SVGCircleElement, Dot>('circle')
      .data(dots, ({ run }) => run)
      .join('circle')
      .attr('role', 'button')
      .attr('aria-label', textOf)
      .attr('tabindex', (dot) => (dot === tabStop ? 0 : -1))
      .attr('data-run', ({ run }) => run)
      .attr('cx', ({ x }) => x)
      .attr('cy', ({ y }) => y)
      .attr('r', shape.diameter / 2 - 0.5)
      .attr('class', ({ isNever }) => `outline-none ${isNever ? 'fill-danger' : 'fill-current'}`)
      .on('focus', (_, { run }) => setPointed(run))
      .on('blur', () => setPointed(null));
  });

  const nearest = (event: MouseEvent): number | null => {
    const own = (event.target as Element).getAttribute('data-run');
    if (own !== null) return Number(own);
    const [x, y] = pointer(event.nativeEvent, layer.current);
    const distance = (dot: Dot): number => Math.hypot(dot.x - x, dot.y - y);
    return dots.filter((dot) => distance(dot) < REACH).sort((a, b) => distance(a) - distance(b))[0]?.run ?? null;
  };
  const watch = (run: number | null): void => {
    if (run !== null) onWatch?.(run);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step === undefined && event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    if (step === undefined) return watch(pointed);
    const next = dots[Math.max(0, Math.min(dots.length - 1, dots.indexOf(tabStop!) + step))]!;
    layer.current?.querySelector<SVGElement>(`[data-run="${next.run}"]`)?.focus();
  };

  return (
    <div className="relative">
      {/* biome-ignore lint/a11y/useSemanticElements: the dots are drawn, and a fieldset cannot hold them. */}
      <svg
        role="group"
        aria-label={label}
        width={width}
        height={shape.height + 2}
        onPointerMove={(event) => setPointed(nearest(event))}
        onPointerLeave={() => setPointed(null)}
        onClick={(event) => watch(nearest(event))}
        onKeyDown={onKeyDown}
        className={`block overflow-visible ${shown && onWatch ? 'cursor-pointer' : ''}`}
      >
        <line x2={width} y1={shape.height + 1} y2={shape.height + 1} className="stroke-line" />
        <g ref={layer} />
        {shown && (
          <circle
            cx={shown.x}
            cy={shown.y}
            r={shape.diameter / 2 + 2}
            className="pointer-events-none fill-none stroke-t1 stroke-2"
          />
        )}
      </svg>
      {shown && (
        <span
          aria-hidden="true"
          className="pointer-events-none absolute z-10 -translate-y-full rounded-control bg-inverse px-2 py-1 text-small font-semibold whitespace-nowrap text-on-inverse"
          style={{ left: shown.x, top: shown.y - 10, transform: `translateX(${(-100 * shown.x) / width}%)` }}
        >
          {textOf(shown)}
        </span>
      )}
    </div>
  );
}
