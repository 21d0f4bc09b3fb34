/** The scrubber's track: the whole session from its start to the newest moment, with chapters, milestones and a draggable playhead. */

import { t } from '@lingui/core/macro';
import {
  type JSX,
  type KeyboardEvent,
  type PointerEvent,
  Suspense,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { OutageSpan } from '../../../protocol/outage-span.ts';
import type { LookTarget } from '../../../protocol/worker-messages.ts';
import { lookAt, scrubTo } from '../../actions/time-control.ts';
import { lazyAfter, lazyWithRetry } from '../../components/lazy.tsx';
import { timeText } from '../../narration/time-text.ts';
import { type ClusterState, isPast, outagesShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { useFollowed } from '../../state/followed.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { onTick, TICK_MS, tickAfter } from '../../state/ui-tick.ts';
import { useElementSize } from '../../views/canvas/element-size.ts';
import ChapterList, { nextAction } from './chapter-list.tsx';
import type { Chapter } from './chapters.ts';
import { type Milestone, milestonesOf, placeMilestones } from './milestones.ts';
import type { RequestStripHandle } from './request-strip.tsx';
import { CLICK_SLACK, endOf, reportedEndOf, shownOf } from './track-axis.ts';
import { TrackMap } from './track-map.ts';
import { useChapters } from './use-chapters.ts';
import { hasWaits } from './waiting-time.ts';
import './track.css';

const OutageMarks = lazyWithRetry(() => import('./outage-marks.tsx'));
const RequestTrack = lazyWithRetry(() => import('./request-track.tsx'));
const RequestStrip = lazyAfter(Promise.resolve(), () => import('./request-strip.tsx'));

const SECOND: Micros = 1_000_000;
/** The playhead is moved when it is this far from its place. */
const STEP_PIXELS = 2;

function readMilestones(): Milestone[] {
  const { events, snapshot } = useCluster.getState();
  return milestonesOf(events.list, snapshot);
}

export type TrackHeight = 'tall' | 'low' | 'thin';

const STRIPS = {
  tall: { usual: 'small', withPlot: 'medium' },
  low: { usual: 'small', withPlot: 'small' },
  thin: { usual: 'thin', withPlot: 'small' },
} as const;

interface Props {
  height: TrackHeight;
  hasLargeStrip: boolean;
  /** Leaves out the chapters. */
  isLinear?: boolean;
  className: string;
}

export function Track(props: Props): JSX.Element {
  const followed = useFollowed();
  if (!followed) return <SessionTrack {...props} />;
  return (
    <div data-track={props.height} className={`isolate ${props.className}`}>
      <Suspense fallback={null}>
        <RequestTrack followed={followed} />
      </Suspense>
    </div>
  );
}

/** Where the pointer has put the handle. The time alone does not say, because an action's name can span none. */
type Pin = { current: { share: number; at: Micros } | null };

function SessionTrack({ height, hasLargeStrip, isLinear = false, className }: Props) {
  const [isHeld, setHeld] = useState(false);
  const pin: Pin = useRef(null);
  const hasPlot = useRequestHistory(hasWaits);
  const strip = useRef<RequestStripHandle>(null);
  const hasRequests = useRequestHistory(({ groups }) => groups.length > 0);
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const [slider, { width }] = useElementSize<HTMLDivElement>();
  const chapters = useChapters(width, { isHeld, isLinear, hasPlot });
  const milestones = useThrottled(subscribeToEvents, readMilestones, 500);
  const outages = useCluster(outagesShown);
  const mapOf = (state: ClusterState): TrackMap => new TrackMap(chapters, reportedEndOf(state));
  const place = (map: TrackMap) =>
    chapters.length > 1 ? [] : placeMilestones(milestones, ({ at }) => map.shareOf(at) * width, width);
  // Labels are placed again when their sides change. `followTime` moves them.
  useCluster((state) => String(place(mapOf(state)).map(({ id, side }) => [id, side])));
  const map = mapOf(useCluster.getState());
  useLayoutEffect(() => (slider.current ? followTime(slider.current, chapters, width, pin) : undefined));

  const drag = useRef<{ from: number; target: EventTarget; hasMoved: boolean } | null>(null);
  // The chapters stay as they are after a drag, until something else moves the playhead.
  useEffect(() => {
    if (!isHeld) return;
    return useCluster.subscribe((state, before) => {
      const hasLeft = before.snapshot?.now === pin.current?.at && state.snapshot?.now !== pin.current?.at;
      const goesOn = isPast(before) && (state.time.playing || !isPast(state));
      if (drag.current || !(hasLeft || goesOn || state.pastActions !== before.pastActions)) return;
      pin.current = null;
      setHeld(false);
    });
  }, [isHeld]);
  const scrub = ({ clientX, currentTarget }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const share = (clientX - left) / width;
    const end = endOf(useCluster.getState());
    const at = new TrackMap(chapters, end).timeAt(share);
    pin.current = share > 0.995 || at >= end ? null : { share: Math.max(0, share), at };
    void scrubTo(pin.current?.at ?? Number.MAX_SAFE_INTEGER);
  };
  const onPointerUp = (event: PointerEvent) => {
    if (!drag.current || drag.current.hasMoved) return;
    if (drag.current.target instanceof HTMLCanvasElement && strip.current?.pick(event.clientX)) return;
    const id = (drag.current.target as HTMLElement).closest<HTMLElement>('[data-event]')?.dataset.event;
    // The track has captured the pointer, so that a drag can begin on a name.
    if (drag.current.target instanceof HTMLButtonElement) drag.current.target.click();
    else if (id) void lookAt({ event: Number(id) });
    else scrub(event);
  };
  return (
    <div data-track={height} data-plot={(hasPlot && !hasLargeStrip) || undefined} className={`isolate ${className}`}>
      <div
        className="h-full cursor-pointer touch-none select-none"
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          drag.current = { from: event.clientX, target: event.target, hasMoved: false };
          pin.current = null;
          setHeld(true);
        }}
        onPointerMove={(event) => {
          if (!drag.current) return;
          drag.current.hasMoved ||= Math.abs(event.clientX - drag.current.from) > CLICK_SLACK;
          if (drag.current.hasMoved) scrub(event);
        }}
        onPointerUp={onPointerUp}
        onLostPointerCapture={() => {
          drag.current = null;
          setHeld(pin.current !== null);
        }}
      >
        <div
          ref={slider}
          role="slider"
          tabIndex={0}
          aria-label={t`Playhead`}
          aria-valuemin={0}
          aria-valuenow={0}
          className="relative h-full rounded-control outline-offset-0 contain-layout contain-size"
          onKeyDown={(event) => onKey(event, milestones, outages)}
        >
          <div className="track-row">
            <div className="absolute inset-x-0 top-1/2 h-[3px] -translate-y-1/2 rounded-full bg-line2" />
            {place(map).map(({ id, at, label, isFailure, side }) => (
              <span
                key={id}
                data-event={id}
                title={`${timeText(at, 0)} ${label}`}
                data-at={at}
                className={`absolute top-1/2 left-0 will-change-transform flex h-3.5 -translate-y-1/2 items-center gap-1.5 text-small whitespace-nowrap hover:text-t1 ${
                  isFailure ? 'text-danger' : 'text-t2'
                } ${side === null ? '-translate-x-1/2' : 'bg-card px-1'} ${
                  side === 'left' ? 'ml-[9px] -translate-x-full flex-row-reverse' : side === 'right' ? '-ml-[9px]' : ''
                }`}
              >
                <span className="size-2.5 flex-none rounded-full bg-current" />
                {side && label}
              </span>
            ))}
          </div>
        </div>
        {chapters.length > 1 && <ChapterList chapters={chapters} />}
        {hasRequests && !isWithheld && width > 0 && (
          <RequestStrip
            ref={strip}
            chapters={chapters}
            width={width}
            sizeName={hasLargeStrip ? 'large' : STRIPS[height][hasPlot ? 'withPlot' : 'usual']}
          />
        )}
        <div data-transient="" className="track-playhead" />
      </div>
      <Suspense fallback={null}>{outages.length > 0 && <OutageMarks spans={outages} map={map} />}</Suspense>
    </div>
  );
}

/** Moves the playhead and the marks outside React, on every tick and every seek. Returns a function that stops it. */
function followTime(slider: HTMLElement, chapters: readonly Chapter[], width: number, pin: Pin): () => void {
  const track = slider.closest('[data-track]')!;
  const written = new WeakMap<Element, string>();
  const isNew = (element: Element, key: string): boolean =>
    written.get(element) !== key && Boolean(written.set(element, key));
  const write = (): void => {
    const state = useCluster.getState();
    const end = endOf(state);
    const shown = Math.min(end, shownOf(state));
    const ahead = state.time.rate * TICK_MS.most * 1000;
    const [map, later] = [new TrackMap(chapters, end), new TrackMap(chapters, Math.max(end, shown + ahead))];
    const xOf = (at: Micros): number => Math.round(map.shareOf(at) * width);
    const share = pin.current?.at === shown ? pin.current.share : nextAction(chapters, state)?.left;
    const handle = share === undefined ? xOf(shown) : Math.round(share * width);
    // A custom property on the track would restyle everything inside it.
    for (const mark of track.querySelectorAll<HTMLElement>('[data-at], .track-playhead')) {
      const { at, until } = mark.dataset;
      const [left, right] = [at ? xOf(Number(at)) : handle, until ? width - xOf(Number(until)) : 0];
      if (!isNew(mark, `${left} ${right}`)) continue;
      if (until) Object.assign(mark.style, { left: `${left}px`, right: `${right}px` });
      else mark.style.transform = `translateX(${left}px)`;
    }
    // Only the playhead asks for ticks of its own. The other marks merely drift as the axis grows.
    const drift = later.shareOf(shown + ahead) - map.shareOf(shown);
    if (drift * width > STEP_PIXELS) tickAfter((ahead * STEP_PIXELS) / (drift * width));
    const [max, now] = [String(Math.floor(end / SECOND)), String(Math.floor(shown / SECOND))];
    if (isNew(slider, `${max} ${now}`))
      Object.assign(slider, { ariaValueMax: max, ariaValueNow: now, ariaValueText: timeText(shown, 0) });
  };
  write();
  return onTick(write);
}

/**
 * Arrows move by a second (ten with Shift), Home and End to the ends. Page Up and Page Down move by an outage with Shift,
 * and by a milestone where the clicker does not take them.
 */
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
