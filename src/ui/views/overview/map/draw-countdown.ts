/**
 * Draws the time until a silent node is marked Down, in place of its title, with one pip per heartbeat period. The grace is three
 * periods, and twice that after a change of leader.
 * Source: `swarmkit: manager/dispatcher/dispatcher.go`.
 */

import { t } from '@lingui/core/macro';
import type { Micros } from '../../../../protocol/events.ts';
import { type Context2D, drawText, type MapStyle } from './map-style.ts';
import { SHORT_COUNTDOWN } from './node-info.ts';
import type { MachineMark } from './scene.ts';

/** Draws the countdown of the node whose corner is at `x`, `y`. Returns the virtual time until its text changes. */
export function drawCountdown(
  ctx: Context2D,
  { title, info: { silence } }: MachineMark,
  x: number,
  y: number,
  now: Micros,
  { palette }: MapStyle,
): Micros {
  if (!title || !silence) return Number.POSITIVE_INFINITY;
  const { heardAt, downAt, periods } = silence;
  const left = Math.max(0, downAt - now);
  const [right, base] = [x + title.at.x, y + title.at.y];
  let end = right;
  if (title.text) {
    const seconds = Math.ceil(left / 1e6);
    const words = title.text === SHORT_COUNTDOWN ? `${seconds} s` : t`Down in ${seconds} s`;
    drawText(ctx, words, right, base, { size: title.size, weight: 700, color: palette.t1, align: 'right' });
    end -= ctx.measureText(words).width + title.size * 0.35;
  }
  const gap = periods > 3 ? 1 : 2;
  const width = Math.max(2, Math.round((title.size * 1.1) / periods) - gap);
  const height = Math.round(title.size * 0.7);
  const passed = Math.floor(((now - heardAt) / (downAt - heardAt)) * periods);
  for (let pip = 0; pip < periods; pip++) {
    const from = Math.round(end) - (periods - pip) * (width + gap);
    ctx.fillStyle = pip < passed ? palette.line2 : palette.t1;
    ctx.fillRect(from, Math.round(base) - height, width, height);
  }
  return left % 1e6 || 1e6;
}
