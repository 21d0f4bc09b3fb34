/**
 * Paints the map's upper canvas, in screen pixels, with all that moves or reaches beyond a node's card: loads, timers,
 * missed heartbeats, messages in flight, zone titles and the tray of pending tasks.
 */

import { t } from '@lingui/core/macro';
import type { Micros, ObjectRef } from '../../../../protocol/events.ts';
import type { RequestStory } from '../../../../protocol/request-story.ts';
import { serviceIdentity } from '../../../look/identity.ts';
import type { ClusterState } from '../../../state/cluster-store.ts';
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import { machineNamed } from '../../../state/rows.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { inflated } from '../../shared/geometry.ts';
import { elapsedShare } from '../../shared/marks/mark.ts';
import type { MessageMark } from '../../shared/marks/message-marks.ts';
import { isSessionMessage } from '../../shared/marks/message-styles.ts';
import { positionOnLine } from '../../shared/marks/sprite.ts';
import { electionTimer } from '../../shared/node-timer.ts';
import { boxAround } from '../../shared/request/request-trail.ts';
import { planCard } from './card-plan.ts';
import { drawLoads } from './draw-loads.ts';
import { drawTile, tileStyle } from './draw-tile.ts';
import { objectBoxOf } from './hit-test.ts';
import { drawBox, drawCross, drawLine, drawText, type PaintContext, stroke } from './paint-context.ts';
import { partyTile } from './request-lines.ts';
import { raftArc, sessionDrop, sessionPath } from './routes.ts';
import { cardBox, hostsCutOffFromLeader, isInSight, zoneFooterOf } from './scene.ts';

/** At most this many broken sessions and message labels are drawn, because more would hide the nodes. */
const MAX_SHOWN = { brokenSessions: 6, labels: 4 } as const;
const HEARTBEAT_PITCH = 14;

export function paintOverlay(
  frame: PaintContext,
  flights: readonly MessageMark[],
  now: Micros,
  reducedMotion: boolean,
): void {
  const { ctx, scene, view, palette } = frame;
  ctx.clearRect(0, 0, scene.width, scene.height);
  drawLoads(frame);
  for (const node of scene.nodes) {
    const timer = node.hasTimer && electionTimer(machineNamed(scene.shown, node.name), now);
    const badge = timer && planCard(scene, node, view).badge;
    if (badge) drawTimer(frame, badge, timer.left / timer.total);
  }
  const { followed } = scene.shown;
  if (followed) drawRequestTiles(frame, followed);
  for (const [index, { name, value, totals, powered }] of scene.zones.entries()) {
    const { title } = zoneFooterOf(scene, index, view);
    const wordings = [...totals.flatMap((total) => [`${name}: ${total}`, `${value}: ${total}`]), name, value];
    drawBox(frame, { ...title, h: title.h - 2 }, 0, palette.raise);
    drawText(frame, wordings, title, { color: powered.length > 0 ? palette.t1 : palette.danger, weight: 600 });
  }
  drawFlights(frame, flights, now, reducedMotion);
  if (!followed) drawBrokenSessions(frame);
  if (!scene.tray || followed) return;
  const { box, title, tiles } = scene.tray;
  drawBox(frame, box, 8, palette.raise);
  drawText(frame, [title], { ...box, x: box.x + 8 }, { color: palette.t2, weight: 600 });
  for (const { tile, box: tileBounds, face } of tiles)
    drawTile(frame, tile, tileBounds, tileStyle(tile, frame, face.size), face);
}

/** Draws rings around the hovered and the selected objects, and around the one with the focus in the outline. */
export function paintRings(
  frame: PaintContext,
  { hover, selection, picked }: ClusterState,
  focus: ObjectRef | null,
): void {
  const drawRing = (ref: ObjectRef | null, offset: number, width: number, isDashed = false): void => {
    const box = ref && objectBoxOf(frame.scene, frame.view, ref);
    const edge = { color: frame.palette.t1, width, isDashed };
    if (box) drawBox(frame, inflated(box, offset), Math.min(10, box.h / 6) + offset / 2, null, edge);
  };
  drawRing(hover, 3, 1.5);
  for (const ref of new Set([selection, ...picked])) drawRing(ref, 4, 3);
  drawRing(focus, 8, 2, true);
}

/** Draws the ring of an election timer, of which the share `left` remains, on the edge of a badge. */
function drawTimer(frame: PaintContext, { x, y, w }: Box, left: number): void {
  const arc = (share: number, color: string): void => {
    frame.ctx.beginPath();
    frame.ctx.arc(x + w / 2, y + w / 2, w / 2 - 0.5, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
    stroke(frame, { color, width: Math.max(2, w / 9) });
  };
  arc(1, frame.palette.line);
  arc(Math.max(0, Math.min(1, left)), frame.palette.accent);
}

function drawRequestTiles(frame: PaintContext, { steps }: RequestStory): void {
  for (const place of steps.flatMap(({ sender, receiver }) => [sender, receiver])) {
    const stop = place?.is === 'container' && partyTile(frame.scene, frame.view, place);
    if (stop) drawTile(frame, stop.tile, stop.box, tileStyle(stop.tile, frame, stop.size));
  }
}

/** Adds a box around a point, within the map's width, to `taken`. Returns it, or null if it overlaps another. */
function reserveBox({ scene, view }: PaintContext, taken: Box[], at: Point, w: number, h: number): Box | null {
  const box = boxAround(at, w, h);
  box.x = Math.max(view.x, Math.min(view.x + scene.width * view.k - w, box.x));
  if (taken.some((other) => overlaps(other, box))) return null;
  taken.push(box);
  return box;
}

/** Draws a dashed red line for a node that has lost its session, and its missed heartbeats above its card. */
function drawBrokenSessions(frame: PaintContext): void {
  const { scene, view, palette } = frame;
  const { positions } = scene;
  const edge = { color: palette.danger, width: 2 };
  const broken = scene.nodes
    .filter(({ name, session }) => session?.state === 'broken' && isInSight(scene, cardBox(scene, name, view)))
    .sort((a, b) => Number(!a.session?.missed) - Number(!b.session?.missed))
    .slice(0, MAX_SHOWN.brokenSessions);
  const cutOff = hostsCutOffFromLeader(scene);
  for (const { name } of broken)
    if (!cutOff.has(name))
      drawLine(frame, sessionDrop(positions, view, positions.places.get(name)!), { ...edge, isDashed: true });
  const badges = scene.tray ? [scene.tray.box] : [];
  for (const { name, session } of broken) {
    if (!session?.missed) continue;
    const { count, limit } = session.missed;
    const card = cardBox(scene, name, view);
    const text = t`${count} missed`;
    const heartbeatsWidth = limit * HEARTBEAT_PITCH + 8;
    const width = heartbeatsWidth + scene.measure(text, SMALL_FONT_SIZE, 600) + 7;
    const box = reserveBox(frame, badges, { x: card.x + card.w / 2, y: card.y - 8 }, width, 18);
    if (!box) continue;
    drawBox(frame, box, 9, palette.stage, { ...edge, width: 1 });
    for (let beat = 0; beat < limit; beat++) {
      const at = { x: box.x + 13 + beat * HEARTBEAT_PITCH, y: box.y + 9 };
      if (beat < count) drawCross(frame, at, palette.danger);
      else drawBox(frame, boxAround(at, 9), 4.5, null, { color: palette.t3, width: 1 });
    }
    drawText(frame, [text], { ...box, x: box.x + heartbeatsWidth }, { color: palette.danger, weight: 600 });
  }
}

function drawFlights(frame: PaintContext, flights: readonly MessageMark[], now: Micros, reducedMotion: boolean): void {
  const { ctx, scene, view, palette } = frame;
  const routed = flights.flatMap((flight) => {
    const { from, to } = flight;
    const line = (isSessionMessage(flight.kind) ? sessionPath : raftArc)(scene.positions, view, from, to);
    return line ? [{ flight, line }] : [];
  });
  // An assignment passes other nodes, so its whole way from the leader is marked.
  const assignments = routed.filter(({ flight }) => flight.kind === 'assignment' && !flight.message.dropped);
  for (const { flight, line } of assignments) {
    const card = cardBox(scene, flight.to, view);
    ctx.globalAlpha = flight.phase === 'trail' ? 1 - elapsedShare(flight, now) : 1;
    drawLine(frame, line, { color: palette.t1, width: 3 });
    drawBox(frame, inflated(card, 1), Math.min(10, card.h / 6), null, { color: palette.t1, width: 2 });
  }
  const labels: Box[] = [];
  for (const { flight, line } of routed) {
    if (flight.phase === 'trail') continue;
    ctx.globalAlpha = flight.isRoutine && flights.some(({ label }) => label) ? 0.3 : 1;
    // With reduced motion, heartbeats are left out: as still dots they would blink all over the map.
    if (!reducedMotion || flight.kind !== 'node-heartbeat')
      drawMessage(frame, flight, positionOnLine(flight, line, { now, isStill: reducedMotion }).at, labels);
  }
  ctx.globalAlpha = 1;
}

/**
 * Draws a message as a label if there is space, as a cross if it is lost, and else as a dot. Adds its box to `labels`.
 */
function drawMessage(
  frame: PaintContext,
  flight: MessageMark,
  at: Point & { leftwards: boolean },
  labels: Box[],
): void {
  const { scene, palette, theme } = frame;
  const { kind, hueIndex, phase } = flight;
  const label = flight.label && (at.leftwards ? `← ${flight.label}` : `${flight.label} →`);
  const isLost = phase === 'rests';
  const wantsLabel = label && !isLost && labels.length < MAX_SHOWN.labels;
  const box = wantsLabel ? reserveBox(frame, labels, at, scene.measure(label, SMALL_FONT_SIZE, 700) + 16, 22) : null;
  const mark = box ?? boxAround(at, label ? 14 : 10);
  if (!box && labels.some((other) => overlaps(other, mark))) return;
  if (isLost) {
    drawBox(frame, boxAround(at, 16), 8, palette.danger);
    drawCross(frame, at, palette.onInverse);
  } else if (kind === 'node-heartbeat') drawBox(frame, boxAround(at, 9), 4.5, palette.t3);
  else if (isSessionMessage(kind)) {
    const { fill, ink } =
      hueIndex === undefined ? { fill: palette.stage, ink: palette.t1 } : serviceIdentity(hueIndex, theme);
    drawBox(frame, mark, box ? 5 : mark.h / 2, fill, { color: palette.t1, width: 2 });
    if (box) drawText(frame, [label], box, { color: ink, weight: 700, align: 0.5 });
  } else {
    drawBox(frame, mark, kind === 'entries' ? 1 : mark.h / 2, palette.accent);
    if (box) drawText(frame, [label], box, { color: palette.onInverse, weight: 700, align: 0.5 });
  }
}
