/** The scrubber's track: the whole session from its start to the newest moment, with milestones and a draggable playhead. */
import { t } from '@lingui/core/macro';
import { type KeyboardEvent, type PointerEvent, Suspense, useEffect, useRef } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { OutageSpan } from '../../../protocol/outage-span.ts';
import type { LookTarget } from '../../../protocol/worker-messages.ts';
import { lookAt, scrubTo } from '../../actions/time-control.ts';
import { lazyAfter, lazyWithRetry } from '../../components/lazy.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCapability } from '../../state/capabilities.ts';
import { isPast, outagesShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { onTick, tickAfter } from '../../state/ui-tick.ts';
import { useElementSize } from '../../views/canvas/element-size.ts';
import { type Milestone, milestonesOf, placeMilestones } from './milestones.ts';
import type { RequestStripHandle } from './request-strip.tsx';
import { axisKey, endOf, reportedEndOf, shownOf } from './track-axis.ts';

const OutageMarks = lazyWithRetry(() => import('./outage-marks.tsx'));
const RequestStrip = lazyAfter(Promise.resolve(), () => import('./request-strip.tsx'));

const SECOND: Micros = 1_000_000;
/** A pointer that moves less than this many pixels has clicked, not dragged. */
const CLICK_SLACK = 4;
/** A mark is moved when it is this far from its place. */
const STEP_PIXELS = 2;

const positionOf = (at: Micros, end: Micros): string => `${100 * Math.min(1, at / end)}%`;

function readMilestones(): Milestone[] {
  const { events, snapshot } = useCluster.getState();
  return milestonesOf(events.list, snapshot);
}

interface Props {
  hasLargeStrip: boolean;
  onDragging: (isDragging: boolean) => void;
}

export function Track({ hasLargeStrip, onDragging }: Props) {
  const strip = useRef<RequestStripHandle>(null);
  const hasTraffic = useCapability('traffic');
  const hasRequests = useRequestHistory(({ groups }) => groups.length > 0);
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const [slider, { width }] = useElementSize<HTMLDivElement>();
  const milestones = useThrottled(subscribeToEvents, readMilestones, 500);
  const outages = useCluster(outagesShown);
  // Outages are placed again whenever the session has grown by 3 %, and labels when their sides change. In between only their CSS position follows.
  useCluster((state) => {
    const length = reportedEndOf(state);
    if (outages.length > 0) return Math.round(Math.log(length) * 32);
    return String(placeMilestones(milestones, length, width).map(({ id, side }) => [id, side]));
  });
  const end = reportedEndOf(useCluster.getState());
  const placed = placeMilestones(milestones, end, width);
  useEffect(() => (slider.current ? followTime(slider.current, width) : undefined), [slider, width]);

  const drag = useRef<{ from: number; target: EventTarget; hasMoved: boolean } | null>(null);
  const scrub = ({ clientX, currentTarget }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const share = (clientX - left) / width;
    void scrubTo(share > 0.995 ? Number.MAX_SAFE_INTEGER : share * endOf(useCluster.getState()));
  };
  const onPointerUp = (event: PointerEvent) => {
    if (!drag.current || drag.current.hasMoved) return;
    if (drag.current.target instanceof HTMLCanvasElement && strip.current?.pick(event.clientX)) return;
    const id = (drag.current.target as HTMLElement).closest<HTMLElement>('[data-event]')?.dataset.event;
    if (id) void lookAt({ event: Number(id) });
    else scrub(event);
  };
  return (
    <div className="relative mx-3 min-w-10 flex-1">
      <div
        className="cursor-pointer touch-none select-none"
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          drag.current = { from: event.clientX, target: event.target, hasMoved: false };
          onDragging(true);
        }}
        onPointerMove={(event) => {
          if (!drag.current) return;
          drag.current.hasMoved ||= Math.abs(event.clientX - drag.current.from) > CLICK_SLACK;
          if (drag.current.hasMoved) scrub(event);
        }}
        onPointerUp={onPointerUp}
        onLostPointerCapture={() => {
          drag.current = null;
          onDragging(false);
        }}
      >
        <div
          ref={slider}
          role="slider"
          tabIndex={0}
          aria-label={t`Playhead`}
          aria-valuemin={0}
          aria-valuenow={0}
          className={`relative h-9 rounded-control contain-layout contain-size phone:h-11 ${hasTraffic ? '*:mt-[7px]' : ''}`}
          onKeyDown={(event) => onKey(event, milestones, outages)}
        >
          <div className="absolute inset-x-0 top-1/2 h-[3px] -translate-y-1/2 rounded-full bg-line2" />
          {placed.map(({ id, at, label, isFailure, side }) => (
            <span
              key={id}
              data-event={id}
              title={`${timeText(at, 0)} ${label}`}
              data-at={at}
              style={{ transform: shiftOf(at, end, width) }}
              className={`absolute top-1/2 left-0 will-change-transform flex h-3.5 -translate-y-1/2 items-center gap-1.5 text-small whitespace-nowrap hover:text-t1 ${
                isFailure ? 'text-danger' : 'text-t2'
              } ${side === null ? '-translate-x-1/2' : 'bg-chrome px-1'} ${
                side === 'left' ? 'ml-[9px] -translate-x-full flex-row-reverse' : side === 'right' ? '-ml-[9px]' : ''
              }`}
            >
              <span className="size-2.5 flex-none rounded-full bg-current" />
              {side && label}
            </span>
          ))}
          <div
            data-transient=""
            className="absolute top-1/2 left-full size-4 -translate-1/2 rounded-full border-2 border-chrome bg-t1"
          />
        </div>
        {hasRequests && !isWithheld && width > 0 && <RequestStrip ref={strip} width={width} isLarge={hasLargeStrip} />}
      </div>
      <Suspense fallback={null}>{outages.length > 0 && <OutageMarks spans={outages} end={end} />}</Suspense>
    </div>
  );
}

/** The milestones drift all the time. A transform moves them without a layout or a repaint. */
const shiftOf = (at: Micros, end: Micros, width: number): string =>
  `translateX(${Math.round(Math.min(1, at / end) * width)}px)`;

/** Writes the shown moment and the session's length into the slider on every beat. Returns a function that stops it. */
function followTime(slider: HTMLElement, width: number): () => void {
  let written = '';
  const write = () => {
    const state = useCluster.getState();
    const end = endOf(state);
    const shown = Math.min(end, shownOf(state));
    const marks = [...slider.parentElement!.querySelectorAll<HTMLElement>('[data-at], [data-transient]')];
    // The playhead moves only in the past. At the newest moment, the latest mark drifts fastest.
    const moments = marks.map(({ dataset }) => Number(dataset.at ?? 0));
    const fastest = isPast(state) ? 1 : Math.max(...moments) / end;
    tickAfter((STEP_PIXELS * end) / (width * fastest));
    const key = `${axisKey(state)} ${Math.floor(shown / SECOND)}`;
    if (key === written) return;
    written = key;
    // A custom property on the slider would restyle everything inside it.
    for (const mark of marks) {
      const { at = shown, until, event } = mark.dataset;
      if (event) mark.style.transform = shiftOf(Number(at), end, width);
      else mark.style.left = positionOf(Number(at), end);
      if (until) mark.style.right = positionOf(Math.max(0, end - Number(until)), end);
    }
    slider.ariaValueMax = String(Math.floor(end / SECOND));
    slider.ariaValueNow = String(Math.floor(shown / SECOND));
    slider.ariaValueText = timeText(shown, 0);
  };
  write();
  return onTick(write);
}

/** Arrows move by a second (ten with Shift), Page Up and Page Down by a milestone (an outage with Shift), Home and End to the ends. */
function onKey(event: KeyboardEvent, milestones: readonly Milestone[], outages: readonly OutageSpan[]): void {
  const shown = shownOf(useCluster.getState());
  const stride = event.shiftKey ? 10 * SECOND : SECOND;
  const stops: { at: Micros; target: LookTarget }[] = event.shiftKey
    ? outages.map(({ seenAt: at }) => ({ at, target: { at } })).sort((a, b) => a.at - b.at)
    : milestones.map(({ at, id }) => ({ at, target: { event: id } }));
  const goTo = (stop: { target: LookTarget } | undefined, otherwise: Micros) =>
    stop ? lookAt(stop.target) : scrubTo(otherwise);
  const moves: Record<string, () => Promise<unknown>> = {
    ArrowLeft: () => scrubTo(shown - stride),
    ArrowDown: () => scrubTo(shown - stride),
    ArrowRight: () => scrubTo(shown + stride),
    ArrowUp: () => scrubTo(shown + stride),
    PageDown: () =>
      goTo(
        stops.findLast(({ at }) => at < shown),
        0,
      ),
    PageUp: () =>
      goTo(
        stops.find(({ at }) => at > shown),
        Number.MAX_SAFE_INTEGER,
      ),
    Home: () => scrubTo(0),
    End: () => lookAt('now'),
  };
  const move = moves[event.key];
  if (!move) return;
  event.preventDefault();
  void move();
}
