/** Draws Lucide icons on the canvas: a hidden element renders them as SVG, and each becomes a `Path2D` on first use. */

import type { JSX } from 'react';
import type { ImageKind } from '../../../../images/kinds/image-kind.ts';
import { cached } from '../../../../lib/cached.ts';
import type { Box } from '../../../state/geometry.ts';
import { ROLE_ICONS, type Role } from '../../parts/role-badge.tsx';
import { KIND_ICONS, MARK_ICONS, STATE_ICONS } from '../../parts/task-icon.tsx';
import type { NodeCondition } from '../../shared/node-condition.ts';
import { CONDITION_ICONS } from '../../shared/node-symbol.tsx';
import type { TaskLook } from '../../shared/task-condition.ts';
import type { PaintContext } from './paint-context.ts';

export type IconName =
  `role ${Role}` | `node ${NodeCondition}` | `kind ${ImageKind}` | `state ${TaskLook}` | 'mark stand-in';

export const ICON_SHEET: JSX.Element = (
  <div hidden>
    {Object.entries({
      role: ROLE_ICONS,
      node: CONDITION_ICONS,
      kind: KIND_ICONS,
      state: STATE_ICONS,
      mark: MARK_ICONS,
    }).flatMap(([group, icons]) =>
      Object.entries(icons).map(([name, Icon]) => <Icon key={`${group} ${name}`} data-map-icon={`${group} ${name}`} />),
    )}
  </div>
);

const VIEWBOX_SIZE = 24;

/** A path that keeps its SVG data, which the SVG export needs. */
export type IconPath = Path2D & { d: string };

const paths = new Map<IconName, IconPath>();

/** Converts one SVG element of an icon (line, circle, ellipse, path or rounded rectangle) to path data. */
function pathDataOf(shape: Element): string {
  const numberOf = (attribute: string): number => Number(shape.getAttribute(attribute) ?? shape.getAttribute('r'));
  const [rx, ry] = [numberOf('rx'), numberOf('ry')];
  if (shape.tagName === 'line') return `M${numberOf('x1')} ${numberOf('y1')}L${numberOf('x2')} ${numberOf('y2')}`;
  if (shape.hasAttribute('cx'))
    return `M${numberOf('cx') - rx} ${numberOf('cy')}a${rx} ${ry} 0 0 0 ${2 * rx} 0a${rx} ${ry} 0 0 0 ${-2 * rx} 0`;
  // `M0 0` resets the pen, because the shapes are concatenated and a path may begin with a relative move.
  if (shape.tagName !== 'rect') return `M0 0${shape.getAttribute('d') ?? ''}`;
  const [w, h] = [numberOf('width') - 2 * rx, numberOf('height') - 2 * rx];
  const corner = (x: number, y: number): string => `a${rx} ${rx} 0 0 1 ${x} ${y}`;
  return `M${numberOf('x') + rx} ${numberOf('y')}h${w}${corner(rx, rx)}v${h}${corner(-rx, rx)}h${-w}${corner(-rx, -rx)}v${-h}${corner(rx, -rx)}`;
}

function buildPath(name: IconName): IconPath {
  const shapes = [...document.querySelectorAll(`[data-map-icon="${name}"] > *`)];
  const d = shapes.map(pathDataOf).join('');
  return Object.assign(new Path2D(d), { d });
}

/** Draws the icon in the middle of a box, at a share of its height. */
export function drawIcon(
  { ctx }: PaintContext,
  name: IconName,
  { x, y, w, h }: Box,
  share: number,
  color: string,
): void {
  const side = h * share;
  ctx.save();
  ctx.translate(x + (w - side) / 2, y + (h - side) / 2);
  ctx.scale(side / VIEWBOX_SIZE, side / VIEWBOX_SIZE);
  ctx.strokeStyle = color;
  ctx.lineWidth = 2.1;
  ctx.lineCap = ctx.lineJoin = 'round';
  ctx.stroke(cached(paths, name, buildPath));
  ctx.restore();
}
