/** The arrows of one group: their lines, their port labels, and the numbers of the latest request. */

import { t } from '@lingui/core/macro';
import { Fragment, type JSX } from 'react';
import type { RequestHop } from '../../../protocol/connection-view.ts';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { Followed } from '../../state/followed.ts';
import type { Point } from '../../state/geometry.ts';
import { pathOf } from '../shared/geometry.ts';
import { jagged } from '../shared/jagged.ts';
import { ArrowLabel } from './arrow-label.tsx';
import { ArrowLayer, ArrowLine, type Stroke } from './arrow-line.tsx';
import { carriesConnection, type Group, type Link, worstPort } from './diagram.ts';
import { explainLink } from './explain-link.ts';
import { LABEL_HEIGHT } from './layout/metrics.ts';
import type { PlacedArrow, PlacedGroup } from './layout/types.ts';
import { middleOf } from './line-geometry.ts';
import { byStatus, isProblem, type LinkStatus } from './link-status.ts';
import type { TestMark } from './test-marks.ts';
import type { WorkloadInfo } from './workloads.ts';

export interface Emphasis {
  readonly followed: Followed | null;
  /** The hops that a lesson asks to number. */
  readonly numberedHops: readonly RequestHop[];
  /** The link that the user has picked. */
  readonly active: Link | undefined;
  readonly testMarks: ReadonlyMap<string, TestMark>;
  onPick(link: Link | null): void;
}

const strokes: Record<LinkStatus, Stroke> = {
  failing: { colour: 'var(--danger)', width: 3 },
  flaky: { colour: 'var(--danger)', width: 2 },
  waiting: { colour: 'var(--t2)', width: 2, dash: '2 4' },
  ok: { colour: 'var(--t1)', width: 2 },
  expected: { colour: 'var(--t2)', width: 1.5 },
  idle: { colour: 'var(--line2)', width: 1.5 },
  unused: { colour: 'var(--line2)', width: 1.5, dash: '2 4' },
  off: { colour: 'var(--line2)', width: 1.5 },
};

const SEVERED: Stroke = { colour: 'var(--danger)', width: 1.5, dash: '3 5' };

/** The width of the strip along a line that takes its clicks. */
const HIT_WIDTH = 12;
/** A straight arrow of this length has space for the note "via ingress". */
const ROUTE_NOTE_WIDTH = 140;
const ZIGZAG_REACH = 32;

const hasDied = (end: WorkloadInfo | null): boolean =>
  end?.running === 0 && end.tiles.some(({ look }) => look === 'failed');

/** Returns true if a note under the arrow stays inside its group, clear of the next stack's title. */
const hasSpaceBelow = ({ points }: PlacedArrow, { h }: PlacedGroup): boolean => middleOf(points).y + LABEL_HEIGHT <= h;

export function LinkArrows(props: { group: Group; placed: PlacedGroup; emphasis: Emphasis }): JSX.Element {
  const { group, placed, emphasis } = props;
  const { active, testMarks, numberedHops } = emphasis;
  const arrows = placed.arrows.map((arrow) => {
    const link = group.links.get(arrow.id)!;
    // The index of the numbered hop that takes this arrow, or -1 if none does.
    const step = numberedHops.findLastIndex(({ connection }) => carriesConnection(link, connection));
    return { arrow, link, step, status: worstPort(link).status };
  });
  return (
    <>
      <ArrowLayer>
        {arrows
          .toSorted((a, b) => a.step - b.step || byStatus(b, a))
          .map(({ arrow, link, step, status }) => {
            // Draws it as severed despite a good status, because its last call may have succeeded before the fault.
            const isCut =
              (status === 'ok' || status === 'idle') && (link.isSplit || hasDied(link.from) || hasDied(link.to));
            const usual = isCut ? SEVERED : strokes[status];
            const isChosen = link === active || step >= 0;
            const isMarked = status !== 'off' && [link.from, link.to].every((end) => end && testMarks.has(end.name));
            const stroke = { colour: isMarked ? 'var(--danger)' : usual.colour, width: isChosen ? 3.5 : usual.width };
            const isFaint = status === 'off' || (numberedHops.length > 0 && !isChosen && !isProblem(status));
            // The dots take no pointer events, or they would catch the clicks on their arrow.
            const { headline } = explainLink(link);
            const hint = status === 'ok' || isProblem(status) ? t`${headline} Each dot is a request.` : headline;
            return (
              <g key={arrow.id} data-arrow={status} data-hint={hint} opacity={isFaint ? 0.35 : 1}>
                <ArrowLine
                  link={link}
                  points={arrow.points}
                  stroke={{ ...usual, ...stroke }}
                  hasHead={status !== 'unused'}
                />
                {/* biome-ignore lint/a11y/noStaticElementInteractions: the arrow's label does the same for the keyboard. */}
                <path
                  d={pathOf(arrow.points)}
                  fill="none"
                  strokeWidth={HIT_WIDTH}
                  pointerEvents="stroke"
                  className="cursor-pointer"
                  onClick={() => emphasis.onPick(link)}
                />
                {step < 0 && <BreakMark arrow={arrow} link={link} />}
              </g>
            );
          })}
      </ArrowLayer>
      {arrows.map(({ arrow, link, step }) => (
        <Fragment key={arrow.id}>
          {step < 0 && hasSpaceBelow(arrow, placed) && <IngressNote arrow={arrow} link={link} />}
          <ArrowLabel arrow={arrow} link={link} step={step} emphasis={emphasis} />
        </Fragment>
      ))}
    </>
  );
}

/** A zigzag marks an arrow that a partition cuts, and a cross one that fails for another reason. */
function BreakMark({ arrow, link }: { arrow: PlacedArrow; link: Link }): JSX.Element | null {
  const { status, connection } = worstPort(link);
  // An overloaded service gets no cross, because the way to it is not broken.
  const isBroken = status === 'failing' && connection?.lastFailure?.drop !== 'overloaded';
  if (!isBroken && !link.isSplit) return null;
  const { x, y } = middleOf(arrow.points);
  const isUpright = arrow.points.every((point) => point.x === x);
  const across = [-ZIGZAG_REACH, ZIGZAG_REACH].map((by) => (isUpright ? { x: x + by, y } : { x, y: y + by }));
  return (
    <path
      data-break={link.isSplit ? 'partition' : 'failure'}
      d={link.isSplit ? pathOf(jagged(across)) : `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`}
      fill="none"
      stroke="var(--danger)"
      strokeWidth={2.5}
    />
  );
}

/** Writes "via ingress" under a long, straight arrow from the clients to a service with only ingress ports. */
function IngressNote({ arrow: { points, label }, link }: { arrow: PlacedArrow; link: Link }): JSX.Element | null {
  const color = useCluster(({ theme }) => networkColour('ingress', theme));
  const [start, end] = points as [Point, Point];
  const { x, y } = middleOf(points);
  const isIngress = link.from === null && link.to?.ports.every(({ mode }) => mode === 'ingress');
  const isLabelAbove = label !== null && label.y + label.h <= y + 1;
  if (!isIngress || !isLabelAbove || points.length > 2 || end.x - start.x < ROUTE_NOTE_WIDTH) return null;
  return (
    <span
      data-hint={t`Routing mesh: it takes a request from any node to a task`}
      className="absolute -translate-x-1/2 whitespace-nowrap"
      style={{ left: x, top: y + 6, color }}
    >
      {t`via ingress`}
    </span>
  );
}
