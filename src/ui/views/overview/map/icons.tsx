/** Lends the icons of the cards and tiles to the canvas: a hidden sheet renders them, and each is traced into a path on first use. */
import type { JSX } from 'react';
import type { ImageKind } from '../../../../images/kinds/image-kind.ts';
import type { Box } from '../../../state/geometry.ts';
import { type NodeCondition, SYMBOL, symbolPaths } from '../../canvas/node-condition.ts';
import type { TaskLook } from '../../canvas/task-condition.ts';
import { ROLE_ICONS, type Role } from '../../parts/role-badge.tsx';
import { KIND_ICONS, STATE_ICONS } from '../../parts/task-icon.tsx';
import type { Frame } from './frame.ts';

type IconName = `role ${Role}` | NodeCondition | `kind ${ImageKind}` | `state ${TaskLook}`;

export const ICON_SHEET: JSX.Element = (
  <div hidden>
    {Object.entries({ role: ROLE_ICONS, kind: KIND_ICONS, state: STATE_ICONS }).flatMap(([group, icons]) =>
      Object.entries(icons).map(([name, Icon]) => <Icon key={`${group} ${name}`} data-map-icon={`${group} ${name}`} />),
    )}
  </div>
);

const paths = new Map<IconName, Path2D>();

function trace(name: IconName): Path2D {
  const path = new Path2D(name in symbolPaths ? symbolPaths[name as NodeCondition] : '');
  for (const shape of document.querySelectorAll(`[data-map-icon="${name}"] > *`)) {
    const own = new Path2D(shape.getAttribute('d') ?? '');
    const of = (attribute: string): number => Number(shape.getAttribute(attribute) ?? shape.getAttribute('r'));
    if (shape.tagName === 'rect') own.roundRect(of('x'), of('y'), of('width'), of('height'), of('rx'));
    if (shape.hasAttribute('cx')) own.ellipse(of('cx'), of('cy'), of('rx'), of('ry'), 0, 0, 2 * Math.PI);
    if (shape.tagName === 'line') own.addPath(new Path2D(`M${of('x1')} ${of('y1')}L${of('x2')} ${of('y2')}`));
    path.addPath(own);
  }
  paths.set(name, path);
  return path;
}

/** Draws the icon in the middle of a box, at a share of its height. */
export function drawIcon({ ctx }: Frame, name: IconName, { x, y, w, h }: Box, share: number, color: string): void {
  const side = h * share;
  ctx.save();
  ctx.translate(x + (w - side) / 2, y + (h - side) / 2);
  ctx.scale(side / SYMBOL.size, side / SYMBOL.size);
  ctx.strokeStyle = color;
  ctx.lineWidth = 2.1;
  ctx.lineCap = ctx.lineJoin = 'round';
  ctx.stroke(paths.get(name) ?? trace(name));
  ctx.restore();
}
