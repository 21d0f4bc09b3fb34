/**
 * Shows the clients' requests on the time bar's track. It is a canvas, so a request costs no render and no layout. It
 * usually marks only failures. A lesson or talk can ask for the "band", which draws every request.
 */

import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, type Ref, useEffect, useImperativeHandle, useRef } from 'react';
import { seekTo } from '../../actions/time-control.ts';
import { animateFromNow } from '../../components/animate-from-now.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useWindowHeight } from '../../state/hooks.ts';
import { useRequestCount, useRequestPeriod, useStepCount } from '../../state/request-count.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { onTick, TICK_MS } from '../../state/ui-tick.ts';
import type { Chapter } from './chapters.ts';
import { drawBand, drawFailures, type StripState } from './draw-requests.ts';
import {
  barAt,
  barText,
  failedSpans,
  failureAt,
  isSlowOrFailed,
  type RequestBar,
  requestBars,
  updatedService,
} from './request-bars.ts';
import { newestTime, playheadTime } from './track-axis.ts';
import { TrackMap } from './track-map.ts';

/**
 * While time plays, redraws are `afterMs` apart, or `withoutNewsMs` without new requests. The time axis keeps growing
 * in between, so a linear strip is scaled down, to `belowScale` at most.
 */
const REDRAW = { afterMs: 400, withoutNewsMs: 700, belowScale: 0.9 } as const;

/** The canvas's height in pixels, which is that of the band in `track.css`. */
const HEIGHT = 12;

export interface RequestStripHandle {
  /** Goes to the request under the pointer. Returns false if there is none. */
  pick(clientX: number): boolean;
  /** Describes the requests under the pointer. */
  textAt(clientX: number): string;
}

interface Props {
  ref: Ref<RequestStripHandle>;
  width: number;
  chapters: readonly Chapter[];
  /** The band's legend has the count of failures. */
  showsCount: boolean;
}

export default function RequestStrip({ ref, width, chapters, showsCount }: Props): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const bars = useRef<readonly RequestBar[]>([]);
  const bandService = useDrawings(({ requests }) => requests);
  const theme = useCluster((state) => state.theme);
  const since = useStepCount(({ step }) => step?.began ?? 0);
  const [failed, period] = [useRequestCount('failed'), useRequestPeriod()];
  const label = t`Requests: ${failed} failed ${period}`;
  const windowHeight = useWindowHeight();
  const isBand = bandService !== undefined;

  // biome-ignore lint/correctness/useExhaustiveDependencies: The zoom of presentation mode follows the window.
  useEffect(() => {
    const element = canvas.current!;
    const ctx = sizedContext(element, width);
    let lastDraw = { inputs: [] as unknown[], end: 0, wallMs: 0, rate: 0 };
    // With a single chapter, the whole track is one linear time axis, so a CSS scale can stand in for a redraw.
    const isLinear = chapters.length === 1 && chapters[0]!.beats.length === 1;
    let shrinking: Animation | null = null;
    let isBlank = true;
    const draw = (): void => {
      const [state, history] = [useCluster.getState(), useRequestHistory.getState()];
      const { snapshot } = state;
      if (!snapshot) return;
      const { services, network, now } = snapshot;
      // The rate at which a linear axis grows, or 0 if the drawing need not shrink.
      const rate = isLinear && state.time.playing && !isPast(state) && !state.isRecorded ? state.time.rate : 0;
      // This changes when the bars have moved by about a pixel.
      const axisLengthKey = Math.round(Math.log(newestTime(state)) * 400);
      // Skips the redraw if nothing has changed, or if it can wait (see `REDRAW`).
      const inputs = [history, services, network?.loads, axisLengthKey, rate];
      if (inputs.every((input, index) => input === lastDraw.inputs[index])) return;
      const [end, wallMs] = [newestTime(state), performance.now()];
      const scale = lastDraw.end / end;
      const waitMs = history === lastDraw.inputs[0] ? REDRAW.withoutNewsMs : REDRAW.afterMs;
      const canWait =
        state.time.playing && wallMs - lastDraw.wallMs < waitMs && scale > REDRAW.belowScale && scale <= 1;
      if (canWait && rate === lastDraw.rate) return;
      lastDraw = { inputs, end, wallMs, rate };
      // Lays out the bars, and paints them unless the canvas is blank and stays so.
      const updated = services.find(({ name }) => name === bandService) ?? updatedService(history, services);
      const map = new TrackMap(chapters, end);
      bars.current = requestBars(history, map, width, updated?.id);
      const strip = { bars: bars.current, width, height: HEIGHT, since, now, updated, theme };
      updateAria(element, strip);
      const wasBlank = isBlank;
      isBlank = !isBand && failedSpans(strip.bars).length === 0;
      if (isBlank && wasBlank) return;
      (isBand ? drawBand : drawFailures)(ctx, strip);
      shrinking?.cancel();
      shrinking = rate > 0 && !isBlank ? animateShrink(element, end / 1000 / rate) : null;
    };
    draw();
    const stop = onTick(draw);
    return () => {
      stop();
      shrinking?.cancel();
    };
  }, [chapters, width, bandService, since, theme, windowHeight]);

  const barUnder = (clientX: number): RequestBar | undefined => {
    // A lesson can hide the requests.
    if (getComputedStyle(canvas.current!).visibility === 'hidden') return undefined;
    const box = canvas.current!.getBoundingClientRect();
    const x = ((clientX - box.left) / box.width) * width;
    return (isBand ? barAt : failureAt)(bars.current, x);
  };
  useImperativeHandle(ref, () => ({
    pick(clientX) {
      const bar = barUnder(clientX);
      if (bar) void seekToRequest(bar);
      return bar !== undefined;
    },
    textAt(clientX) {
      const bar = barUnder(clientX);
      return bar ? barText(bar) : '';
    },
  }));
  return (
    <div {...(!isBand && { 'data-control': 'history', 'data-layer': 'network' })} className="track-requests">
      <canvas
        ref={canvas}
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuenow={0}
        data-drawing="requests"
        data-own-page-keys=""
        className="size-full origin-left will-change-transform outline-offset-1 contain-strict"
        onKeyDown={(event) => onKey(event, bars.current)}
      />
      {isBand && (
        <p className="track-legend">
          {showsCount ? label : t`Requests`}
          {bandService && ` · ${t`Full colour: current version of ${bandService}`}`}
        </p>
      )}
    </div>
  );
}

/**
 * Shrinks the canvas so that it stays aligned with a time axis that doubles its length in `doublingMs`. The browser
 * runs the animation off the main thread.
 */
function animateShrink(canvas: HTMLCanvasElement, doublingMs: number): Animation {
  const steps = 10;
  const transform = Array.from(
    { length: steps + 1 },
    (_, step) => `scaleX(${doublingMs / (doublingMs + step * TICK_MS.usual)})`,
  );
  return animateFromNow(canvas, { transform }, { duration: steps * TICK_MS.usual, easing: `steps(${steps})` });
}

function sizedContext(canvas: HTMLCanvasElement, width: number): CanvasRenderingContext2D {
  const ratio = devicePixelRatio * Math.max(1, canvas.getBoundingClientRect().height / HEIGHT);
  canvas.width = Math.round(width * ratio);
  canvas.height = Math.round(HEIGHT * ratio);
  const ctx = canvas.getContext('2d')!;
  ctx.scale(canvas.width / width, canvas.height / HEIGHT);
  return ctx;
}

/** Gives screen readers the bar at the playhead. */
function updateAria(canvas: HTMLCanvasElement, { bars, now }: StripState): void {
  // Leaves a focused slider alone while time plays, because it would be read out at every change.
  if (document.activeElement === canvas && useCluster.getState().time.playing) return;
  const position = positionAt(bars, now);
  const index = bars.findLastIndex(({ groups }) => groups.some(({ first }) => first.sentAt <= position));
  canvas.ariaValueMax = String(bars.length);
  canvas.ariaValueNow = String(index + 1);
  canvas.ariaValueText = bars[index] ? barText(bars[index]) : null;
}

/**
 * Returns the time by which to find the playhead's bar. Choosing a request seeks to its end, but its bar stands where
 * it was sent, so such an end is mapped back to the send time.
 */
const positionAt = (bars: readonly RequestBar[], shown: number): number =>
  bars.find(({ main }) => main.first.endedAt === shown)?.main.first.sentAt ?? shown;

async function seekToRequest({ main: { first } }: RequestBar): Promise<void> {
  await seekTo({ at: first.endedAt, request: first });
  useCluster.getState().select(`flow:${first.flow}`);
}

/** Arrows move by a bar, Page Up and Page Down to a slow or failed request, Home and End to the ends. */
function onKey(event: KeyboardEvent, bars: readonly RequestBar[]): void {
  const shown = positionAt(bars, playheadTime(useCluster.getState()));
  const earlier = bars.filter(({ main }) => main.first.sentAt < shown);
  const later = bars.filter(({ main }) => main.first.sentAt > shown);
  const targets: Record<string, RequestBar | undefined> = {
    ArrowLeft: earlier.at(-1),
    ArrowDown: earlier.at(-1),
    ArrowRight: later[0],
    ArrowUp: later[0],
    PageDown: earlier.findLast(isSlowOrFailed),
    PageUp: later.find(isSlowOrFailed),
    Home: bars[0],
    End: bars.at(-1),
  };
  if (event.key in targets) event.preventDefault();
  const bar = targets[event.key];
  if (bar) void seekToRequest(bar);
}
