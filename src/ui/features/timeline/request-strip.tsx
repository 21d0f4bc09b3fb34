/** The clients' requests over time, on the scrubber's axis. It is a canvas, so a request costs no render and no layout. */

import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, type Ref, useEffect, useImperativeHandle, useRef } from 'react';
import { lookAt } from '../../actions/time-control.ts';
import { animateFromNow } from '../../components/animate-from-now.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useWindowHeight } from '../../state/hooks.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { onTick, TICK_MS } from '../../state/ui-tick.ts';
import type { Chapter } from './chapters.ts';
import { drawRequests, STRIP_SIZES, type Strip } from './draw-requests.ts';
import {
  barAt,
  barText,
  isTroubled,
  type RequestBar,
  requestBars,
  updatedService,
  waitingBars,
  waitingCount,
  waitingText,
} from './request-bars.ts';
import { endOf, shownOf } from './track-axis.ts';
import { TrackMap } from './track-map.ts';
import { waitAt, waitCurve, waitText } from './waiting-time.ts';

/** While time plays, the strip is drawn this rarely. In between, a linear one is squeezed, down to this scale, to stay on the axis. */
const REDRAW = { afterMs: 400, withoutNewsMs: 700, belowScale: 0.9 } as const;

export interface RequestStripHandle {
  /** Goes to the request under the pointer. Returns false if there is none. */
  pick(clientX: number): boolean;
}

interface Props {
  ref: Ref<RequestStripHandle>;
  width: number;
  chapters: readonly Chapter[];
  sizeName: keyof typeof STRIP_SIZES;
}

export default function RequestStrip({ ref, width, chapters, sizeName }: Props): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const bars = useRef<readonly RequestBar[]>([]);
  const subject = useDrawings(({ requests }) => requests);
  const theme = useCluster((state) => state.theme);
  const windowHeight = useWindowHeight();
  const size = STRIP_SIZES[sizeName];

  // biome-ignore lint/correctness/useExhaustiveDependencies: The zoom of presentation mode follows the window.
  useEffect(() => {
    const element = canvas.current!;
    const ctx = sizedContext(element, width, size);
    let drawn = { inputs: [] as unknown[], end: 0, wallMs: 0, rate: 0 };
    const isLinear = chapters.length === 1 && chapters[0]!.beats.length === 1;
    let squeezing: Animation | null = null;
    const draw = (): void => {
      const [state, history] = [useCluster.getState(), useRequestHistory.getState()];
      const { snapshot } = state;
      if (!snapshot) return;
      const { services, network } = snapshot;
      const rate = isLinear && state.time.playing && !isPast(state) && !state.isRecorded ? state.time.rate : 0;
      // This changes when the bars have moved by about a pixel.
      const length = Math.round(Math.log(endOf(state)) * 400);
      const inputs = [history, services, network?.loads, length, rate];
      if (inputs.every((input, index) => input === drawn.inputs[index])) return;
      const [end, wallMs] = [endOf(state), performance.now()];
      const scale = drawn.end / end;
      const waitMs = history === drawn.inputs[0] ? REDRAW.withoutNewsMs : REDRAW.afterMs;
      const canWait = state.time.playing && wallMs - drawn.wallMs < waitMs && scale > REDRAW.belowScale && scale <= 1;
      if (canWait && rate === drawn.rate) return;
      drawn = { inputs, end, wallMs, rate };
      const updated = services.find(({ name }) => name === subject) ?? updatedService(history, services);
      const map = new TrackMap(chapters, end);
      bars.current = requestBars(history, map, width, updated?.id);
      // In the past, the history already has these requests with their outcomes.
      const overdue = network?.loads.flatMap(({ waitingSentAt = [] }) => waitingSentAt) ?? [];
      const unended = overdue.filter(
        (at) => !isPast(state) || !history.groups.some(({ first }) => first.sentAt === at),
      );
      const waits = waitCurve(history, end).map(({ at, wait }) => ({ x: Math.round(map.shareOf(at) * width), wait }));
      const strip = {
        bars: bars.current,
        waiting: waits.length > 0 ? [] : waitingBars(unended, map, width),
        waits,
        wait: waits.length > 0 ? waitAt(history, snapshot.now) : 0,
        width,
        size,
        snapshot,
        updated,
        theme,
      };
      drawRequests(ctx, strip);
      describe(element, strip);
      squeezing?.cancel();
      squeezing = rate > 0 ? squeeze(element, end / 1000 / rate) : null;
    };
    draw();
    const stop = onTick(draw);
    return () => {
      stop();
      squeezing?.cancel();
    };
  }, [chapters, width, size, subject, theme, windowHeight]);

  const barUnder = (clientX: number): RequestBar | undefined => {
    const box = canvas.current!.getBoundingClientRect();
    return barAt(bars.current, ((clientX - box.left) / box.width) * width);
  };
  useImperativeHandle(ref, () => ({
    pick(clientX) {
      const bar = barUnder(clientX);
      if (bar) void showRequest(bar);
      return bar !== undefined;
    },
  }));
  return (
    <canvas
      ref={canvas}
      role="slider"
      tabIndex={0}
      aria-valuenow={0}
      data-drawing="requests"
      data-own-page-keys=""
      {...(subject === undefined && { 'data-control': 'history', 'data-layer': 'network' })}
      style={{ height: size.failed }}
      className="absolute bottom-[calc(100%-var(--row-top)+1px)] left-0 w-full origin-left will-change-transform outline-offset-1 contain-strict"
      onKeyDown={(event) => onKey(event, bars.current)}
      onPointerMove={({ currentTarget, clientX }) => {
        const bar = barUnder(clientX);
        currentTarget.title = bar ? barText(bar) : '';
      }}
    />
  );
}

/** Keeps the drawing on an axis that doubles its length in `doublingMs`. The browser does that off the main thread. */
function squeeze(canvas: HTMLCanvasElement, doublingMs: number): Animation {
  const steps = 10;
  const transform = Array.from(
    { length: steps + 1 },
    (_, step) => `scaleX(${doublingMs / (doublingMs + step * TICK_MS.usual)})`,
  );
  return animateFromNow(canvas, { transform }, { duration: steps * TICK_MS.usual, easing: `steps(${steps})` });
}

function sizedContext(canvas: HTMLCanvasElement, width: number, size: Strip['size']): CanvasRenderingContext2D {
  const ratio = devicePixelRatio * Math.max(1, canvas.getBoundingClientRect().height / size.failed);
  canvas.width = Math.round(width * ratio);
  canvas.height = Math.round(size.failed * ratio);
  const ctx = canvas.getContext('2d')!;
  ctx.scale(canvas.width / width, canvas.height / size.failed);
  ctx.font = `${size.font}px ${getComputedStyle(canvas).fontFamily}`;
  return ctx;
}

/** Gives screen readers the totals and the bar at the playhead. */
function describe(canvas: HTMLCanvasElement, { bars, snapshot, wait }: Strip): void {
  const { now, network } = snapshot;
  // A focused slider is read out at every change.
  if (document.activeElement === canvas && useCluster.getState().time.playing) return;
  const total = (field: 'answered' | 'slow' | 'failed'): number =>
    network?.loads.reduce((sum, load) => sum + (load[field] ?? 0), 0) ?? 0;
  const [answered, slow, failed] = [total('answered'), total('slow'), total('failed')];
  const position = positionAt(bars, now);
  const index = bars.findLastIndex(({ groups }) => groups.some(({ first }) => first.sentAt <= position));
  const totals = t`Requests over time: ${answered} answered (${slow} slow), ${failed} failed`;
  const waiting = waitingCount(snapshot);
  canvas.ariaLabel = waiting > 0 ? `${totals}, ${waitingText(waiting)}` : totals;
  if (wait > 0) canvas.ariaLabel += `. ${waitText(wait)}`;
  canvas.ariaValueMax = String(bars.length);
  canvas.ariaValueNow = String(index + 1);
  canvas.ariaValueText = bars[index] ? barText(bars[index]) : null;
}

/** A chosen request is shown at its end, while its bar stands where it was sent. */
const positionAt = (bars: readonly RequestBar[], shown: number): number =>
  bars.find(({ main }) => main.first.endedAt === shown)?.main.first.sentAt ?? shown;

async function showRequest({ main: { first } }: RequestBar): Promise<void> {
  await lookAt({ at: first.endedAt, request: first });
  useCluster.getState().select(`flow:${first.flow}`);
}

/** Arrows move by a bar, Page Up and Page Down to a slow or failed request, Home and End to the ends. */
function onKey(event: KeyboardEvent, bars: readonly RequestBar[]): void {
  const shown = positionAt(bars, shownOf(useCluster.getState()));
  const earlier = bars.filter(({ main }) => main.first.sentAt < shown);
  const later = bars.filter(({ main }) => main.first.sentAt > shown);
  const targets: Record<string, RequestBar | undefined> = {
    ArrowLeft: earlier.at(-1),
    ArrowDown: earlier.at(-1),
    ArrowRight: later[0],
    ArrowUp: later[0],
    PageDown: earlier.findLast(isTroubled),
    PageUp: later.find(isTroubled),
    Home: bars[0],
    End: bars.at(-1),
  };
  if (event.key in targets) event.preventDefault();
  const bar = targets[event.key];
  if (bar) void showRequest(bar);
}
