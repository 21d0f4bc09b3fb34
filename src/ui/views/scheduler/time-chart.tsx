/** The frame of a chart over time: an axis that stays in sight, above rows that scroll. */
import type { JSX, ReactNode } from 'react';
import { timeText } from '../../narration/time-text.ts';
import { axisStep } from '../canvas/time-axis.ts';
import type { Mark } from './slot-lanes.ts';
import type { TimeWindow } from './time-window.ts';

interface Props {
  name: string;
  window: TimeWindow;
  /** Width of the row labels, left of the plot. */
  labelWidth: number;
  marks?: readonly Mark[];
  children: ReactNode;
}

/** An upper estimate of the width of a 12 px label. */
export const textWidth = (text: string): number => text.length * 6.8;

export function TimeChart({ name, window, labelWidth, marks, children }: Props): JSX.Element {
  const { from, now, x } = window;
  const width = x.range()[1] ?? 0;
  const { step, decimals } = axisStep((x.domain()[1] ?? now) - from, width);
  const ticks: number[] = [];
  for (let at = Math.ceil(from / step) * step; at <= now; at += step) ticks.push(at);
  return (
    <section
      aria-label={name}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the chart.
      tabIndex={0}
      className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto"
    >
      <div className={`sticky top-0 z-10 bg-stage text-caption ${marks ? 'h-9 in-data-compact:h-8' : 'h-5'}`}>
        {ticks
          .filter((at) => x(at) + 8 <= width)
          .map((at) => (
            <span key={at} className="absolute top-0.5 -translate-x-1/2 text-t3" style={{ left: labelWidth + x(at) }}>
              {timeText(at, decimals)}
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
            title={text}
            className="absolute inset-y-0 w-1 border-l border-dashed border-t1"
            style={{ left: labelWidth + x(at) }}
          />
        ))}
        {children}
      </div>
    </section>
  );
}

/** Places the labels from the newest backwards. One that would overlap a newer one keeps only its line and tooltip. */
function markLabels(marks: readonly Mark[], { x }: TimeWindow): (Mark & { left: number })[] {
  const labels: (Mark & { left: number })[] = [];
  let free = x.range()[1] ?? 0;
  for (const mark of marks.toReversed()) {
    const left = Math.min(x(mark.at), free - textWidth(mark.text));
    if (left + textWidth(mark.text) < x(mark.at) - 8 || left < -40) continue;
    labels.push({ ...mark, left });
    free = left - 8;
  }
  return labels;
}
