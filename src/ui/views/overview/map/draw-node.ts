/**
 * Draws a node: a hexagon for a manager, otherwise a rounded rectangle. The outline is double for the leader, dashed for a candidate,
 * dotted without power and open where it is disconnected. A node that is marked Down is hatched.
 * A dead node that is only a tile is filled red, so that it stands out among a thousand.
 */

import { drawCross, drawCrown, drawPower, drawScissors } from './draw-glyphs.ts';
import { drawStorageItem } from './draw-storage.ts';
import { drawDenseGroup, drawTask, drawWords } from './draw-task.ts';
import { type Context2D, drawText, forgetFont, type MapStyle } from './map-style.ts';
import type { MachineMark, TaskMark } from './scene.ts';

/** The opacity of each part: 1, or less while something else is selected. */
export interface Emphasis {
  machine(mark: MachineMark): number;
  task(mark: TaskMark): number;
}

/** Draws a machine with its upper left corner at `x`, `y` and the size `w`, `h`, all in screen pixels. */
export function drawNode(
  ctx: Context2D,
  mark: MachineMark,
  x: number,
  y: number,
  w: number,
  h: number,
  look: MapStyle,
  emphasis: Emphasis,
): void {
  const strength = emphasis.machine(mark);
  ctx.globalAlpha = strength;
  drawOutline(ctx, mark, x, y, w, h, look);
  if (mark.info.nearlyFull) drawFullBar(ctx, mark, x, y + h, w, look);
  drawHeader(ctx, mark, x, y, look);
  if (mark.foot) drawFoot(ctx, mark, x, y, look);
  for (const item of mark.storage) drawStorageItem(ctx, item, x, y, look);
  for (const group of mark.groups) drawGroupLabel(ctx, x, y, group, look);
  if (mark.level === 'dot' && isDead(mark)) drawDeadSign(ctx, mark, x + w / 2, y + h / 2, Math.min(w, h), look);
  else drawTasks(ctx, mark, x, y, look, emphasis);
  for (const words of mark.words) {
    ctx.globalAlpha = strength;
    drawWords(ctx, words, x, y, Math.max(12, Math.round((mark.tasks[0]!.box.w / 48) * 13)), look);
  }
  ctx.globalAlpha = 1;
}

/** Thickens the lower edge, which shows at sizes that have no room for words. */
function drawFullBar(ctx: Context2D, mark: MachineMark, x: number, bottom: number, w: number, look: MapStyle): void {
  const inset = mark.shape === 'hexagon' ? mark.point : Math.min(12, w / 8);
  ctx.fillStyle = look.palette.t1;
  ctx.fillRect(x + inset, bottom - 3, w - 2 * inset, 4);
}

const isDead = ({ info }: MachineMark): boolean => info.down || !info.power;

/** A dead tile has no room for words, so a sign replaces its tasks: a dash without power, a cross once it is Down. */
function drawDeadSign(ctx: Context2D, mark: MachineMark, x: number, y: number, room: number, look: MapStyle): void {
  const size = Math.min(12, room * 0.5);
  if (mark.info.down) {
    drawCross(ctx, x, y, size, look.palette.stage, null, 1.8);
    return;
  }
  ctx.fillStyle = look.palette.stage;
  ctx.fillRect(x - size * 0.7, Math.round(y) - 1, size * 1.4, 2);
}

/** Dots at a smaller pitch than this cannot be told apart. */
const MIN_DOT_PITCH = 2.5;

function drawTasks(ctx: Context2D, mark: MachineMark, x: number, y: number, look: MapStyle, emphasis: Emphasis): void {
  const draw = (task: TaskMark): void => {
    ctx.globalAlpha = emphasis.task(task);
    drawTask(ctx, task, x, y, look);
  };
  mark.tasks.forEach(draw);
  for (const group of mark.groups) {
    if (group.dot >= MIN_DOT_PITCH) {
      group.marks.forEach(draw);
      continue;
    }
    ctx.globalAlpha = emphasis.task(group.marks[0]!);
    drawDenseGroup(ctx, group, x, y, look);
  }
}

/** The path of a machine's outline, `inset` pixels within its box. */
export function tracePath(
  ctx: Context2D,
  mark: Pick<MachineMark, 'shape' | 'point' | 'level'>,
  x: number,
  y: number,
  w: number,
  h: number,
  inset: number,
): void {
  ctx.beginPath();
  if (mark.shape === 'rounded') {
    const radius = mark.level === 'card' ? 12 : mark.level === 'cell' ? 7 : 3;
    ctx.roundRect(x + inset, y + inset, w - 2 * inset, h - 2 * inset, Math.max(0, radius - inset));
    return;
  }
  const [left, right, top, foot] = [x + inset * 1.15, x + w - inset * 1.15, y + inset, y + h - inset];
  const point = mark.point * (1 - (2 * inset) / Math.max(1, h)) + inset * 0.35;
  ctx.moveTo(left + point, top);
  ctx.lineTo(right - point, top);
  ctx.lineTo(right, (top + foot) / 2);
  ctx.lineTo(right - point, foot);
  ctx.lineTo(left + point, foot);
  ctx.lineTo(left, (top + foot) / 2);
  ctx.closePath();
}

function drawOutline(
  ctx: Context2D,
  mark: MachineMark,
  x: number,
  y: number,
  w: number,
  h: number,
  look: MapStyle,
): void {
  const { info } = mark;
  const { palette } = look;
  const small = mark.level === 'dot';
  tracePath(ctx, mark, x, y, w, h, 0.75);
  if (small && isDead(mark)) {
    ctx.fillStyle = palette.danger;
    ctx.fill();
    stroke(ctx, palette.danger, 1.5, []);
    return;
  }
  ctx.fillStyle = info.power && info.role !== null ? palette.node : palette.stage;
  ctx.fill();
  if (info.down) {
    ctx.fillStyle = look.hatch;
    ctx.fill();
    clearWithin(ctx, mark, x, y, w, h, look);
  }
  tracePath(ctx, mark, x, y, w, h, 0.75);
  ctx.lineJoin = 'miter';
  if (info.down) stroke(ctx, palette.danger, 2, [5, 4]);
  else if (!info.power) stroke(ctx, palette.danger, 2, [2, 4]);
  else if (info.left || info.unreachable) stroke(ctx, palette.danger, 2, [3, 2]);
  else if (small && (info.silence || !info.alive || !info.cable)) stroke(ctx, palette.danger, 2, [3, 2]);
  else if (info.leads) stroke(ctx, palette.t1, small ? 1.5 : 2, []);
  else if (info.candidate) stroke(ctx, palette.t1, small ? 1.5 : 2.5, small ? [3, 2] : [8, 5]);
  else if (info.role === null) stroke(ctx, palette.line2, 1, [2, 3]);
  else stroke(ctx, palette.nodeEdge, small ? 1 : 1.5, []);
  if (info.leads && !small) {
    // In a small node the second line is drawn outside.
    const roomy = mark.level === 'card' && w >= 160;
    tracePath(ctx, mark, x, y, w, h, roomy ? 5.5 : -2.75);
    stroke(ctx, palette.t1, 1, []);
  }
  drawCable(ctx, mark, x, y, w, h, look);
}

function stroke(ctx: Context2D, color: string, width: number, dash: number[]): void {
  ctx.setLineDash(dash);
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Clears the hatching behind text and task squares. */
function clearWithin(
  ctx: Context2D,
  mark: MachineMark,
  x: number,
  y: number,
  w: number,
  h: number,
  look: MapStyle,
): void {
  ctx.fillStyle = look.palette.stage;
  const margin = mark.level === 'card' ? (w < 150 ? 5 : 9) : 4;
  const left = mark.shape === 'hexagon' ? Math.max(margin, mark.point * 0.75) : margin;
  if (mark.level !== 'card') {
    ctx.fillRect(x + left, y + 3, w - 2 * left, h - 6);
    return;
  }
  const header = mark.nameAt.y + 6;
  const hasFoot = mark.foot !== null || mark.storage.length > 0;
  ctx.fillRect(x + left, y + margin, w - 2 * left, header - margin);
  if (mark.tasks.length === 0 && mark.groups.length === 0 && !hasFoot) return;
  const foot = hasFoot ? h - margin : Math.max(...mark.tasks.map(({ box }) => box.y + box.h), 0) + 8;
  const bottom = mark.words.length > 0 && !hasFoot ? Math.max(...mark.words.map((words) => words.y)) + 7 : foot;
  ctx.fillRect(x + left, y + header + 5, w - 2 * left, Math.min(h - margin, Math.max(bottom, foot)) - header - 5);
}

/** Draws a disconnected node's outline as open on the side that faces the network. */
function drawCable(
  ctx: Context2D,
  mark: MachineMark,
  x: number,
  y: number,
  w: number,
  h: number,
  look: MapStyle,
): void {
  const { palette } = look;
  if (mark.info.cable) return;
  // The network is below the managers and above the workers.
  const socket = { x: x + Math.round(w / 2), y: mark.shape === 'hexagon' ? y + h : y };
  const gap = mark.level === 'dot' ? 6 : 22;
  const size = mark.level === 'dot' ? 3 : 6;
  ctx.fillStyle = palette.stage;
  ctx.fillRect(socket.x - gap / 2, socket.y - 4, gap, 8);
  ctx.strokeStyle = palette.t1;
  ctx.lineWidth = mark.level === 'dot' ? 1.2 : 2;
  ctx.beginPath();
  for (const end of [-1, 1]) {
    ctx.moveTo(socket.x + (end * gap) / 2 - size * 0.4, socket.y + size);
    ctx.lineTo(socket.x + (end * gap) / 2 + size * 0.4, socket.y - size);
  }
  ctx.stroke();
  if (mark.level === 'card') drawScissors(ctx, socket.x, socket.y, 13, palette.t1);
}

function drawHeader(ctx: Context2D, mark: MachineMark, x: number, y: number, look: MapStyle): void {
  const { palette } = look;
  drawText(ctx, mark.nameText, x + mark.nameAt.x, y + mark.nameAt.y, {
    size: mark.nameSize,
    weight: 700,
    color: isDead(mark) ? palette.t2 : palette.t1,
  });
  const { title } = mark;
  // The countdown is drawn on the upper canvas.
  if (!title || title.glyph === 'pips') return;
  const right = x + title.at.x;
  const base = y + title.at.y;
  drawText(ctx, title.text, right, base, {
    size: title.size,
    weight: title.strong ? 700 : 400,
    color: title.strong ? palette.t1 : palette.t3,
    align: 'right',
  });
  if (title.glyph === null) return;
  const width = title.text ? ctx.measureText(title.text).width + title.size * 0.85 : title.size * 0.5;
  const cy = base - title.size * 0.33;
  if (title.glyph === 'crown') drawCrown(ctx, right - width, cy, title.size * 1.05, palette.t1);
  else if (title.glyph === 'cross') drawCross(ctx, right - width, cy, title.size * 0.72, palette.t1, null, 2.5);
  else {
    drawText(ctx, '?', right - width, base, {
      size: title.size * 1.1,
      weight: 750,
      color: palette.t1,
      align: 'center',
    });
  }
}

function drawFoot(ctx: Context2D, mark: MachineMark, x: number, y: number, look: MapStyle): void {
  const foot = mark.foot!;
  let left = x + foot.at.x;
  const base = y + foot.at.y;
  if (!mark.info.power) {
    drawPower(ctx, left + foot.size * 0.45, base - foot.size * 0.35, foot.size * 0.9, look.palette.t1);
    left += foot.size * 1.25;
  }
  drawText(ctx, foot.text, left, base, { size: foot.size, color: look.palette.t2 });
}

function drawGroupLabel(
  ctx: Context2D,
  x: number,
  y: number,
  group: MachineMark['groups'][number],
  look: MapStyle,
): void {
  if (!group.label) return;
  const size = Math.min(14, Math.max(12, group.box.h * 0.6));
  drawText(ctx, group.label, x + group.box.x, y + group.box.y + group.dot * 0.4 + size * 0.35, {
    size,
    weight: 650,
    color: look.palette.t1,
  });
}

/** Restores what a clip or a transform may have left. */
export function resetContext(ctx: Context2D): void {
  ctx.globalAlpha = 1;
  ctx.setLineDash([]);
  ctx.textBaseline = 'alphabetic';
  forgetFont(ctx);
}
