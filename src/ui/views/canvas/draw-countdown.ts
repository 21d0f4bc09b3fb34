/**
 * In the place of a machine's title while its agent misses heartbeats: how long until the swarm counts it as Down, with a pip for each heartbeat
 * period of its grace, hollow when it has passed. `swarmkit: manager/dispatcher/dispatcher.go`: three periods, twice as many after a change of
 * leaders.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { MachineMark } from './scene.ts';
import { type Brush, drawText, type StageLook } from './stage-look.ts';

/** As wide as the words become. */
export const WIDEST_COUNTDOWN = t`Down in 00 s`;
/** Where there is less room. */
export const SHORT_COUNTDOWN = '00 s';

/** Draws it; `x`, `y`: the machine's corner. Returns the virtual time until it says something else. */
export function drawCountdown(
  brush: Brush,
  { title, facts: { silence } }: MachineMark,
  x: number,
  y: number,
  now: Micros,
  { palette }: StageLook,
): Micros {
  if (!title || !silence) return Number.POSITIVE_INFINITY;
  const { heardAt, downAt, periods } = silence;
  const left = Math.max(0, downAt - now);
  const [right, base] = [x + title.at.x, y + title.at.y];
  let end = right;
  if (title.text) {
    const seconds = Math.ceil(left / 1e6);
    const words = title.text === SHORT_COUNTDOWN ? `${seconds} s` : t`Down in ${seconds} s`;
    drawText(brush, words, right, base, { size: title.size, weight: 700, color: palette.t1, align: 'right' });
    end -= brush.measureText(words).width + title.size * 0.35;
  }
  const gap = periods > 3 ? 1 : 2;
  const width = Math.max(2, Math.round((title.size * 1.1) / periods) - gap);
  const height = Math.round(title.size * 0.7);
  const passed = Math.floor(((now - heardAt) / (downAt - heardAt)) * periods);
  for (let pip = 0; pip < periods; pip++) {
    const from = Math.round(end) - (periods - pip) * (width + gap);
    brush.fillStyle = pip < passed ? palette.line2 : palette.t1;
    brush.fillRect(from, Math.round(base) - height, width, height);
  }
  return left % 1e6 || 1e6;
}
