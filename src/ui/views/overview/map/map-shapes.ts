/** Lists the map's nodes and tasks as shapes, for the transition between views and for the tools. */
import type { View } from '../../../state/geometry.ts';
import type { ObjectShape } from '../../canvas/objects/view-shapes.ts';
import type { Scene } from './layout.ts';
import type { MapStyle } from './map-style.ts';

export function mapShapes(scene: Scene, { k, x, y }: View, look: MapStyle): ObjectShape[] {
  const { palette } = look;
  return scene.machines.flatMap((mark) => {
    const box = { x: mark.box.x * k + x, y: mark.box.y * k + y, w: mark.box.w * k, h: mark.box.h * k };
    const card: ObjectShape = {
      ref: mark.ref,
      box,
      point: mark.point,
      radius: 12,
      fill: palette.node,
      edge: mark.info.leads ? palette.t1 : palette.nodeEdge,
      label: mark.nameText,
      ink: palette.t1,
      size: mark.nameSize,
      at: mark.nameAt,
      centred: false,
    };
    const squares = mark.tasks.map((task): ObjectShape => {
      const { fill, edge, ink } = look.service(task.service.hueIndex);
      const side = task.box.w;
      const isThere = task.look.kind === 'running';
      return {
        ref: task.ref,
        box: { ...task.box, x: box.x + task.box.x, y: box.y + task.box.y },
        point: 0,
        radius: 4,
        fill: isThere ? fill : palette.stage,
        edge,
        label: task.label[0] ?? '',
        ink: isThere ? ink : palette.t2,
        size: side * 0.42,
        at: { x: side / 2, y: side * 0.6 },
        centred: true,
      };
    });
    return [card, ...squares];
  });
}
