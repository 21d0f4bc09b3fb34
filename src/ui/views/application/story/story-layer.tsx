/** Draws the followed request over the diagram. It is not zoomed, so its text keeps its size and can use margins. */
import type { JSX, RefObject } from 'react';
import type { RequestStep } from '../../../../protocol/request-story.ts';
import type { Followed } from '../../../state/followed.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import { useElementSize } from '../../shared/element-size.ts';
import { lengthOf, type Polyline, translated } from '../../shared/geometry.ts';
import RequestLayer from '../../shared/request/request-layer.tsx';
import type { Diagram } from '../diagram.ts';
import type { Layout, PlacedGroup } from '../layout/types.ts';
import { stepLine } from './step-line.ts';
import { useKeepVisible } from './use-keep-visible.ts';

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
  const toLayerPoint = ({ x, y }: Point): Point => ({ x: margin('width') + x * zoom, y: margin('height') + y * zoom });
  const boxesOf = (rectsOf: (group: PlacedGroup) => Box[]): Box[] =>
    layout.groups.flatMap((group) =>
      rectsOf(group).map((rect) => ({ ...toLayerPoint(translated(rect, group)), w: rect.w * zoom, h: rect.h * zoom })),
    );
  const call = diagram.calls[index]!;
  const lineOf = (one: RequestStep): Polyline =>
    stepLine(one, diagram.calls[story.steps.indexOf(one)]!, layout).map(toLayerPoint);
  const endBoxes = boxesOf(({ id, boxes }) =>
    boxes.filter((box) => id === call.group && [call.fromBox, call.toBox].includes(box.id)).map(({ rect }) => rect),
  );
  const networkLabel = boxesOf(({ networks }) =>
    networks.flatMap(({ network, label }) => (diagram.networks.get(network)!.name === step.network ? label : [])),
  );
  const textBoxes = boxesOf(({ boxes, networks, title }) =>
    [...boxes.map(({ rect }) => rect), ...networks.map(({ label }) => label)].concat(title ?? []),
  );
  // The line from a load balancer on to the task that it picks.
  const onward =
    step.kind === 'balance' && step.receiver
      ? stepLine({ ...step, way: [step.way.at(-1)!, step.receiver] }, call, layout)
      : [];
  useKeepVisible(scroller, layer, index, endBoxes);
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
          ends={[...endBoxes, ...networkLabel]}
          obstacles={[...textBoxes, ...boxesOf((group) => shortArrows(group, diagram))]}
          onward={onward.map(toLayerPoint)}
        />
      )}
    </div>
  );
}

/** Returns the strips along the request's short arrows. They reach further down, so that the numbers line up above. */
function shortArrows({ arrows }: PlacedGroup, { calls }: Diagram): Box[] {
  return arrows
    .filter(({ id, points }) => lengthOf(points) < SHORT_ARROW && calls.some(({ link }) => link === id))
    .map(({ points }) => {
      const [a, b] = [points[0]!, points.at(-1)!];
      const [x, y] = [Math.min(a.x, b.x) - 8, Math.min(a.y, b.y) - 8];
      return { x, y, w: Math.abs(a.x - b.x) + 16, h: Math.abs(a.y - b.y) + 24 };
    });
}
