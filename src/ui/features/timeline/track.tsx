/**
 * The time bar's track: the whole session with its chapters (the user's actions and their effects, `chapters.ts`),
 * milestones (labelled events), outages and a draggable playhead. React renders the elements. `followTime` then
 * positions those with a `data-at` time, and the playhead, directly in the DOM, so that playing needs no render.
 */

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
import { scrubTo, seekTo } from '../../actions/time-control.ts';
import { lazyAfter, lazyWithRetry } from '../../components/lazy.tsx';
import { timeText } from '../../narration/time-text.ts';
import { type ClusterState, isPast, outagesShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useFollowed } from '../../state/followed.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useLayers } from '../../state/layers.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { onTick, TICK_MS, tickAfter } from '../../state/ui-tick.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import ChapterList from './chapter-list.tsx';
import { type Chapter, chapterAt } from './chapters.ts';
import { type Milestone, milestonesOf, placeMilestones } from './milestones.ts';
import { Rail } from './rail.tsx';
import type { RequestStripHandle } from './request-strip.tsx';
import { DRAG_THRESHOLD, newestReportedTime, newestTime, playheadTime } from './track-axis.ts';
import { TrackMap } from './track-map.ts';
import { upcomingActionChapter, useChapters, useCurrentChapter } from './use-chapters.ts';

const OutageMarks = lazyWithRetry(() => import('./outage-marks.tsx'));
const RequestTrack = lazyWithRetry(() => import('./request-track.tsx'));
const RequestStrip = lazyAfter(Promise.resolve(), () => import('./request-strip.tsx'));

const SECOND: Micros = 1_000_000;
/** The playhead is redrawn whenever it would have moved by this many pixels. */
const STEP_PIXELS = 2;
/** An outage of fewer pixels is hard to hit, so a click on it seeks to its start instead of the clicked time. */
const SHORT_OUTAGE_PIXELS = 24;
/** A pointer this many pixels above the rail is still on it. */
const RAIL_HIT_MARGIN = 3;
/** Dragging beyond this fraction of the track goes to the newest time. */
const END_SHARE = 0.995;
const MILESTONE_REFRESH_MS = 500;

function readMilestones(): Milestone[] {
  const { events, snapshot } = useCluster.getState();
  return milestonesOf(events.list, snapshot);
}

interface Props {
  /** Leaves out the chapters, so that time is to scale. A talk uses this for the band of requests. */
  isLinear?: boolean;
  className: string;
}

/** While the user follows a single request hop by hop, the track shows its steps instead of the session. */
export function Track(props: Props): JSX.Element {
  const followed = useFollowed();
  if (!followed) return <SessionTrack {...props} />;
  return (
    <div data-track="" className={props.className}>
      <Suspense fallback={null}>
        <RequestTrack followed={followed} />
      </Suspense>
    </div>
  );
}

/** Where the pointer has put the playhead. `share`, a fraction of the track, tells apart chapters of the same time. */
type Pin = { current: { share: number; at: Micros } | null };

function SessionTrack({ isLinear = false, className }: Props): JSX.Element {
  // While `isFrozen`, the chapters keep their layout, so that the track does not shift under the pointer. The states:
  //   idle     no `drag`, no `pin`, not frozen
  //   pressed  from pointer down: `drag` is set and the track is frozen. `scrub` sets `pin`, except at the track's end
  //   pinned   the pointer was released with a `pin`: still frozen, until the effect below returns to idle
  const [isFrozen, setFrozen] = useState(false);
  const pin: Pin = useRef(null);
  const isBand = useDrawings(({ requests }) => requests !== undefined);
  const requestStrip = useRef<RequestStripHandle>(null);
  const hasClients = useLayers(({ modes }) => modes.clients !== 'off');
  const hasRequests = useRequestHistory(({ groups }) => groups.length > 0) && hasClients;
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const [slider, { width }] = useElementSize<HTMLDivElement>();
  const chapters = useChapters(width, { isHeld: isFrozen, isLinear });
  const current = useCurrentChapter(chapters);
  const milestones = useThrottled(subscribeToEvents, readMilestones, MILESTONE_REFRESH_MS);
  const outages = useCluster(outagesShown);
  const mapOf = (state: ClusterState): TrackMap => new TrackMap(chapters, newestReportedTime(state));
  // Milestones (labelled events) stand in for the chapters when there is only one.
  const placeLabels = (map: TrackMap) =>
    chapters.length > 1 ? [] : placeMilestones(milestones, ({ at }) => map.shareOf(at) * width, width);
  // Subscribes only to render again when a label appears, goes or changes sides. `followTime` moves the labels.
  useCluster((state) => String(placeLabels(mapOf(state)).map(({ id, side }) => [id, side])));
  const map = mapOf(useCluster.getState());
  const placedMilestones = placeLabels(map);
  const lastMilestoneAt = useCluster(
    ({ snapshot }) => placedMilestones.findLast(({ at }) => at <= (snapshot?.now ?? 0))?.at ?? 0,
  );
  useLayoutEffect(() => (slider.current ? followTime(slider.current, chapters, width, pin) : undefined));

  const drag = useRef<{ from: number; target: EventTarget; hasMoved: boolean } | null>(null);
  // Unpins when the playhead leaves the pinned time, playback resumes, the present is shown or the actions change.
  useEffect(() => {
    if (!isFrozen) return;
    return useCluster.subscribe((state, before) => {
      const hasLeftPin = before.snapshot?.now === pin.current?.at && state.snapshot?.now !== pin.current?.at;
      const hasResumed = isPast(before) && (state.time.playing || !isPast(state));
      if (drag.current || !(hasLeftPin || hasResumed || state.pastActions !== before.pastActions)) return;
      pin.current = null;
      setFrozen(false);
    });
  }, [isFrozen]);
  const scrub = ({ clientX, currentTarget }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const share = (clientX - left) / width;
    const end = newestTime(useCluster.getState());
    const at = new TrackMap(chapters, end).timeAt(share);
    pin.current = share > END_SHARE || at >= end ? null : { share: Math.max(0, share), at };
    void scrubTo(pin.current?.at ?? Number.MAX_SAFE_INTEGER);
  };
  const isOnRail = ({ clientY, currentTarget }: PointerEvent): boolean =>
    clientY >= currentTarget.querySelector('.track-rail')!.getBoundingClientRect().top - RAIL_HIT_MARGIN;
  // A click without a drag goes to what it hits: an action, a request, a milestone, a short outage, or else the time.
  const onPointerUp = (event: PointerEvent): void => {
    if (!drag.current || drag.current.hasMoved) return;
    const target = drag.current.target as HTMLElement;
    // The track has captured the pointer, so that a drag can begin on a name.
    if (target instanceof HTMLButtonElement) return target.click();
    if (isOnRail(event) && requestStrip.current?.pick(event.clientX)) return;
    const id = target.closest<HTMLElement>('[data-event]')?.dataset.event;
    const outage = target.closest<HTMLElement>('[data-outage]');
    if (id) void seekTo({ event: Number(id) });
    else if (outage && outage.offsetWidth < SHORT_OUTAGE_PIXELS) void seekTo({ at: Number(outage.dataset.seenAt) });
    else scrub(event);
  };
  return (
    <div data-track={isBand ? 'band' : ''} className={className}>
      <div
        className="h-full cursor-pointer touch-none select-none"
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          drag.current = { from: event.clientX, target: event.target, hasMoved: false };
          pin.current = null;
          setFrozen(true);
        }}
        onPointerMove={(event) => {
          const hoversRail = !drag.current && isOnRail(event);
          event.currentTarget.title = (hoversRail && requestStrip.current?.textAt(event.clientX)) || '';
          if (!drag.current) return;
          drag.current.hasMoved ||= Math.abs(event.clientX - drag.current.from) > DRAG_THRESHOLD;
          if (drag.current.hasMoved) scrub(event);
        }}
        onPointerUp={onPointerUp}
        // Ends the press, after `onPointerUp` and also when the pointer is cancelled.
        onLostPointerCapture={() => {
          drag.current = null;
          // Collapsed actions have too few pixels for their steps, so the one that the playhead is dropped on expands.
          const kind = pin.current && chapterAt(chapters, pin.current.at).kind;
          if (kind === 'earlier' || kind === 'later') pin.current = null;
          setFrozen(pin.current !== null);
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
          {/* A label is translated by whole pixels only. With `will-change`, a fraction would blur it for good. */}
          <div className="track-row">
            {placedMilestones.map(({ id, at, label, isFailure, side }) => (
              <span
                key={id}
                data-event={id}
                title={`${timeText(at, 0)} ${label}`}
                data-at={at}
                className={`absolute h-full min-w-3 leading-6 will-change-transform hover:underline ${
                  isFailure ? 'text-danger' : 'hover:text-t1'
                } ${side === 'left' ? 'right-full' : 'left-0'}`}
              >
                {side && label}
              </span>
            ))}
          </div>
        </div>
        {chapters.length > 1 && <ChapterList chapters={chapters} current={current} />}
        <Rail segments={chapters} current={chapters.length > 1 ? current : undefined} isStep={current.story !== null}>
          {chapters.length === 1 && <div data-at={lastMilestoneAt} className="track-current w-full" />}
          <Suspense fallback={null}>{outages.length > 0 && <OutageMarks spans={outages} map={map} />}</Suspense>
          <div className="track-future" />
          {hasRequests && !isWithheld && width > 0 && (
            <RequestStrip ref={requestStrip} chapters={chapters} width={width} showsCount={isLinear} />
          )}
          {placedMilestones.map(({ id, at }) => (
            <div key={id} data-at={at} className="track-joint" />
          ))}
        </Rail>
        <div data-transient="" className="track-playhead" />
      </div>
    </div>
  );
}

/** Moves the playhead and the marks outside React, on every tick and every seek. Returns a function that stops it. */
function followTime(slider: HTMLElement, chapters: readonly Chapter[], width: number, pin: Pin): () => void {
  const track = slider.closest('[data-track]')!;
  const lastPositions = new WeakMap<Element, string>();
  // Returns true, and remembers the key, if it differs from the element's last one.
  const hasChanged = (element: Element, key: string): boolean =>
    lastPositions.get(element) !== key && Boolean(lastPositions.set(element, key));
  const updatePositions = (): void => {
    const state = useCluster.getState();
    const end = newestTime(state);
    const shown = Math.min(end, playheadTime(state));
    // The virtual time, in microseconds, that can pass until the next tick.
    const lookahead = state.time.rate * TICK_MS.most * 1000;
    const map = new TrackMap(chapters, end);
    const laterMap = new TrackMap(chapters, Math.max(end, shown + lookahead));
    const xOf = (at: Micros): number => Math.round(map.shareOf(at) * width);
    const share = pin.current?.at === shown ? pin.current.share : upcomingActionChapter(chapters, state)?.left;
    const playheadX = share === undefined ? xOf(shown) : Math.round(share * width);
    // Styles each mark itself, because a CSS variable on the track would restyle everything inside it.
    for (const mark of track.querySelectorAll<HTMLElement>('[data-at], .track-playhead, .track-future')) {
      const { at, until } = mark.dataset;
      const left = at ? xOf(Number(at)) : playheadX;
      const right = until ? width - xOf(Number(until)) : 0;
      if (!hasChanged(mark, `${left} ${right}`)) continue;
      if (until) Object.assign(mark.style, { left: `${left}px`, right: `${right}px` });
      else mark.style.transform = `translateX(${left}px)`;
    }
    // Only the playhead asks for ticks of its own. The other marks merely drift as the axis grows.
    const drift = laterMap.shareOf(shown + lookahead) - map.shareOf(shown);
    if (drift * width > STEP_PIXELS) tickAfter((lookahead * STEP_PIXELS) / (drift * width));
    const max = String(Math.floor(end / SECOND));
    const now = String(Math.floor(shown / SECOND));
    if (hasChanged(slider, `${max} ${now}`))
      Object.assign(slider, { ariaValueMax: max, ariaValueNow: now, ariaValueText: timeText(shown, 0) });
  };
  updatePositions();
  return onTick(updatePositions);
}

/**
 * Arrows move by a second (ten with Shift), Home and End to the ends. Page Up and Page Down move by an outage with
 * Shift, and otherwise by a milestone, unless they serve as a presenter's clicker.
 */
function onKey(event: KeyboardEvent, milestones: readonly Milestone[], outages: readonly OutageSpan[]): void {
  const shown = playheadTime(useCluster.getState());
  const stride = event.shiftKey ? 10 * SECOND : SECOND;
  const stops: { at: Micros; target: LookTarget }[] = event.shiftKey
    ? outages.map(({ seenAt: at }) => ({ at, target: { at } })).sort((a, b) => a.at - b.at)
    : milestones.map(({ at, id }) => ({ at, target: { event: id } }));
  const previous = stops.findLast(({ at }) => at < shown);
  const next = stops.find(({ at }) => at > shown);
  const keyActions: Record<string, () => Promise<unknown>> = {
    ArrowLeft: () => scrubTo(shown - stride),
    ArrowDown: () => scrubTo(shown - stride),
    ArrowRight: () => scrubTo(shown + stride),
    ArrowUp: () => scrubTo(shown + stride),
    PageDown: () => (previous ? seekTo(previous.target) : scrubTo(0)),
    PageUp: () => (next ? seekTo(next.target) : scrubTo(Number.MAX_SAFE_INTEGER)),
    Home: () => scrubTo(0),
    End: () => seekTo('now'),
  };
  const move = keyActions[event.key];
  if (!move) return;
  event.preventDefault();
  void move();
}
