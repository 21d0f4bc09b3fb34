/** Draws a node as the Overview's card. Nothing reaches beyond its box, so it can be repainted alone. */
import type { Palette } from '../../../look/palette.ts';
import type { Box } from '../../../state/geometry.ts';
import { type CardPlan, LINE_HEIGHT, planCard, tileBox } from './card-plan.ts';
import { drawCondition, drawCrown } from './draw-glyphs.ts';
import { drawTile, tileStyle } from './draw-tile.ts';
import { drawBox, drawText, type Edge, type Frame } from './frame.ts';
import type { MapNode } from './map-model.ts';
import { grown } from './scene.ts';

const SIGN_WIDTH = 17;
/** A second symbol must leave this much of the header to the name. */
const NAME_WIDTH = 48;

export function cardStyle({ tone }: MapNode, palette: Palette): { fill: string; edge: Edge } {
  const fill = tone === 'failed' ? palette.dangerSoft : palette.card;
  if (tone === 'leader' || tone === 'candidate')
    return { fill, edge: { color: palette.accent, width: tone === 'leader' ? 3 : 2 } };
  if (tone === 'down') return { fill, edge: { color: palette.danger, width: 2 } };
  if (tone === 'failed' || tone === 'unreachable')
    return { fill, edge: { color: palette.danger, width: 2, isDashed: true } };
  return { fill, edge: { color: palette.nodeEdge, width: 1, isDashed: tone === 'outside' } };
}

export function drawNode(frame: Frame, node: MapNode, box: Box): void {
  const { ctx, palette } = frame;
  const plan = planCard(node, box);
  const { fill, edge } = cardStyle(node, palette);
  // Without room for a note on a fault, the edge tells of it.
  const hidesFault =
    node.tone === 'member' && plan.notes.length === 0 && node.notes.some(({ tone }) => tone === 'danger');
  const radius = Math.min(10, box.h / 6);
  drawBox(frame, box, radius, fill, hidesFault ? { color: palette.danger, width: 2 } : edge);
  if (plan.header) drawHeader(frame, node, plan, plan.header);
  drawTiles(frame, node, plan);
  if (node.tone === 'leader' && Math.min(box.w, box.h) >= 14) drawCrown(frame, plan.sign);
  const [condition] = node.conditions;
  if (condition && !plan.header && !node.isManager && Math.min(box.w, box.h) >= 14) {
    drawBox(frame, grown({ ...plan.sign, w: 0, h: 0 }, 7), 7, fill);
    drawCondition(frame, plan.sign, condition);
  }
  if (node.meters.some(({ isNearlyFull }) => isNearlyFull)) {
    ctx.fillStyle = palette.inverse;
    ctx.fillRect(box.x + radius, box.y + box.h - 3, box.w - 2 * radius, 3);
  }
}

function drawHeader(frame: Frame, node: MapNode, { hasRoleLine, notes }: CardPlan, header: Box): void {
  const { name, role, tone, hasTimer, isManager } = node;
  const { t1, t2, accent, danger } = frame.palette;
  const sign = tone === 'leader' || hasTimer ? SIGN_WIDTH : 0;
  const lineAt = (index: number): Box => ({ ...header, y: header.y + index * LINE_HEIGHT });
  // Hosts tend to differ at the end of their names.
  const names = [name, ...[16, 10, 6, 3, 1].map((letters) => `…${name.slice(-letters)}`)];
  let free = header.w - (hasRoleLine ? 0 : sign);
  const symbols = node.conditions.slice(0, Math.max(1, Math.floor((free - NAME_WIDTH) / SIGN_WIDTH)));
  for (const condition of symbols.reverse()) {
    drawCondition(frame, { x: header.x + free - 7, y: header.y + header.h / 2 }, condition);
    free -= SIGN_WIDTH;
  }
  const taken =
    drawText(frame, names, { ...header, w: free }, { color: t1, weight: 700, size: header.w >= 110 ? 14 : 12 }) + 4;
  const color = tone === 'failed' ? danger : tone === 'leader' || tone === 'candidate' ? accent : t2;
  const style = { color, weight: color === t2 ? 400 : 600 };
  const beside = { ...header, x: header.x + taken, w: free - taken };
  const unsaid = notes.length === 0 ? node.notes.find((note) => note.tone === 'accent') : undefined;
  if (hasRoleLine) drawText(frame, [role], { ...lineAt(1), x: header.x + sign, w: header.w - sign }, style);
  else if (isManager || tone !== 'member') drawText(frame, [role], beside, { ...style, align: 1 });
  else if (unsaid) drawText(frame, [unsaid.text], beside, { color: accent, weight: 600, align: 1 });
  for (const [index, { text, tone: kind }] of notes.entries()) {
    const wordings = [text, ...[24, 16, 10].map((letters) => `${text.slice(0, letters)}…`)];
    const look = kind === 'plain' ? { color: t2 } : { color: frame.palette[kind], weight: 600 };
    drawText(frame, wordings, lineAt(index + (hasRoleLine ? 2 : 1)), look);
  }
}

/** Neighbours that look alike share their style and, where no gap parts them, one rectangle per row. */
function drawTiles(frame: Frame, { tiles }: MapNode, plan: CardPlan): void {
  const { ctx, service } = frame;
  for (let index = 0; index < tiles.length; ) {
    const { look, hueIndex, outdated, serviceId } = tiles[index]!;
    const style = tileStyle(tiles[index]!, frame);
    if (frame.scene.shown.followed) style.ink = 'transparent';
    let end = index + 1;
    while (tiles[end]?.look === look && tiles[end]!.hueIndex === hueIndex && tiles[end]!.outdated === outdated) end++;
    // The tiles that a followed request passes are drawn again on the upper canvas.
    ctx.globalAlpha = !frame.scene.shown.followed && (service === null || service === serviceId) ? 1 : 0.3;
    while (index < end) {
      const count = plan.gap > 0 ? 1 : Math.min(end - index, plan.columns - (index % plan.columns));
      const box = tileBox(plan, index);
      box.w *= count;
      drawTile(frame, tiles[index]!, box, style);
      index += count;
    }
  }
  ctx.globalAlpha = 1;
}
