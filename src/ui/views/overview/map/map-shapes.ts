/** Lists the map's nodes and tasks as shapes, for the transition between views and for the tools. */
import type { ObjectShape } from '../../canvas/objects/view-shapes.ts';
import { planCard, tileBox } from './card-plan.ts';
import { cardStyle } from './draw-node.ts';
import { tileStyle } from './draw-tile.ts';
import type { Frame } from './frame.ts';
import { SMALLEST_TARGET } from './hit-test.ts';
import { cardBox } from './scene.ts';

export function mapShapes(frame: Frame): ObjectShape[] {
  const { scene, view, palette } = frame;
  const common = { radius: 6, size: 12, at: { x: 6, y: 15 }, ink: palette.t1 };
  return scene.nodes.flatMap((node): ObjectShape[] => {
    const box = cardBox(scene, node.name, view);
    const plan = planCard(node, box);
    const tiles = (plan.first.h >= SMALLEST_TARGET ? node.tiles : []).map((tile, index) => {
      const { fill, edge } = tileStyle(tile, frame);
      return { ...common, ref: tile.ref, box: tileBox(plan, index), fill, edge: edge.color, label: '' };
    });
    const { fill, edge } = cardStyle(node, palette);
    const label = plan.header ? node.name : '';
    return [{ ...common, ref: `machine:${node.name}`, box, fill, edge: edge.color, label }, ...tiles];
  });
}
