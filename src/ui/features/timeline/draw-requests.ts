/**
 * Draws the requests as one band: grey for answers, dark for slow ones and red for failures. The answers of an updated
 * service have its hue, and are pale like its tiles if their version is outdated. They dip while the update leaves the
 * service short of tasks.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { RequestGroup } from '../../../protocol/request-history.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { serviceIdentity } from '../../look/identity.ts';
import { palettes, type Theme } from '../../look/palette.ts';
import { drawWaits, type PlacedWait } from './draw-waits.ts';
import { countOf, type RequestBar } from './request-bars.ts';

/** In pixels. The label and the plot of the waiting time stand above the band. */
export const STRIP_SIZES = {
  thin: { band: 5, height: 8 },
  small: { band: 5, height: 17 },
  medium: { band: 5, height: 28 },
  large: { band: 18, height: 37 },
} as const;

export interface Strip {
  bars: readonly RequestBar[];
  waits: readonly PlacedWait[];
  width: number;
  size: (typeof STRIP_SIZES)[keyof typeof STRIP_SIZES];
  /** The period that the label counts. Other requests are faint. */
  since: Micros;
  now: Micros;
  updated: ServiceView | undefined;
  theme: Theme;
}

export function drawRequests(ctx: CanvasRenderingContext2D, strip: Strip): void {
  const { bars, waits, width, size, since, now, updated, theme } = strip;
  const palette = palettes[theme];
  ctx.clearRect(0, 0, width, size.height);
  ctx.globalAlpha = 1;
  drawWaits(ctx, waits, size.height - size.band - 1, palette);
  const fill = (colour: string, from: number, to: number, height: number = size.band): void => {
    ctx.fillStyle = colour;
    ctx.fillRect(Math.round(from), size.height - height, Math.round(to) - Math.round(from), height);
  };
  // A version that is still to come is not outdated.
  const isCurrent = ({ image, first }: RequestGroup): boolean => image === updated?.image || first.endedAt > now;
  for (const bar of bars) {
    const { x, left, right, groups, main } = bar;
    const worst = groups.filter(({ outcome }) => outcome === main.outcome);
    ctx.globalAlpha = worst.some(({ first }) => first.sentAt >= since && first.endedAt <= now) ? 1 : 0.3;
    const versions = groups.filter(({ service, outcome }) => service === updated?.id && outcome !== 'failed');
    // A faint hue would pass for an outdated version.
    if (updated && versions.length > 0 && ctx.globalAlpha === 1) {
      const hue = serviceIdentity(updated.hueIndex, theme).fill;
      const height = versions.some(({ shortage }) => shortage) ? Math.floor(size.band / 2) : size.band;
      fill(`${hue}66`, left, right, height);
      fill(hue, left, right, Math.ceil((height * countOf(versions, isCurrent)) / countOf(versions)));
    } else fill(`${palette.line2}50`, left, right);
    // The width follows the share, or a few failures in every bar would look like a complete outage.
    const end = x + Math.max(3, (bar.width * countOf(worst)) / countOf(groups));
    if (main.outcome === 'failed') fill(palette.danger, x, end);
    // The plot already tells of slow answers.
    else if (main.outcome === 'slow' && !main.longest) fill(palette.t2, x, end);
  }
}
