/** Paints the load on the map's task tiles: a CPU bar, and the length of a long request queue where it fits. */

import { LONG_QUEUE, type TaskLoad } from '../../../../protocol/task-load.ts';
import type { Box } from '../../../state/geometry.ts';
import { loadOf, queueText } from '../../../state/task-loads.ts';
import { busyColour } from '../../shared/busy-bar.tsx';
import { planCard, tileBox } from './card-plan.ts';
import { drawBox, drawText, type PaintContext } from './paint-context.ts';
import { cardBox, isInSight } from './scene.ts';

/** A tile that is less high than this gets a CPU bar only while it has a long queue. */
const MIN_HEIGHT_FOR_BAR = 10;

export function drawLoads(frame: PaintContext): void {
  const { scene, view } = frame;
  if (!scene.shown.taskLoads?.length) return;
  for (const node of scene.nodes) {
    if (!isInSight(scene, cardBox(scene, node.name, view))) continue;
    const plan = planCard(scene, node, view);
    for (const [index, { container }] of node.tiles.entries()) {
      const load = loadOf(scene.shown, container);
      if (load) drawLoad(frame, load, tileBox(plan, index));
    }
  }
}

function drawLoad(frame: PaintContext, { busy, waiting }: TaskLoad, { x, y, w, h }: Box): void {
  const { ctx, palette } = frame;
  const isQueued = waiting >= LONG_QUEUE;
  if (h < MIN_HEIGHT_FOR_BAR && !isQueued) return;
  const barHeight = Math.min(4, h / 2);
  ctx.fillStyle = busyColour(busy);
  ctx.fillRect(x, y + h - barHeight, w * busy, barHeight);
  if (!isQueued || h < 36) return;
  const countBox = { x, y: y + h - 15, w, h: 15 };
  drawBox(frame, countBox, 0, palette.danger);
  drawText(frame, [queueText(waiting), String(waiting)], countBox, {
    color: palette.onInverse,
    weight: 700,
    align: 0.5,
  });
}
