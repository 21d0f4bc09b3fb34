/** The line of the time bar's track, with a rounded segment per chapter. `track.css` has the order of its layers. */
import type { JSX, ReactNode } from 'react';
import './track.css';

/** A part of the track, in fractions of its width. */
export interface TrackSpan {
  left: number;
  width: number;
}

/** A segment below this fraction of the track is narrower than the gap between two, and is not drawn. */
export const MIN_SEGMENT_SHARE = 0.003;

interface Props {
  segments: readonly TrackSpan[];
  /** The blue segment, if the children do not draw it. */
  current: TrackSpan | undefined;
  /** The current segment is a narrated step, and stays blue during an outage. */
  isStep: boolean;
  /** Further layers. One of them is the `track-future`, which begins at the playhead. */
  children: ReactNode;
}

export function Rail({ segments, current, isStep, children }: Props): JSX.Element {
  const starts = new Set([0, ...segments.filter(({ width }) => width >= MIN_SEGMENT_SHARE).map(({ left }) => left)]);
  return (
    <div className="track-rail">
      {current && (
        <div
          className="track-current"
          data-is-step={isStep || undefined}
          style={{ left: `${100 * current.left}%`, width: `${100 * current.width}%` }}
        />
      )}
      {children}
      {[...starts].map((left) => (
        <div key={left} className="track-joint" style={{ left: `${100 * left}%` }} />
      ))}
      <div className="track-joint left-[calc(100%+3px)]" />
    </div>
  );
}
