/** The arrows of one group: their lines, their port labels, and the numbers of the latest request. */
import { t } from '@lingui/core/macro';
import { MonitorSmartphone, X } from 'lucide-react';
import type { JSX } from 'react';
import type { RequestHop } from '../../../protocol/connection-view.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { Followed } from '../../state/followed.ts';
import { carries, type Group, isInferred, type Link, worstPort } from './diagram.ts';
import { explainLink } from './explain-link.ts';
import { portsText } from './graph.ts';
import { LABEL_HEIGHT } from './layout/metrics.ts';
import type { PlacedArrow, PlacedGroup, Point, Rect } from './layout/types.ts';
import { headPath, linePath, middleOf } from './line-geometry.ts';
import { INFERRED_DASH } from './line-legend.tsx';
import { byStatus, isProblem, type LinkStatus } from './link-status.ts';
import { isSevered, recededLinks } from './prominence.ts';
import { rectStyle } from './rect-style.ts';
import type { TestMark } from './test-marks.ts';

export interface Emphasis {
  readonly followed: Followed | null;
  /** The hops that a lesson asks to number. */
  readonly trail: readonly RequestHop[];
  /** The link that the user has picked. */
  readonly active: Link | undefined;
  readonly testMarks: ReadonlyMap<string, TestMark>;
  onPick(link: Link): void;
}

const strokes: Record<LinkStatus, { colour: string; width: number; dash?: string }> = {
  failing: { colour: 'var(--danger)', width: 3 },
  flaky: { colour: 'var(--danger)', width: 2 },
  waiting: { colour: 'var(--t2)', width: 2, dash: '2 4' },
  ok: { colour: 'var(--t1)', width: 2 },
  expected: { colour: 'var(--t2)', width: 1.5 },
  idle: { colour: 'var(--line2)', width: 1.5 },
  unused: { colour: 'var(--line2)', width: 1.5, dash: '2 4' },
  off: { colour: 'var(--line2)', width: 1.5 },
};

const SEVERED = { colour: 'var(--danger)', width: 1.5, dash: '3 5' } as const;

/** The width of the strip along a line that takes its clicks. */
const HIT_WIDTH = 12;
/** A straight arrow of this length can say which network it takes. */
const ROUTE_NOTE_WIDTH = 140;

export function LinkArrows(props: { group: Group; placed: PlacedGroup; emphasis: Emphasis }): JSX.Element {
  const { group, placed, emphasis } = props;
  const { active, testMarks, trail } = emphasis;
  const receded = recededLinks(group);
  const arrows = placed.arrows.map((arrow) => {
    const link = group.links.get(arrow.id)!;
    const steps = trail.flatMap(({ connection }, step) => (carries(link, connection) ? step : []));
    return { arrow, link, steps, status: worstPort(link).status };
  });
  return (
    <>
      <svg
        aria-hidden="true"
        width={placed.width}
        height={placed.height}
        className="pointer-events-none absolute overflow-visible"
      >
        {arrows
          .toSorted((a, b) => a.steps.length - b.steps.length || byStatus(b, a))
          .map(({ arrow: { id, points }, link, steps, status }) => {
            // Its last call may have succeeded before the fault.
            const isCut = (status === 'ok' || status === 'idle') && isSevered(link);
            const stroke = isCut ? SEVERED : strokes[status];
            const isFollowed = link === active || steps.length > 0;
            const isMarked = status !== 'off' && [link.from, link.to].every((end) => end && testMarks.has(end.name));
            const isOfStory = receded.size > 0 && !receded.has(link) && !isProblem(status) && !isCut;
            const resting = isMarked ? 'var(--danger)' : isOfStory && status === 'idle' ? 'var(--t2)' : stroke.colour;
            const colour = isFollowed && !isProblem(status) ? 'var(--accent)' : resting;
            const standsOut = link === active || isProblem(status);
            const isFaint =
              status === 'off' || ((trail.length > 0 || receded.has(link)) && steps.length === 0 && !standsOut);
            // The dots take no pointer events, or they would catch the clicks on their arrow.
            const { headline } = explainLink(link);
            const hint = status === 'ok' || isProblem(status) ? t`${headline} Each dot is a request.` : headline;
            const hasHead = status !== 'unused';
            return (
              <g key={id} data-arrow={status} data-hint={hint} opacity={isFaint ? 0.35 : 1}>
                <path
                  d={linePath(points, hasHead)}
                  fill="none"
                  stroke={colour}
                  strokeWidth={link === active ? 3.5 : stroke.width + Number(isOfStory)}
                  strokeDasharray={isInferred(link) ? INFERRED_DASH : stroke.dash}
                />
                {/* biome-ignore lint/a11y/noStaticElementInteractions: the arrow's label does the same for the keyboard. */}
                <path
                  d={linePath(points, false)}
                  fill="none"
                  strokeWidth={HIT_WIDTH}
                  pointerEvents="stroke"
                  className="cursor-pointer"
                  onClick={() => emphasis.onPick(link)}
                />
                {hasHead && <path d={headPath(points)} fill={colour} />}
              </g>
            );
          })}
      </svg>
      {arrows.map(({ arrow, link, steps, status }) =>
        steps.length > 0 ? (
          <StepNumber key={arrow.id} at={middleOf(arrow.points)} step={steps.at(-1)!} link={link} emphasis={emphasis} />
        ) : (
          <PortLabel key={arrow.id} arrow={arrow} link={link} status={status} emphasis={emphasis} />
        ),
      )}
    </>
  );
}

/** The symbols at which stubs from the clients begin. */
export function ClientSymbols({ placed }: { placed: PlacedGroup }): JSX.Element {
  return (
    <>
      {placed.arrows.map(
        ({ id, origin }) =>
          origin && (
            <MonitorSmartphone
              key={id}
              data-hint={t`Clients outside the cluster`}
              aria-hidden="true"
              className="absolute text-t2"
              style={rectStyle(origin)}
            />
          ),
      )}
    </>
  );
}

function PortLabel(props: { arrow: PlacedArrow; link: Link; status: LinkStatus; emphasis: Emphasis }): JSX.Element {
  const { arrow, link, status, emphasis } = props;
  const { headline, detail } = explainLink(link);
  const ports = portsText(link);
  const middle = middleOf(arrow.points);
  const ingressColour = useCluster(({ theme }) => networkColour('ingress', theme));
  const [start, end] = arrow.points as [Point, Point];
  const isIngress = link.from === null && link.to?.ports.every(({ mode }) => mode === 'ingress');
  const isLabelAbove = arrow.label !== null && arrow.label.y + arrow.label.height <= middle.y + 1;
  const hasRoomForRoute = isIngress && arrow.points.length === 2 && end.x - start.x >= ROUTE_NOTE_WIDTH && isLabelAbove;
  // The way to an overloaded service is not broken.
  const isBroken = status === 'failing' && link.ports[0]!.connection?.lastFailure?.drop !== 'overloaded';
  const isActive = link === emphasis.active;
  // A label without a place of its own appears over its line while it is chosen or has the focus.
  const width = ports.length * 8 + 8;
  const rect = arrow.label ?? { x: middle.x - width / 2, y: middle.y - LABEL_HEIGHT / 2, width, height: LABEL_HEIGHT };
  const unplaced = isActive ? 'z-2' : 'pointer-events-none z-2 not-focus-visible:opacity-0';
  return (
    <>
      {isBroken && <Cross at={middle} label={arrow.label} />}
      {hasRoomForRoute && (
        <span
          data-hint={t`Routing mesh: it takes a request from any node to a task`}
          className="absolute -translate-x-1/2 text-small whitespace-nowrap"
          style={{ left: middle.x, top: middle.y + 6, color: ingressColour }}
        >
          {t`via ingress`}
        </span>
      )}
      <Tooltip content={`${headline} ${detail}`}>
        <button
          type="button"
          data-status={status}
          aria-label={`${ports} ${headline}`}
          aria-pressed={isActive}
          onClick={() => emphasis.onPick(link)}
          className={`group absolute flex ${arrow.label ? 'z-1' : unplaced} ${isLabelAbove ? 'items-start' : 'items-center'}`}
          style={rectStyle(rect)}
        >
          <span
            className={`w-full rounded-full text-center font-mono text-caption leading-[18px] ${status === 'off' ? 'line-through' : ''} ${isProblem(status) ? 'bg-danger font-bold text-on-inverse' : 'bg-card text-t2 group-hover:bg-raise group-aria-pressed:bg-accent group-aria-pressed:text-on-inverse'}`}
          >
            {ports}
          </span>
        </button>
      </Tooltip>
    </>
  );
}

/** Marks a failing arrow, unless its label lies on the same spot. */
function Cross({ at, label }: { at: Point; label: Rect | null }): JSX.Element | null {
  const isCovered =
    label &&
    Math.abs(label.y + label.height / 2 - at.y) < 8 &&
    Math.abs(label.x + label.width / 2 - at.x) < label.width / 2 + 7;
  if (isCovered) return null;
  return (
    <X
      data-hint={t`These calls fail`}
      size={14}
      strokeWidth={4}
      aria-hidden="true"
      className="absolute text-danger"
      style={{ left: at.x - 7, top: at.y - 7 }}
    />
  );
}

/** An arrow that the request took several times shows the last of these steps. */
function StepNumber(props: { at: Point; step: number; link: Link; emphasis: Emphasis }): JSX.Element {
  const { at, step, link, emphasis } = props;
  const number = step + 1;
  const hasFailed = emphasis.trail[step]!.outcome?.ok === false;
  return (
    <button
      type="button"
      aria-label={t`Step ${number}`}
      data-hint={t`Step ${number} of the request`}
      aria-pressed={link === emphasis.active}
      onClick={() => emphasis.onPick(link)}
      className={`absolute z-1 rounded-full text-small leading-none font-bold text-on-inverse ${hasFailed ? 'bg-danger' : 'bg-accent'}`}
      style={rectStyle({
        x: at.x - LABEL_HEIGHT / 2,
        y: at.y - LABEL_HEIGHT / 2,
        width: LABEL_HEIGHT,
        height: LABEL_HEIGHT,
      })}
    >
      {number}
    </button>
  );
}
