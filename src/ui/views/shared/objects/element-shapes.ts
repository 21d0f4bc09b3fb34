/** Reads the shapes of nodes and tasks off a view that is drawn as elements, for the transition between views. */
import { currentPalette } from '../../../look/palette.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { refName } from '../../../state/rows.ts';
import { objectElements } from './object-boxes.ts';
import type { ObjectShape } from './view-shapes.ts';

const isOpaqueColour = (colour: string): boolean => /^rgb\(/.test(colour);
const LABEL_SIZE = 14;
/** A narrower shape is animated without its name. */
const MIN_LABELLED_WIDTH = 56;

export function elementShapes(): ObjectShape[] {
  const { snapshot, theme } = useCluster.getState();
  const palette = currentPalette(theme);
  const moving = [...objectElements()].filter(([ref]) => /^(machine|task):/.test(ref));
  return moving.map(([ref, { element, box }]) => {
    const shape = element instanceof SVGGElement ? (element.querySelector('rect, circle, path') ?? element) : element;
    const style = getComputedStyle(shape);
    const [fill, edge] =
      shape instanceof SVGElement ? [style.fill, style.stroke] : [style.backgroundColor, style.borderTopColor];
    const isTask = ref.startsWith('task:');
    return {
      ref,
      box,
      radius: isTask ? 6 : 10,
      fill: isOpaqueColour(fill) ? fill : palette.card,
      edge: isOpaqueColour(edge) ? edge : palette.nodeEdge,
      label: box.w >= MIN_LABELLED_WIDTH && box.h > LABEL_SIZE ? refName(snapshot, ref) : '',
      ink: isOpaqueColour(style.color) ? style.color : palette.t1,
      size: LABEL_SIZE,
      at: { x: 8, y: 22 },
    };
  });
}
