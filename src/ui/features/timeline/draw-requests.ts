/**
 * Draws the strip of requests. Answers are low, slow ones are higher and hollow, and failures reach the top however few
 * they are. The answers of an updated service have its hue, and are pale like its tiles if their version is outdated.
 * They dip while the update leaves the service short of tasks. A request that still waits has a failure's outline.
 * Under the plot of the waiting time, all bars are low.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import { LONG_WAIT, type RequestGroup, type RequestOutcome } from '../../../protocol/request-history.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { serviceIdentity } from '../../look/identity.ts';
import { palettes, type Theme } from '../../look/palette.ts';
import { drawWaits, type PlacedWait, peakOf } from './draw-waits.ts';
import {
  type BarPlace,
  countOf,
  isTroubled,
  outcomeText,
  type RequestBar,
  shortageText,
  waitingCount,
  waitingText,
} from './request-bars.ts';
import { waitFigure, waitText } from './waiting-time.ts';

/** The heights of the marks, the size of the labels and their baseline, in pixels. */
export const STRIP_SIZES = {
  thin: { answered: 2, version: 4, slow: 6, failed: 8, font: 0, baseline: 0 },
  small: { answered: 4, version: 7, slow: 12, failed: 17, font: 12, baseline: 9 },
  medium: { answered: 4, version: 7, slow: 12, failed: 28, font: 13, baseline: 14 },
  large: { answered: 10, version: 20, slow: 28, failed: 37, font: 15, baseline: 13 },
} as const;

/** Bars that are closer than this many pixels share a label. */
const RUN_GAP = 90;
const LABEL_GAP = 5;
/** Below this width, the strip's name gives way to the versions. */
const NARROW = 300;

export interface Strip {
  bars: readonly RequestBar[];
  waiting: readonly BarPlace[];
  /** The plot of the waiting time, which may be empty, and its value at the playhead. */
  waits: readonly PlacedWait[];
  wait: Micros;
  width: number;
  size: (typeof STRIP_SIZES)[keyof typeof STRIP_SIZES];
  snapshot: Snapshot;
  updated: ServiceView | undefined;
  theme: Theme;
}

export function drawRequests(ctx: CanvasRenderingContext2D, strip: Strip): void {
  ctx.clearRect(0, 0, strip.width, strip.size.failed);
  if (strip.waits.length > 0)
    drawWaits(ctx, strip.waits, strip.size.failed - strip.size.answered - 1, palettes[strip.theme]);
  for (const bar of strip.bars) drawBar(ctx, bar, strip);
  ctx.globalAlpha = 1;
  ctx.strokeStyle = palettes[strip.theme].danger;
  for (const { x, width } of strip.waiting) ctx.strokeRect(x + 0.5, 0.5, width - 1, strip.size.failed - 1);
  if (strip.size.font > 0) drawLabels(ctx, strip);
}

/** The Clients box counts neither the future nor the requests from before a change of their rate. */
const isCounted = ({ first, load }: RequestGroup, { now, network }: Snapshot): boolean =>
  first.endedAt <= now && (network?.loads.some(({ id }) => id === load) ?? false);

const shortageOf = ({ groups }: RequestBar, updated: Strip['updated']): RequestGroup['shortage'] =>
  groups.find(({ service, shortage }) => shortage && service === updated?.id)?.shortage ?? null;

const isUnderPlot = ({ main }: RequestBar): boolean => main.longest !== undefined;

function drawBar(ctx: CanvasRenderingContext2D, bar: RequestBar, { size, snapshot, updated, theme }: Strip): void {
  const { groups } = bar;
  const palette = palettes[theme];
  const x = Math.round(bar.x);
  const width = Math.round(bar.x + bar.width) - x;
  const isLow = isUnderPlot(bar);
  let top: number = size.failed;
  const stackTo = (height: number, fill: string): [x: number, y: number, width: number, height: number] => {
    const bottom = top;
    top = size.failed - height;
    ctx.fillStyle = fill;
    ctx.fillRect(x, top, width, bottom - top);
    return [x, top, width, bottom - top];
  };
  const has = (outcome: RequestOutcome): boolean => groups.some((group) => group.outcome === outcome);
  const isVersioned = ({ service, outcome }: RequestGroup): boolean => service === updated?.id && outcome !== 'failed';
  ctx.globalAlpha = groups.some((group) => isCounted(group, snapshot)) ? 1 : 0.4;
  if (updated && groups.some(isVersioned)) {
    const { fill, edge } = serviceIdentity(updated.hueIndex, theme);
    // A version that is still to come is not outdated.
    const isCurrent = ({ image, first }: RequestGroup): boolean =>
      image === updated.image || first.endedAt > snapshot.now;
    const share = countOf(groups.filter(isVersioned), isCurrent) / countOf(groups, isVersioned);
    const height = shortageOf(bar, updated) ? Math.floor(size.version / 2) : size.version;
    const solid = Math.ceil(share * height);
    if (solid > 0) {
      const [, y] = stackTo(solid, fill);
      ctx.fillStyle = edge;
      ctx.fillRect(x, y, width, 1);
    }
    if (solid < height) stackTo(height, `${fill}66`);
  } else if (has('answered') || (isLow && has('slow'))) stackTo(size.answered, `${palette.line2}b0`);
  if (has('slow') && !isLow) {
    const [, y, , height] = stackTo(size.slow, palette.t1);
    ctx.clearRect(x + 1, y + 1, width - 2, height - 2);
  }
  const failed = countOf(groups, ({ outcome }) => outcome === 'failed');
  if (failed === 0) return;
  // The width follows the share, or a few failures in every bar would look like a complete outage.
  ctx.fillStyle = palette.danger;
  const height = isLow ? size.version : size.failed;
  ctx.fillRect(
    x,
    size.failed - height,
    Math.max(3, Math.round((width * failed) / countOf(groups, () => true))),
    height,
  );
}

/** Writes above the low bars, the most important label first. One that finds no room is left out. */
function drawLabels(
  ctx: CanvasRenderingContext2D,
  { bars, waiting, waits, wait, width, size, snapshot, updated, theme }: Strip,
): void {
  const { t1, t2, danger, chrome } = palettes[theme];
  const taken: BarPlace[] = [...bars.filter((bar) => isTroubled(bar) && !isUnderPlot(bar)), ...waiting];
  const write = (text: string, colour: string, places: (textWidth: number) => number[]): number | null => {
    const textWidth = ctx.measureText(text).width;
    const isFree = (x: number): boolean =>
      taken.every((other) => other.x + other.width + LABEL_GAP - 1 < x || x + textWidth + LABEL_GAP - 1 < other.x);
    const x = places(textWidth).find((x) => x >= 0 && x + textWidth <= width && isFree(x));
    if (x === undefined) return null;
    taken.push({ x: x - LABEL_GAP, width: textWidth + 2 * LABEL_GAP });
    if (waits.length > 0) {
      ctx.fillStyle = `${chrome}d8`;
      ctx.fillRect(x - 2, size.baseline - size.font + 2, textWidth + 4, size.font + 1);
    }
    ctx.fillStyle = colour;
    ctx.fillText(text, Math.round(x), size.baseline);
    return x;
  };
  if (waits[0]) {
    const { x } = waits[0];
    const { font } = ctx;
    ctx.font = `bold ${font}`;
    for (const text of [waitText(wait), waitFigure(wait)]) {
      const places = (textWidth: number): number[] => [Math.max(0, x - LABEL_GAP - textWidth), x + LABEL_GAP, 0];
      if (write(text, wait >= LONG_WAIT ? danger : t1, places) !== null) break;
    }
    ctx.font = font;
  }
  const newest = waiting.at(-1);
  if (newest)
    write(waitingText(waitingCount(snapshot)), danger, (textWidth) => [
      newest.x + newest.width + 4 * LABEL_GAP,
      waiting[0]!.x - LABEL_GAP - textWidth,
    ]);
  for (const outcome of waits[0] ? (['failed'] as const) : (['failed', 'slow'] as const))
    for (const run of runsOf(bars.filter(({ groups }) => groups.some((group) => group.outcome === outcome)))) {
      const count = countOf(
        run.flatMap(({ groups }) => groups),
        (group) => group.outcome === outcome,
      );
      const [first, last] = [run[0]!, run.at(-1)!];
      write(outcomeText(outcome, count), outcome === 'failed' ? danger : t1, (textWidth) => [
        first.x - LABEL_GAP - textWidth,
        last.x + last.width + LABEL_GAP,
        ...(isUnderPlot(last) ? [last.x - 2 * LABEL_GAP - textWidth] : []),
      ]);
    }
  const above = (places: number[]) => (textWidth: number) =>
    places.map((x) => Math.min(x, Math.floor(width - textWidth)));
  const peak = waits[0] && peakOf(waits);
  if (peak && peak.wait >= wait + LONG_WAIT) write(waitFigure(peak.wait), t2, (textWidth) => [peak.x - textWidth / 2]);
  if (bars[0] && !peak)
    write(t`Requests`, t2, (textWidth) => [
      bars[0]!.x - 3 * LABEL_GAP - textWidth,
      ...(updated && width < NARROW ? [] : [0]),
    ]);
  if (!updated) return;
  for (const run of runsOf(bars.filter((bar) => shortageOf(bar, updated))))
    write(shortageText(shortageOf(run[0]!, updated)!), t1, above(run.map(({ x }) => x)));
  // Versions answer side by side, but their names stand in order, or an update would read as a rollback.
  let newerAt = width;
  for (const { label, places } of versionsOf(bars, updated).reverse()) {
    const inOrder = (textWidth: number): number[] =>
      [...above(places)(textWidth), places[0]! + 3 * LABEL_GAP].filter((x) => x < newerAt);
    newerAt = write(`${updated.name} ${label}`, t1, inOrder) ?? write(label, t1, inOrder) ?? newerAt;
  }
}

/** Groups neighbouring bars. The newest run comes first. */
function runsOf(bars: readonly RequestBar[]): RequestBar[][] {
  const runs: RequestBar[][] = [];
  for (const bar of bars) {
    const run = runs.at(-1);
    if (run && bar.x - run.at(-1)!.x < RUN_GAP) run.push(bar);
    else runs.push([bar]);
  }
  return runs.reverse();
}

/** Lists a service's images, oldest first, each with the positions of the bars in which it responded. */
function versionsOf(bars: readonly RequestBar[], { id }: ServiceView): { label: string; places: number[] }[] {
  const byImage = new Map<string, number[]>();
  for (const { x, groups } of bars)
    for (const { service, image } of groups) {
      if (service !== id) continue;
      if (!byImage.has(image)) byImage.set(image, []);
      byImage.get(image)!.push(x);
    }
  const tagOf = (image: string): string => image.split(/[/:]/).at(-1)!;
  const tagsDiffer = new Set([...byImage.keys()].map(tagOf)).size === byImage.size;
  return [...byImage].map(([image, places]) => ({ label: tagsDiffer ? tagOf(image) : image, places }));
}
