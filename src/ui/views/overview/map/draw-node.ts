/** Paints a node's card and its tiles (tasks) on the map. It stays inside its box, so it can be repainted alone. */
import type { Palette } from '../../../look/palette.ts';
import { roleOf } from '../../parts/role-badge.tsx';
import { CARD_FORMS, LINE_HEIGHT, SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { fitOrTruncate, rulerOf } from '../../shared/fit-text.ts';
import { conditionNote } from '../../shared/node-condition.ts';
import { type CardPlan, tileBox } from './card-plan.ts';
import { drawTile, tileStyle } from './draw-tile.ts';
import { drawIcon, type IconName } from './icons.tsx';
import type { MapNode } from './map-model.ts';
import { drawBox, drawText, type PaintContext, type StrokeStyle } from './paint-context.ts';

/** Returns a card's fill and border. The border shows a fault or the leader if the status or badge does not fit. */
export function cardStyle(
  { tone, line }: MapNode,
  palette: Palette,
  plan?: CardPlan,
): { fill: string; edge: StrokeStyle } {
  const fill = tone === 'failed' ? palette.dangerSoft : palette.card;
  const isDashed = tone === 'failed' || tone === 'unreachable';
  const hasUnwrittenFault = line.tone === 'danger' ? !plan?.status : tone === 'down';
  if (isDashed || hasUnwrittenFault) return { fill, edge: { color: palette.danger, width: 1.5, isDashed } };
  const color = !plan?.badge && (tone === 'leader' || tone === 'candidate') ? palette.accent : palette.nodeEdge;
  // A line of one pixel is several times cheaper to draw than a wider one.
  return { fill, edge: { color, width: plan?.status ? 1.25 : 1, isDashed: tone === 'outside' } };
}

export function drawNode(frame: PaintContext, node: MapNode, plan: CardPlan): void {
  const { ctx, palette } = frame;
  const { box } = plan;
  const { fill, edge } = cardStyle(node, palette, plan);
  const radius = Math.min(CARD_FORMS.narrow.radius, box.h / 6);
  drawBox(frame, box, radius, fill, edge);
  drawTiles(frame, node, plan);
  drawBadge(frame, node, plan);
  drawTexts(frame, node, plan);
  if (node.meters.some(({ isNearlyFull }) => isNearlyFull)) {
    ctx.fillStyle = palette.inverse;
    ctx.fillRect(box.x + radius, box.y + box.h - 3, box.w - 2 * radius, 3);
  }
}

/** A worker's condition takes the place of its role, unless the status says it. */
function drawBadge(frame: PaintContext, node: MapNode, { badge, status }: CardPlan): void {
  if (!badge) return;
  const { accent, card, danger, nodeEdge, onInverse, t2 } = frame.palette;
  const role = roleOf(node);
  const condition = role === 'worker' && !status ? node.conditions[0] : undefined;
  const healthyColor = role === 'leader' || node.isManager ? accent : t2;
  const usual = role === 'off' || role === 'failed' ? danger : healthyColor;
  const color = condition ? frame.palette[conditionNote(condition).tone] : usual;
  const edge = { color: color === t2 ? nodeEdge : color, width: role === 'candidate' ? 3 : 1 };
  drawBox(frame, badge, badge.h / 2, role === 'leader' ? accent : card, edge);
  const iconScale = badge.h > LINE_HEIGHT ? 0.54 : 0.62;
  const icon: IconName = condition ? `node ${condition}` : `role ${role}`;
  drawIcon(frame, icon, badge, iconScale, role === 'leader' ? onInverse : color);
}

function drawTexts(
  frame: PaintContext,
  { name, line, belief }: MapNode,
  { name: title, status, body, foot }: CardPlan,
): void {
  if (!title) return;
  const { palette, scene } = frame;
  const smallRuler = rulerOf(scene.measure, SMALL_FONT_SIZE, 600);
  const size = scene.measure(name, title.type, 700) <= title.w ? title.type : SMALL_FONT_SIZE;
  const text = fitOrTruncate([name], title.w, rulerOf(scene.measure, size, 700), 'end');
  const nameWidth = drawText(frame, [text], title, { color: palette.t1, weight: 700, size });
  if (!status) return;
  const color = palette[line.tone === 'plain' ? 't3' : line.tone];
  const statusText = fitOrTruncate(line.wordings, status.w, smallRuler, 'start');
  const statusWidth = drawText(frame, [statusText], status, { color, weight: 600 });
  for (const [index, footerLine] of foot.entries()) {
    const row = { ...body, y: body.y + body.h - (foot.length - index) * LINE_HEIGHT, h: LINE_HEIGHT };
    drawText(frame, [fitOrTruncate([footerLine], row.w, smallRuler, 'start')], row, { color: palette.t2 });
  }
  // A tag with the leader's mistaken belief about the node goes at the end of the name's line, if it fits.
  const freeWidth = title.x + title.w - (status.y === title.y ? status.x + statusWidth : title.x + nameWidth) - 6;
  const beliefText = belief?.wordings.find((one) => smallRuler(one) + LINE_HEIGHT + 6 <= freeWidth);
  if (!beliefText) return;
  const w = smallRuler(beliefText) + LINE_HEIGHT + 6;
  const tag = { ...title, x: title.x + title.w - w, w };
  drawBox(frame, tag, 5, palette.accentSoft);
  drawIcon(frame, 'role leader', { ...tag, w: LINE_HEIGHT + 2 }, 12 / tag.h, palette.accent);
  drawText(frame, [beliefText], { ...tag, x: tag.x + LINE_HEIGHT + 2 }, { color: palette.accent, weight: 600 });
}

/** Paints a card's tiles. For speed, equal neighbours share a style and, without gaps, one rectangle per row. */
function drawTiles(frame: PaintContext, { tiles }: MapNode, plan: CardPlan): void {
  const { ctx, service } = frame;
  for (let index = 0; index < tiles.length;) {
    const { look, hueIndex, outdated, serviceId } = tiles[index]!;
    const usual = tileStyle(tiles[index]!, frame, plan.size);
    const style = frame.scene.shown.followed ? { ...usual, ink: 'transparent', stateInk: 'transparent' } : usual;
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
