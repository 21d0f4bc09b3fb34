/**
 * Paints the map's lower canvas in screen pixels: the band behind the managers, zones or partition sides ("islands"),
 * Raft links, session lines and the node cards.
 */
import { overlaps } from '../../../state/geometry.ts';
import { lengthOf, pointAlong } from '../../shared/geometry.ts';
import { jagged } from '../../shared/jagged.ts';
import { planCard } from './card-plan.ts';
import { drawNode } from './draw-node.ts';
import type { NodeBox } from './node-positions.ts';
import { drawBox, drawCross, drawLine, drawText, type PaintContext } from './paint-context.ts';
import { partitionBorders, raftArc, sessionDrop } from './routes.ts';
import { cardBox, hostsCutOffFromLeader, isInSight, onScreen, type Scene, zoneFooterOf } from './scene.ts';

/** Summarises what is painted behind the cards. If it changes, the whole canvas is repainted. */
const backdropKey = ({ raft, leader, nodes, islands, shown }: Scene): string =>
  JSON.stringify([raft, leader, islands, !shown.followed, nodes.filter(({ session }) => session).length]);

/** Paints the scene and returns the number of cards painted. Given the previous scene, it skips unchanged cards. */
export function paintMap(frame: PaintContext, before: Scene | null): number {
  const { ctx, scene, view, palette } = frame;

  const reusable = before?.positions === scene.positions && backdropKey(before) === backdropKey(scene) ? before : null;
  const { raft, islands, positions, shown } = scene;
  // Each side of a partition has its own colour, which one band across them would blur.
  const hasBand = raft && islands.length === 0 && !shown.followed;
  const quorumColor = raft?.hasQuorum ? palette.accentSoft : palette.dangerSoft;
  const bandColor = hasBand ? quorumColor : palette.stage;
  const areas = positions.frames.slice(0, scene.zones.length + islands.length).map((box, index) => ({
    ...onScreen(box, view),
    fill: islands[index]?.hasQuorum ? palette.accentSoft : palette.raise,
  }));
  if (!reusable) {
    ctx.clearRect(0, 0, scene.width, scene.height);
    if (!shown.followed) drawRaftBand(frame, bandColor);
    for (const area of areas)
      drawBox(frame, area, 10, area.fill, islands.length > 0 ? undefined : { color: palette.t2, width: 1 });
    if (islands.length > 0) drawPartition(frame);
    if (!shown.followed) drawSessions(frame);
  }
  let painted = 0;
  for (const [index, node] of scene.nodes.entries()) {
    if (node === reusable?.nodes[index]) continue;
    const box = cardBox(scene, node.name, view);
    if (!isInSight(scene, box)) continue;
    if (reusable) {
      ctx.fillStyle = areas.find((area) => overlaps(area, box))?.fill ?? (node.isManager ? bandColor : palette.stage);
      ctx.fillRect(box.x, box.y, box.w, box.h);
    }
    drawNode(frame, node, planCard(scene, node, view));
    painted++;
  }
  return painted;
}

function drawPartition(frame: PaintContext): void {
  const { scene, view, palette } = frame;
  for (const line of partitionBorders(scene.positions, view))
    drawLine(frame, jagged(line), { color: palette.danger, width: 2.5 });
  for (const [index, { titles, hasQuorum }] of scene.islands.entries())
    drawText(frame, titles, zoneFooterOf(scene, index, view).title, {
      color: hasQuorum ? palette.accent : palette.danger,
      weight: 600,
      size: scene.width < 600 ? 13 : 14,
    });
}

function drawRaftBand(frame: PaintContext, fill: string): void {
  const { ctx, scene, view, palette } = frame;
  const { raft, positions } = scene;
  if (!raft) return;
  const band = onScreen(positions.band, view);
  drawBox(frame, band, 10, fill);
  const line = { x: band.x + 10, y: band.y + 2, w: band.w - 20, h: 16 };
  drawText(frame, raft.titles, line, {
    color: raft.hasQuorum ? palette.t2 : palette.danger,
    weight: 600,
  });
  for (const { from, to, broken, isWaiting = false } of raft.links) {
    const arc = raftArc(positions, view, from, to);
    if (!arc) continue;
    ctx.globalAlpha = 0.6;
    drawLine(frame, arc, {
      color: broken ? palette.danger : palette.accent,
      width: 1.5,
      isDashed: broken || isWaiting,
    });
    ctx.globalAlpha = 1;
    if (broken) drawCross(frame, pointAlong(arc, lengthOf(arc) / 2), palette.danger);
  }
}

/** Draws the line of the nodes' sessions with the leader, and a vertical "drop" from it along each column of cards. */
function drawSessions(frame: PaintContext): void {
  const { scene, view, palette } = frame;
  const { positions, leader, nodes } = scene;
  const edge = { color: palette.line2, width: 1, isDashed: leader === null };
  const lastOfColumn = new Map<string, NodeBox>();
  const cutOff = hostsCutOffFromLeader(scene);
  for (const { name, session } of nodes) {
    if ((!session && name !== leader) || cutOff.has(name)) continue;
    const place = positions.places.get(name)!;
    const column = `${place.isManager} ${place.drop}`;
    // Between tiny cards a drop would fill the gap, so it ends at the first row.
    const hasGap = place.isManager || (place.x - place.drop) * view.k >= 2.5;
    const lineEnd = lastOfColumn.get(column);
    const isLower = lineEnd !== undefined && place.y > lineEnd.y;
    if (!lineEnd || (hasGap ? isLower : !isLower)) lastOfColumn.set(column, place);
    if (hasGap)
      drawLine(frame, sessionDrop(positions, view, place).slice(0, 2), name === leader ? { ...edge, width: 3 } : edge);
  }
  const drops = [...lastOfColumn.values()].map((place) => sessionDrop(positions, view, place));
  for (const drop of drops) drawLine(frame, drop, edge);
  drawLine(
    frame,
    drops.map((drop) => drop.at(-1)!).sort((a, b) => a.x - b.x),
    { ...edge, width: 2 },
  );
}
