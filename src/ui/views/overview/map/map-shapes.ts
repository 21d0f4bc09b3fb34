/** Lists the map's nodes and tasks as shapes, for the transition between views and for the tools. */
import type { ObjectShape } from '../../shared/objects/view-shapes.ts';
import { planCard, tileBox } from './card-plan.ts';
import { cardStyle } from './draw-node.ts';
import { tileStyle } from './draw-tile.ts';
import { MIN_CLICKABLE_TILE } from './hit-test.ts';
import type { PaintContext } from './paint-context.ts';

export function mapShapes(frame: PaintContext): ObjectShape[] {
  const { scene, view, palette } = frame;
  const common = { radius: 6, size: 12, at: { x: 6, y: 15 }, ink: palette.t1 };
  return scene.nodes.flatMap((node): ObjectShape[] => {
    const plan = planCard(scene, node, view);
    const tiles = (plan.first.h >= MIN_CLICKABLE_TILE ? node.tiles : []).map((tile, index) => {
      const { surface: fill, edge } = tileStyle(tile, frame, plan.size);
      return { ...common, ref: tile.ref, box: tileBox(plan, index), fill, edge, label: '' };
    });
    const { fill, edge } = cardStyle(node, palette, plan);
    const label = plan.name ? node.name : '';
    return [{ ...common, ref: `machine:${node.name}`, box: plan.box, fill, edge: edge.color, label }, ...tiles];
  });
}
