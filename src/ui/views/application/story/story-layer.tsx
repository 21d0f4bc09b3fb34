/** Draws the followed request over the diagram. It lies outside the zoom, so its text keeps its size, and it can use the margins. */
import type { JSX, RefObject } from 'react';
import type { RequestStep } from '../../../../protocol/request-story.ts';
import type { Followed } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import { useElementSize } from '../../canvas/element-size.ts';
import { lengthOf, type Polyline } from '../../canvas/geometry.ts';
import RequestLayer from '../../canvas/request/request-layer.tsx';
import { monoWidth } from '../box-sizes.ts';
import type { Diagram } from '../diagram.ts';
import { LABEL_HEIGHT } from '../layout/metrics.ts';
import { between, type Layout, moved, type PlacedGroup, type Point, type Rect } from '../layout/types.ts';
import { stepLine, wholeLine } from './step-line.ts';
import { useInSight } from './use-in-sight.ts';

/** Numbers would hide the packet and its direction on a shorter arrow. */
const SHORT_ARROW = 110;

interface Props {
  followed: Followed;
  diagram: Diagram;
  layout: Layout;
  zoom: number;
  /** The diagram lies in the middle of this layer, and not at its top left. */
  isCentred: boolean;
  scroller: RefObject<HTMLElement | null>;
}

export function StoryLayer({ followed, diagram, layout, zoom, isCentred, scroller }: Props): JSX.Element {
  const [layer, size] = useElementSize<HTMLDivElement>();
  const { story, step, index } = followed;
  const margin = (side: 'width' | 'height'): number => (isCentred ? (size[side] - layout[side] * zoom) / 2 : 0);
  const shown = ({ x, y }: Point): Point => ({ x: margin('width') + x * zoom, y: margin('height') + y * zoom });
  const boxesOf = (rectsOf: (group: PlacedGroup) => Rect[]): Box[] =>
    layout.groups.flatMap((group) =>
      rectsOf(group).map((rect) => ({ ...shown(moved(rect, group)), w: rect.width * zoom, h: rect.height * zoom })),
    );
  const call = diagram.calls[index]!;
  const lineOf = (one: RequestStep): Polyline =>
    stepLine(one, diagram.calls[story.steps.indexOf(one)]!, layout).map(shown);
  const ends = boxesOf(({ id, boxes, arrows }) =>
    id === call.group
      ? [
          ...boxes.filter((box) => box.id === call.fromBox || box.id === call.toBox).map(({ rect }) => rect),
          ...arrows.flatMap((arrow) => (arrow.id === call.link && arrow.origin) || []),
        ]
      : [],
  );
  const usedName = boxesOf((group) =>
    networkNames(group, diagram).flatMap(({ name, rect }) => (name === step.network ? rect : [])),
  );
  const texts = boxesOf((group) =>
    [...group.boxes, ...networkNames(group, diagram)]
      .map(({ rect }) => rect)
      .concat(group.title ?? [], group.lineLegend ?? []),
  );
  const onward =
    step.kind === 'balance' && step.receiver
      ? stepLine({ ...step, way: [step.way.at(-1)!, step.receiver] }, call, layout)
      : [];
  useInSight(scroller, layer, index, ends);
  return (
    <div
      ref={layer}
      className="pointer-events-none absolute inset-0 @7xl:[@container(min-height:560px)]:[--label:16px]"
    >
      {size.width > 0 && (
        <RequestLayer
          followed={followed}
          lineOf={lineOf}
          size={size}
          ends={[...ends, ...usedName]}
          obstacles={[...texts, ...boxesOf((group) => shortArrows(group, diagram))]}
          onward={onward.map(shown)}
        />
      )}
    </div>
  );
}

/** Returns the strips along the request's short arrows. They reach further down, so that the numbers line up above. */
function shortArrows({ arrows }: PlacedGroup, { calls }: Diagram): Rect[] {
  return arrows
    .filter(({ id, points }) => lengthOf(points) < SHORT_ARROW && calls.some(({ link }) => link === id))
    .map(wholeLine)
    .map((line) => between(line[0]!, line.at(-1)!))
    .map(({ x, y, width, height }) => ({ x: x - 8, y: y - 8, width: width + 16, height: height + 24 }));
}

function networkNames({ legend, areas }: PlacedGroup, { networks }: Diagram): { name: string; rect: Rect }[] {
  const names = legend ?? areas.map(({ network, label }) => ({ network, rect: label }));
  return names.map(({ network, rect }) => {
    const { name, subnet } = networks.get(network)!;
    const width = Math.min(rect.width, monoWidth(`${name} ${subnet}`));
    return { name, rect: { ...rect, width, y: rect.y + rect.height - LABEL_HEIGHT, height: LABEL_HEIGHT } };
  });
}
