/** Draws the line below each frame of an exported clip: the simulated time, and the speed unless it is ×1. */
import { t } from '@lingui/core/macro';
import type { TimeState } from '../../../../protocol/worker-messages.ts';
import { fontMono, fontUi, palettes } from '../../../look/palette.ts';
import { rateText, timeText } from '../../../narration/time-text.ts';
import { useCluster } from '../../../state/cluster-store.ts';

/** The line's height, as a share of the frame's longer side. */
export const CLOCK_SHARE = 0.03;

function paceText({ rate, skipping, storyMs }: TimeState): string {
  // A followed request has a clock of its own, so no rate applies.
  if (storyMs !== undefined) return t`Slow motion`;
  if (skipping) return `${t`Skipping a wait`} ${rateText(rate)}`;
  if (rate < 1) return `${t`Slow motion`} ${rateText(rate)}`;
  return rate > 1 ? rateText(rate) : '';
}

/** Draws from `top` to the lower edge. */
export function drawClockLine(ctx: CanvasRenderingContext2D, top: number, isPlaying: boolean): void {
  const { theme, time, snapshot } = useCluster.getState();
  const { card, t1, accent } = palettes[theme];
  const clock = timeText(snapshot?.now ?? 0, 3);
  const em = (ctx.canvas.height - top) / 2;
  const baseline = top + 1.35 * em;
  ctx.fillStyle = card;
  ctx.fillRect(0, top, ctx.canvas.width, 2 * em);
  Object.assign(ctx, { fillStyle: t1, font: `600 ${em}px ${fontMono}` });
  ctx.fillText(clock, em, baseline);
  const left = 2 * em + ctx.measureText(clock).width;
  Object.assign(ctx, { fillStyle: accent, font: `600 ${em}px ${fontUi}` });
  ctx.fillText(isPlaying ? paceText(time) : t`Paused`, left, baseline);
}
