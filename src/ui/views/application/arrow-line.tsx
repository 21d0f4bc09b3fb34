/** Draws the line and the head of an arrow between two boxes of the diagram. */
import type { JSX, ReactNode } from 'react';
import { lengthOf, type Polyline, pathOf, pointAlong, roundedPathOf, withArrowhead } from '../shared/geometry.ts';
import { isInferred, type Link } from './diagram.ts';
import { INFERRED_DASH } from './line-legend.tsx';

export interface Stroke {
  readonly colour: string;
  readonly width: number;
  readonly dash?: string;
}

/** The line ends inside its head, so that a wide line leaves the tip sharp. */
const INSIDE_HEAD = 6;

/** The SVG element that holds a group's arrows. It covers the whole group. */
export const ArrowLayer = ({ children }: { children: ReactNode }): JSX.Element => (
  <svg aria-hidden="true" className="pointer-events-none absolute size-full overflow-visible">
    {children}
  </svg>
);

export function ArrowLine(props: { link: Link; points: Polyline; stroke: Stroke; hasHead: boolean }): JSX.Element {
  const { link, points, stroke, hasHead } = props;
  const line = hasHead ? points.with(-1, pointAlong(points, lengthOf(points) - INSIDE_HEAD)) : points;
  return (
    <>
      <path
        d={roundedPathOf(line)}
        fill="none"
        stroke={stroke.colour}
        strokeWidth={stroke.width}
        strokeDasharray={isInferred(link) ? INFERRED_DASH : stroke.dash}
      />
      {hasHead && <path d={pathOf(withArrowhead(points).slice(-3))} fill={stroke.colour} />}
    </>
  );
}
