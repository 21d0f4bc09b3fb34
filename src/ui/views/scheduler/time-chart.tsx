/** The frame of a chart over time: an axis that stays in sight, above rows that scroll. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { timeText } from '../../narration/time-text.ts';
import { clampedInto, placeLabels, shiftedCopies } from '../shared/labels/place-labels.ts';
import type { AxisMark } from './slot-lanes.ts';
import { axisStep } from './time-axis.ts';
import type { TimeWindow } from './time-window.ts';

interface Props {
  name: string;
  window: TimeWindow;
  /** Width of the row labels, left of the plot. */
  labelWidth: number;
  marks?: readonly AxisMark[];
  children: ReactNode;
}

/** An upper estimate of the width of a 12 px label. */
export const textWidth = (text: string): number => text.length * 6.8;

export function TimeChart({ name, window, labelWidth, marks, children }: Props): JSX.Element {
  const { from, now, x } = window;
  const width = x.range()[1] ?? 0;
  const step = axisStep((x.domain()[1] ?? now) - from, width);
  const ticks: number[] = [];
  for (let at = Math.ceil(from / step) * step; at <= now; at += step) ticks.push(at);
  return (
    <ScrollRegion name={name} className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto">
      <div className={`sticky top-0 z-10 bg-stage text-small ${marks ? 'h-9 in-data-compact:h-8' : 'h-5'}`}>
        {ticks
          .filter((at) => x(at) + 8 <= width)
          .map((at) => (
            <span key={at} className="absolute top-0.5 -translate-x-1/2 text-t3" style={{ left: labelWidth + x(at) }}>
              {timeText(at, 0)}
            </span>
          ))}
        {markLabels(marks ?? [], window).map(({ event, text, left }) => (
          <b key={event} className="absolute bottom-0 whitespace-nowrap" style={{ left: labelWidth + left }}>
            {text}
          </b>
        ))}
      </div>
      <div className="relative">
        {ticks.map((at) => (
          <div key={at} className="absolute inset-y-0 border-l border-line" style={{ left: labelWidth + x(at) }} />
        ))}
        {marks?.map(({ event, at, text }) => (
          <div
            key={event}
            data-hint={text}
            className="absolute inset-y-0 z-1 w-1 border-l border-dashed border-t1"
            style={{ left: labelWidth + x(at) }}
          />
        ))}
        {children}
      </div>
    </ScrollRegion>
  );
}

export type LegendItem = [label: string, mark: ReactNode];

export function Legend(props: { items: LegendItem[]; note?: string }): JSX.Element {
  return (
    <ul
      aria-label={t`Legend`}
      className="flex flex-none flex-wrap gap-x-2.5 px-4 py-1 in-data-compact:py-px text-small text-t2"
    >
      {props.items.map(([label, mark]) => (
        <li key={label} className="flex items-center gap-1 whitespace-nowrap">
          {mark}
          {label}
        </li>
      ))}
      {props.note && <li>{props.note}</li>}
    </ul>
  );
}

const LABEL_GAP = 8;
/** A label may reach this far over the names of the rows. */
const OVERHANG = 40;

/** Places the marks' labels on the axis, newest first. A label that cannot touch its mark's line is left out. */
function markLabels(marks: readonly AxisMark[], { x }: TimeWindow): (AxisMark & { left: number })[] {
  const row = { x: -OVERHANG, y: 0, w: OVERHANG + (x.range()[1] ?? 0) + LABEL_GAP, h: 1 };
  const labels = marks.map(({ at, text }, priority) => {
    const best = clampedInto({ ...row, x: x(at), w: textWidth(text) + LABEL_GAP }, row);
    return {
      priority,
      places: [...shiftedCopies(best, best.w)].filter((place) => place.x <= x(at) && x(at) <= place.x + place.w),
    };
  });
  return placeLabels(labels, [], row).flatMap((place, index) => (place ? { ...marks[index]!, left: place.x } : []));
}
