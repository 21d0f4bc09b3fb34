/** Paints a node's card and its tiles (tasks) on the map. It stays inside its box, so it can be repainted alone. */
import type { Palette } from '../../../look/palette.ts';
import { clipped, rulerOf } from '../../canvas/fit-words.ts';
import { conditionNote } from '../../canvas/node-condition.ts';
import { roleOf } from '../../parts/role-badge.tsx';
import { CARD_FORMS, LINE, SMALL_TYPE } from '../../parts/sizes.ts';
import { type CardPlan, tileBox } from './card-plan.ts';
import { drawTile, tileStyle } from './draw-tile.ts';
import { drawBox, drawText, type Edge, type Frame } from './frame.ts';
import { drawIcon } from './icons.tsx';
import type { MapNode } from './map-model.ts';

/** Returns a card's fill and border. The border shows a fault or the leader if the status or badge does not fit. */
export function cardStyle({ tone, line }: MapNode, palette: Palette, plan?: CardPlan): { fill: string; edge: Edge } {
  const fill = tone === 'failed' ? palette.dangerSoft : palette.card;
  const isDashed = tone === 'failed' || tone === 'unreachable';
  if (isDashed || (line.tone === 'danger' ? !plan?.status : tone === 'down'))
    return { fill, edge: { color: palette.danger, width: 1.5, isDashed } };
  const color = !plan?.badge && (tone === 'leader' || tone === 'candidate') ? palette.accent : palette.nodeEdge;
  // A line of one pixel is several times cheaper to draw than a wider one.
  return { fill, edge: { color, width: plan?.status ? 1.25 : 1, isDashed: tone === 'outside' } };
}

export function drawNode(frame: Frame, node: MapNode, plan: CardPlan): void {
  const { ctx, palette } = frame;
  const { box } = plan;
  const { fill, edge } = cardStyle(node, palette, plan);
  const radius = Math.min(CARD_FORMS.narrow.radius, box.h / 6);
  drawBox(frame, box, radius, fill, edge);
  drawTiles(frame, node, plan);
  drawBadge(frame, node, plan);
  drawWords(frame, node, plan);
  if (node.meters.some(({ isNearlyFull }) => isNearlyFull)) {
    ctx.fillStyle = palette.inverse;
    ctx.fillRect(box.x + radius, box.y + box.h - 3, box.w - 2 * radius, 3);
  }
}

/** A worker's condition takes the place of its role, unless the status says it. */
function drawBadge(frame: Frame, node: MapNode, { badge, status }: CardPlan): void {
  if (!badge) return;
  const { accent, card, danger, nodeEdge, onInverse, t2 } = frame.palette;
  const role = roleOf(node);
  const condition = role === 'worker' && !status ? node.conditions[0] : undefined;
  const usual = role === 'off' || role === 'failed' ? danger : role === 'leader' || node.isManager ? accent : t2;
  const color = condition ? frame.palette[conditionNote(condition).tone] : usual;
  const edge = { color: color === t2 ? nodeEdge : color, width: role === 'candidate' ? 3 : 1 };
  drawBox(frame, badge, badge.h / 2, role === 'leader' ? accent : card, edge);
  const share = badge.h > LINE ? 0.54 : 0.62;
  drawIcon(
    frame,
    condition ? `node ${condition}` : `role ${role}`,
    badge,
    share,
    role === 'leader' ? onInverse : color,
  );
}

function drawWords(frame: Frame, { name, line, belief }: MapNode, { name: title, status, body, foot }: CardPlan): void {
  if (!title) return;
  const { palette, scene } = frame;
  const small = rulerOf(scene.measure, SMALL_TYPE, 600);
  const size = scene.measure(name, title.type, 700) <= title.w ? title.type : SMALL_TYPE;
  const text = clipped([name], title.w, rulerOf(scene.measure, size, 700), 'end');
  const taken = drawText(frame, [text], title, { color: palette.t1, weight: 700, size });
  if (!status) return;
  const color = palette[line.tone === 'plain' ? 't3' : line.tone];
  const said = drawText(frame, [clipped(line.wordings, status.w, small, 'start')], status, { color, weight: 600 });
  for (const [index, fact] of foot.entries()) {
    const row = { ...body, y: body.y + body.h - (foot.length - index) * LINE, h: LINE };
    drawText(frame, [clipped([fact], row.w, small, 'start')], row, { color: palette.t2 });
  }
  const free = title.x + title.w - (status.y === title.y ? status.x + said : title.x + taken) - 6;
  const believed = belief?.wordings.find((one) => small(one) + LINE + 6 <= free);
  if (!believed) return;
  const w = small(believed) + LINE + 6;
  const tag = { ...title, x: title.x + title.w - w, w };
  drawBox(frame, tag, 5, palette.accentSoft);
  drawIcon(frame, 'role leader', { ...tag, w: LINE + 2 }, 12 / tag.h, palette.accent);
  drawText(frame, [believed], { ...tag, x: tag.x + LINE + 2 }, { color: palette.accent, weight: 600 });
}

/** Paints a card's tiles. For speed, equal neighbours share a style and, without gaps, one rectangle per row. */
function drawTiles(frame: Frame, { tiles }: MapNode, plan: CardPlan): void {
  const { ctx, service } = frame;
  for (let index = 0; index < tiles.length; ) {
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
