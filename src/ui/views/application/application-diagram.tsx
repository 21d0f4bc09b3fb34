/**
 * Draws the diagram in the middle of its container, which scrolls if even the smallest layout does not fit. A list of stacks that
 * can be collapsed begins at the top left instead, so that a title stays under the pointer.
 */
import { type JSX, useCallback, useLayoutEffect, useMemo, useRef } from 'react';
import { useElementSize } from '../canvas/element-size.ts';
import { useFailingServices } from '../canvas/failing-services.ts';
import type { Measure } from '../canvas/geometry.ts';
import { useMarkLayer } from '../canvas/marks/mark-layer.ts';
import type { Moment } from '../canvas/marks/sprite.ts';
import { useMeasure } from '../canvas/measure.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { withoutStack } from '../canvas/short-names.ts';
import { useHasUndrawnCuts } from '../canvas/tools/cut-strip.tsx';
import { SMALL_TYPE } from '../parts/sizes.ts';
import { monoWidth } from './box-sizes.ts';
import { type Diagram, type Group, isLarge, needsMarks } from './diagram.ts';
import { graphOf, titleOf } from './graph.ts';
import { layOut } from './layout/layout.ts';
import type { GraphGroup, Layout, PlacedBox, PlacedGroup, Point, Size } from './layout/types.ts';
import { LineLegend } from './line-legend.tsx';
import { ClientSymbols, type Emphasis, LinkArrows } from './link-arrows.tsx';
import { NetworkArea } from './network-area.tsx';
import { PlainBox } from './plain-box.tsx';
import { boxProminence, networkProminence, type Prominence } from './prominence.ts';
import { rectStyle } from './rect-style.ts';
import { StackToggle } from './stack-toggle.tsx';
import { RecededArrows } from './story/receded-arrows.tsx';
import { StoryLayer } from './story/story-layer.tsx';
import { trafficFrame } from './traffic-dots.ts';
import type { Collapsing } from './use-collapsing.ts';
import { WorkloadBox } from './workload-box.tsx';
import type { NetworkInfo, WorkloadInfo } from './workloads.ts';

/** Free space on each side. The horizontal one also leaves room for a scrollbar. */
const MARGIN = { x: 16, y: 4 };
/** The part of the horizontal margin that remains beside a scrollbar. */
const SIDE_PADDING = 7;
/** The list of network faults floats over the lower edge. */
const CUTS_HEIGHT = 40;
/** A diagram that leaves room in both directions is magnified up to this factor, in steps of an eighth. */
const LARGEST = 1.75;
/** A larger container is laid out as if it had about this size. */
const USUAL = { width: 1300, height: 380 } as const;

interface Props {
  diagram: Diagram;
  emphasis: Emphasis;
  /** Null if groups cannot be collapsed. */
  collapsing: Collapsing | null;
  /** Zoomed out, the diagram is laid out for a larger container. */
  zoom: number;
}

export function ApplicationDiagram({ diagram, emphasis, collapsing, zoom: chosen }: Props): JSX.Element {
  const measure = useMeasure();
  const bottom = useHasUndrawnCuts() ? CUTS_HEIGHT : MARGIN.y;
  // The border box includes the scrollbars, so a scrollbar that appears does not change the layout.
  const [container, size] = useElementSize<HTMLDivElement>('border');
  const room = { width: size.width - 2 * MARGIN.x, height: size.height - MARGIN.y - bottom };
  const large = isLarge(diagram);
  const scale = large ? chosen : magnification(USUAL, room);
  const [width, height] = [room.width / scale, room.height / scale];
  // The graph is rebuilt with every diagram; as text it can be compared.
  const graph = JSON.stringify(graphOf(diagram, collapsing?.collapsed ?? null, measure));
  const groups = useMemo(() => JSON.parse(graph) as GraphGroup[], [graph]);
  const layout = useMemo(
    () => (width > 0 ? layOut(groups, { width, height }, large) : null),
    [groups, width, height, large],
  );
  const zoom = layout && !large ? Math.max(scale, magnification(layout, room)) : scale;
  const { followed } = emphasis;
  const hasOpened = useRef(false);
  useLayoutEffect(() => {
    if (!layout || hasOpened.current) return;
    hasOpened.current = true;
    if (!followed) container.current!.scrollTop = openingScroll(layout, container.current!.clientHeight);
  }, [layout, container, followed]);
  return (
    <div
      ref={container}
      className="flex min-h-0 flex-1 flex-col overflow-auto"
      style={{ paddingBlock: `${MARGIN.y}px ${bottom}px`, paddingInline: SIDE_PADDING }}
    >
      {layout && (
        <div className="relative isolate flex min-w-fit shrink-0 grow">
          <div
            className={`relative isolate flex-none text-[13px] leading-[17px] ${collapsing ? '' : 'm-auto'}`}
            style={{
              width: layout.width,
              height: layout.height,
              zoom,
            }}
          >
            {layout.groups.map((placed, index) => (
              <GroupDiagram
                key={placed.id}
                group={diagram.groups[index]!}
                placed={placed}
                diagram={diagram}
                emphasis={emphasis}
                collapsing={collapsing}
                measure={measure}
              />
            ))}
            {!followed && <Traffic diagram={diagram} layout={layout} />}
          </div>
          {followed && (
            <StoryLayer
              followed={followed}
              diagram={diagram}
              scroller={container}
              layout={layout}
              zoom={zoom}
              isCentred={!collapsing}
            />
          )}
        </div>
      )}
      <ScrollCue />
    </div>
  );
}

function magnification(content: Size, room: Size): number {
  const fitting = Math.min(LARGEST, room.width / content.width, room.height / content.height);
  return Math.max(1, Math.floor(8 * fitting) / 8);
}

const fromLeft = (a: PlacedBox, b: PlacedBox): number => a.rect.x - b.rect.x || a.rect.y - b.rect.y;

/** The top left corner of a tall graph can be empty, so the view opens with the box in sight at which its paths begin. */
function openingScroll({ groups }: Layout, height: number): number {
  const first = groups[0]?.boxes.toSorted(fromLeft)[0]?.rect;
  return first && first.y + first.height > height ? first.y - (height - first.height) / 2 : 0;
}

function GroupDiagram(
  props: Omit<Props, 'zoom'> & { group: Group; placed: PlacedGroup & Point; measure: Measure },
): JSX.Element {
  const { group, placed, diagram, emphasis, collapsing, measure } = props;
  const { density } = placed;
  const { active, followed } = emphasis;
  const title = titleOf(group, diagram);
  const activeBoxes = active && group.links.has(active.id) ? [active.fromBox, active.toBox] : [];
  const ofBox = (id: string): Prominence =>
    followed ? boxProminence(followed, diagram.calls, group.id, id) : activeBoxes.includes(id) ? 'active' : 'plain';
  const ofNetwork = (id: string): Prominence =>
    followed ? networkProminence(followed, diagram.networks.get(id)!.name) : 'plain';
  const boxes = placed.boxes.toSorted(fromLeft);
  const failing = useFailingServices().map((id) => `service:${id}`);
  const hasMarks = needsMarks(diagram);
  const networksOf = ({ networks }: WorkloadInfo): NetworkInfo[] | null =>
    placed.legend && networks.map((id) => diagram.networks.get(id)!).sort((a, b) => a.position - b.position);
  return (
    <section aria-label={title || undefined} className="absolute" style={rectStyle(placed)}>
      {placed.title && (
        <h2 className="absolute flex items-center leading-none font-bold wrap-anywhere" style={rectStyle(placed.title)}>
          {collapsing ? (
            <StackToggle group={group} collapsing={collapsing}>
              {title}
            </StackToggle>
          ) : (
            title
          )}
        </h2>
      )}
      {placed.legend?.map(({ network, rect }) => (
        <NetworkArea
          key={network}
          network={diagram.networks.get(network)!}
          stack={group.stack}
          label={rect}
          prominence={ofNetwork(network)}
        />
      ))}
      {placed.lineLegend && <LineLegend rect={placed.lineLegend} />}
      {placed.areas.map(({ network: id, rect, label }) => {
        const network = diagram.networks.get(id)!;
        const nameWidth = measure(withoutStack({ name: network.name, stack: group.stack }), SMALL_TYPE, 700);
        return (
          <NetworkArea
            key={`${id} ${rect.x} ${rect.y}`}
            network={network}
            stack={group.stack}
            area={rect}
            label={label}
            hasSubnet={nameWidth + monoWidth(` ${network.subnet}`) <= label.width}
            prominence={ofNetwork(id)}
          />
        );
      })}
      {boxes.map(({ id, rect }) => {
        const box = group.boxes.get(id)!;
        const common = { rect, density, prominence: ofBox(id) };
        return box.kind === 'workload' ? (
          <WorkloadBox
            key={id}
            workload={box.workload}
            networks={networksOf(box.workload)}
            hasMarks={hasMarks}
            measure={measure}
            isFailing={failing.includes(box.workload.ref) || box.workload.replicas?.isFailing === true}
            testMark={emphasis.testMarks.get(box.workload.name)}
            {...common}
          />
        ) : (
          <PlainBox key={id} box={box} group={group} caller={followed?.story.exchanges[0]?.caller} {...common} />
        );
      })}
      {followed ? (
        <RecededArrows group={group} placed={placed} followed={followed} calls={diagram.calls} />
      ) : (
        <LinkArrows group={group} placed={placed} emphasis={emphasis} />
      )}
      <ClientSymbols placed={placed} />
    </section>
  );
}

/** The layer of moving dots. */
function Traffic({ diagram, layout }: { diagram: Diagram; layout: Layout }): JSX.Element {
  const layer = useRef<HTMLDivElement>(null);
  const keys = JSON.stringify(
    diagram.groups.map(({ links }) =>
      [...links.values()].map(({ ports }) => ports.flatMap(({ connection }) => connection?.key ?? []).sort()),
    ),
  );
  const lines = useMemo(() => linesByConnection(layout, JSON.parse(keys) as string[][][]), [layout, keys]);
  const compose = useCallback((moment: Moment) => trafficFrame(lines, moment), [lines]);
  useMarkLayer(compose, layer);
  return <div ref={layer} data-marks aria-hidden="true" className="pointer-events-none absolute inset-0" />;
}

/** `keys`: the connections of each arrow of each group, in the layout's order. */
function linesByConnection({ groups }: Layout, keys: readonly string[][][]): Map<string, Point[]> {
  return new Map(
    groups.flatMap((group, groupIndex) =>
      group.arrows.flatMap(({ points }, index) => {
        const line = points.map(({ x, y }) => ({ x: x + group.x, y: y + group.y }));
        return keys[groupIndex]![index]!.map((key) => [key, line] as const);
      }),
    ),
  );
}
