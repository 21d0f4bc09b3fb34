/** Draws the clients' requests on the time bar's canvas: only the failed ones, or all of them as a band. */
import type { Micros } from '../../../protocol/events.ts';
import type { RequestGroup } from '../../../protocol/request-history.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { serviceIdentity } from '../../look/identity.ts';
import { palettes, type Theme } from '../../look/palette.ts';
import { countOf, failedSpans, type RequestBar, rightOf } from './request-bars.ts';

export interface StripState {
  bars: readonly RequestBar[];
  width: number;
  height: number;
  /** The start of the period that is counted. Other requests are faint. */
  since: Micros;
  now: Micros;
  /** The service whose old and new versions are drawn differently. */
  updated: ServiceView | undefined;
  theme: Theme;
}

/** Returns the requests of a bar that share its worst outcome. */
const worstGroups = ({ groups, main }: RequestBar): RequestGroup[] =>
  groups.filter(({ outcome }) => outcome === main.outcome);

const isCounted = (bar: RequestBar, { since, now }: StripState): boolean =>
  worstGroups(bar).some(({ first }) => first.sentAt >= since && first.endedAt <= now);

const FAINT_ALPHA = 0.3;

function fill(
  ctx: CanvasRenderingContext2D,
  colour: string,
  from: number,
  to: number,
  top: number,
  bottom: number,
): void {
  ctx.fillStyle = colour;
  ctx.fillRect(Math.round(from), top, Math.round(to) - Math.round(from), bottom - top);
}

export function drawFailures(ctx: CanvasRenderingContext2D, strip: StripState): void {
  const { bars, width, height, theme } = strip;
  ctx.clearRect(0, 0, width, height);
  for (const span of failedSpans(bars)) {
    // Paints the background first, because faint red on the blue chapter would be purple.
    fill(ctx, palettes[theme].stage, span.left, span.right, 0, height);
    ctx.globalAlpha = FAINT_ALPHA;
    fill(ctx, palettes[theme].danger, span.left, span.right, 0, height);
    const counted = span.bars.filter((bar) => isCounted(bar, strip));
    ctx.globalAlpha = 1;
    if (counted[0]) fill(ctx, palettes[theme].danger, counted[0].x, rightOf(counted.at(-1)!), 0, height);
  }
}

/**
 * Draws answers grey, slow ones dark and failures red. The answers of a service being updated have its hue, and are
 * pale if their version is outdated. They dip while the update leaves the service short of tasks.
 */
export function drawBand(ctx: CanvasRenderingContext2D, strip: StripState): void {
  const { bars, width, height, now, updated, theme } = strip;
  ctx.clearRect(0, 0, width, height);
  // A version that is still to come is not outdated.
  const isCurrent = ({ image, first }: RequestGroup): boolean => image === updated?.image || first.endedAt > now;
  for (const bar of bars) {
    const { x, left, right, groups, main } = bar;
    ctx.globalAlpha = isCounted(bar, strip) ? 1 : FAINT_ALPHA;
    const versions = groups.filter(({ service, outcome }) => service === updated?.id && outcome !== 'failed');
    // Bars outside the counted period stay grey, because a faint hue would pass for an outdated version.
    if (updated && versions.length > 0 && ctx.globalAlpha === 1) {
      const hue = serviceIdentity(updated.hueIndex, theme).fill;
      const barHeight = versions.some(({ shortage }) => shortage) ? height / 2 : height;
      const currentHeight = Math.ceil((barHeight * countOf(versions, isCurrent)) / countOf(versions));
      fill(ctx, `${hue}66`, left, right, height - barHeight, height);
      fill(ctx, hue, left, right, height - currentHeight, height);
    } else fill(ctx, `${palettes[theme].line2}90`, left, right, 0, height);
    // The mark's width is the share of such requests, since a few failures in every bar must not look like an outage.
    const end = x + Math.max(3, (bar.width * countOf(worstGroups(bar))) / countOf(groups));
    if (main.outcome === 'failed') fill(ctx, palettes[theme].danger, x, end, 0, height);
    // Where tasks have a CPU cost (`longest` is set), the Clients card plots the waiting time instead.
    else if (main.outcome === 'slow' && !main.longest) fill(ctx, palettes[theme].t2, x, end, 0, height);
  }
}
