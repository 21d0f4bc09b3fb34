/** Draws Lucide icons on the canvas: a hidden element renders them as SVG, and each becomes a `Path2D` on first use. */

import type { JSX } from 'react';
import type { ImageKind } from '../../../../images/kinds/image-kind.ts';
import type { Box } from '../../../state/geometry.ts';
import type { NodeCondition } from '../../canvas/node-condition.ts';
import { CONDITION_ICONS } from '../../canvas/node-symbol.tsx';
import type { TaskLook } from '../../canvas/task-condition.ts';
import { ROLE_ICONS, type Role } from '../../parts/role-badge.tsx';
import { KIND_ICONS, STATE_ICONS } from '../../parts/task-icon.tsx';
import type { Frame } from './frame.ts';

type IconName = `role ${Role}` | `node ${NodeCondition}` | `kind ${ImageKind}` | `state ${TaskLook}`;

export const ICON_SHEET: JSX.Element = (
  <div hidden>
    {Object.entries({ role: ROLE_ICONS, node: CONDITION_ICONS, kind: KIND_ICONS, state: STATE_ICONS }).flatMap(
      ([group, icons]) =>
        Object.entries(icons).map(([name, Icon]) => (
          <Icon key={`${group} ${name}`} data-map-icon={`${group} ${name}`} />
        )),
    )}
  </div>
);

const SIDE = 24;

/** A path that keeps its SVG data, which the SVG export needs. */
export type IconPath = Path2D & { d: string };

const paths = new Map<IconName, IconPath>();

function outlineOf(shape: Element): string {
  const of = (attribute: string): number => Number(shape.getAttribute(attribute) ?? shape.getAttribute('r'));
  const [rx, ry] = [of('rx'), of('ry')];
  if (shape.tagName === 'line') return `M${of('x1')} ${of('y1')}L${of('x2')} ${of('y2')}`;
  if (shape.hasAttribute('cx'))
    return `M${of('cx') - rx} ${of('cy')}a${rx} ${ry} 0 0 0 ${2 * rx} 0a${rx} ${ry} 0 0 0 ${-2 * rx} 0`;
  // A path may begin with a relative move.
  if (shape.tagName !== 'rect') return `M0 0${shape.getAttribute('d') ?? ''}`;
  const [w, h] = [of('width') - 2 * rx, of('height') - 2 * rx];
  const turn = (x: number, y: number): string => `a${rx} ${rx} 0 0 1 ${x} ${y}`;
  return `M${of('x') + rx} ${of('y')}h${w}${turn(rx, rx)}v${h}${turn(-rx, rx)}h${-w}${turn(-rx, -rx)}v${-h}${turn(rx, -rx)}`;
}

function trace(name: IconName): IconPath {
  const shapes = [...document.querySelectorAll(`[data-map-icon="${name}"] > *`)];
  const d = shapes.map(outlineOf).join('');
  const path = Object.assign(new Path2D(d), { d });
  paths.set(name, path);
  return path;
}

/** Draws the icon in the middle of a box, at a share of its height. */
export function drawIcon({ ctx }: Frame, name: IconName, { x, y, w, h }: Box, share: number, color: string): void {
  const side = h * share;
  ctx.save();
  ctx.translate(x + (w - side) / 2, y + (h - side) / 2);
  ctx.scale(side / SIDE, side / SIDE);
  ctx.strokeStyle = color;
  ctx.lineWidth = 2.1;
  ctx.lineCap = ctx.lineJoin = 'round';
  ctx.stroke(paths.get(name) ?? trace(name));
  ctx.restore();
}
