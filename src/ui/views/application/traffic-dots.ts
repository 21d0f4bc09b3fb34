/**
 * Moves a dot along an arrow whenever its connection has carried a request. Dots are a sample, slowed down to be seen. They are
 * animated by the browser, outside React, and stand still while time does.
 */
import { useCluster } from '../../state/cluster-store.ts';
import type { Point } from './layout/types.ts';
import { distancesAlong } from './line-geometry.ts';

/** Least time between two dots on one arrow. */
const DOT_INTERVAL_MS = 350;
const MS_PER_PIXEL = 1.6;
const LEAST_FLIGHT_MS = 550;
const DOT = 'absolute rounded-full ring-2 ring-stage';
const looks = {
  answered: `${DOT} -top-[5px] -left-[5px] size-2.5 bg-t1`,
  failed: `${DOT} -top-[5px] -left-[5px] size-2.5 bg-danger`,
  followed: `${DOT} -top-2 -left-2 size-4 bg-accent`,
} as const;

/** Does nothing while time is paused, or if the user prefers reduced motion. */
export function sendDot(layer: HTMLElement, points: readonly Point[], look: keyof typeof looks): void {
  if (!useCluster.getState().time.playing || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const distances = distancesAlong(points);
  const length = distances.at(-1)!;
  const dot = layer.appendChild(document.createElement('div'));
  dot.className = looks[look];
  const keyframes = points.map(({ x, y }, index) => ({
    transform: `translate(${x}px, ${y}px)`,
    offset: distances[index]! / length,
  }));
  const duration = (LEAST_FLIGHT_MS + length * MS_PER_PIXEL) * (look === 'followed' ? 2 : 1);
  // A failed request never arrives: its dot ends halfway.
  dot.animate(keyframes, { duration, iterations: look === 'failed' ? 0.6 : 1 }).onfinish = () => dot.remove();
}

/** `lines`: the line that carries each connection, by its key. Returns the function that stops and removes the dots. */
export function showTraffic(layer: HTMLElement, lines: ReadonlyMap<string, readonly Point[]>): () => void {
  const lastSent = new Map<readonly Point[], number>();
  const stop = useCluster.subscribe((state, before) => {
    if (state.time.playing !== before.time.playing)
      for (const animation of layer.getAnimations({ subtree: true }))
        animation[state.time.playing ? 'play' : 'pause']();
    const [rows, earlier] = [state, before].map(({ snapshot }) => snapshot?.network?.connections);
    if (!rows || !earlier || rows === earlier) return;
    const now = performance.now();
    for (const [index, row] of rows.entries()) {
      const line = row === earlier[index] ? undefined : lines.get(row.key);
      if (!line || now - (lastSent.get(line) ?? 0) < DOT_INTERVAL_MS) continue;
      const { succeeded = 0, failed = 0 } = earlier.find(({ key }) => key === row.key) ?? {};
      if (row.succeeded + row.failed <= succeeded + failed) continue;
      lastSent.set(line, now);
      sendDot(layer, line, row.failed > failed ? 'failed' : 'answered');
    }
  });
  return () => {
    stop();
    layer.replaceChildren();
  };
}
