/**
 * Lays out and draws the Application view's diagram, centred in a container that scrolls if even the smallest layout
 * does not fit. On a projector it shrinks instead. A list of collapsible stacks begins at the top left instead, so that a title stays under the pointer.
 */
import { type JSX, useCallback, useMemo, useRef } from 'react';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useIsProjected } from '../../state/layers.ts';
import { type Size, useElementSize } from '../shared/element-size.ts';
import { useFailingServices } from '../shared/failing-services.ts';
import { boxStyle, type Measure, type Polyline, translated } from '../shared/geometry.ts';
import { useMarkLayer } from '../shared/marks/mark-layer.ts';
import type { FrameInput } from '../shared/marks/sprite.ts';
import { useMeasure } from '../shared/measure.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { useCutStripHeight } from '../shared/tools/cut-strip.tsx';
import { type Diagram, type Group, isLarge, type Link, linksOf, needsNetworkMarks } from './diagram.ts';
import { graphOf, titleOf } from './graph.ts';
import { layOut, layOutWhole } from './layout/layout.ts';
import type { GraphGroup, Layout, PlacedGroup } from './layout/types.ts';
import { withoutEnds } from './line-geometry.ts';
import { type Emphasis, LinkArrows } from './link-arrows.tsx';
import { NetworkArea } from './network-area.tsx';
import { PlainBox } from './plain-box.tsx';
import { boxProminence, networkProminence, type Prominence } from './prominence.ts';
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
/** A diagram that leaves room in both directions is magnified up to this factor, in steps of an eighth. */
const MAX_MAGNIFICATION = 1.75;
/** A larger container is laid out as if it had about this size. */
const REFERENCE_SIZE = { width: 1300, height: 380 } as const;

interface Props {
  diagram: Diagram;
  emphasis: Emphasis;
  /** Null if groups cannot be collapsed. */
  collapsing: Collapsing | null;
  /** Zoomed out, the diagram is laid out for a larger container. */
  zoom: number;
}

export function ApplicationDiagram({ diagram, emphasis, collapsing, zoom: userZoom }: Props): JSX.Element {
  const measure = useMeasure();
  const marginBottom = useCutStripHeight();
  // The scrollbar of a phone takes no room.
  const side = useIsPhone() ? SIDE_PADDING : MARGIN.x;
  // The border box includes the scrollbars, so a scrollbar that appears does not change the layout.
  const [container, size] = useElementSize<HTMLDivElement>('border');
  const space = { width: size.width - 2 * side, height: size.height - 2 * MARGIN.y };
  const isLargeDiagram = isLarge(diagram);
  // The layout is computed for the space divided by `scale`. If it leaves room, `zoom` magnifies it further.
  const scale = isLargeDiagram ? userZoom : magnification(REFERENCE_SIZE, space);
  const [width, height] = [space.width / scale, space.height / scale];
  // The graph is rebuilt with every diagram; as text it can be compared.
  const graph = JSON.stringify(graphOf(diagram, collapsing?.collapsed ?? null, measure));
  const groups = useMemo(() => JSON.parse(graph) as GraphGroup[], [graph]);
  const mustFit = useIsProjected() && !isLargeDiagram;
  const { layout, shrinkage } = useMemo(() => {
    if (width <= 0) return { layout: null, shrinkage: 1 };
    if (mustFit) return layOutWhole(groups, { width, height });
    return { layout: layOut(groups, { width, height }, isLargeDiagram), shrinkage: 1 };
  }, [groups, width, height, isLargeDiagram, mustFit]);
  const mayMagnify = layout && !isLargeDiagram && shrinkage === 1;
  const zoom = mayMagnify ? Math.max(scale, magnification(layout, space)) : scale * shrinkage;
  const { followed } = emphasis;
  return (
    <div
      ref={container}
      className="flex min-h-0 flex-1 flex-col overflow-auto"
      style={{ marginBottom, paddingBlock: MARGIN.y, paddingInline: SIDE_PADDING }}
    >
      {layout && (
        <div className="relative isolate flex min-w-fit shrink-0 grow">
          <div
            className={`relative isolate flex-none text-[13px] leading-[17px] ${collapsing ? '' : 'm-auto'}`}
            style={{ width: layout.width, height: layout.height, zoom }}
          >
            {layout.groups.map((placed, index) => (
              <GroupDiagram
                key={placed.id}
                group={diagram.groups[index]!}
                placed={placed}
                layout={layout}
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

function magnification(content: Size, space: Size): number {
  const fitting = Math.min(MAX_MAGNIFICATION, space.width / content.width, space.height / content.height);
  return Math.max(1, Math.floor(8 * fitting) / 8);
}

function GroupDiagram(
  props: Omit<Props, 'zoom'> & { group: Group; placed: PlacedGroup; layout: Layout; measure: Measure },
): JSX.Element {
  const { group, placed, layout, diagram, emphasis, collapsing, measure } = props;
  const { active, followed } = emphasis;
  const title = titleOf(group, diagram);
  const activeBoxes = active && group.links.has(active.id) ? [active.fromBox, active.toBox] : [];
  const prominenceOfBox = (id: string): Prominence =>
    followed ? boxProminence(followed, diagram.calls, group.id, id) : activeBoxes.includes(id) ? 'active' : 'plain';
  const prominenceOfNetwork = (id: string): Prominence =>
    followed ? networkProminence(followed, diagram.networks.get(id)!.name) : 'plain';
  const failing = useFailingServices().map((id) => `service:${id}`);
  const hasMarks = needsNetworkMarks(diagram);
  const networksOf = ({ networks }: WorkloadInfo): NetworkInfo[] | null =>
    layout.hasAreas ? null : networks.map((id) => diagram.networks.get(id)!).sort((a, b) => a.position - b.position);
  return (
    <section aria-label={title || undefined} className="absolute" style={boxStyle(placed)}>
      {placed.title && (
        <h2 className="absolute flex items-center leading-none font-bold wrap-anywhere" style={boxStyle(placed.title)}>
          {collapsing ? (
            <StackToggle group={group} collapsing={collapsing}>
              {title}
            </StackToggle>
          ) : (
            <>
              <span className="max-w-full flex-none">{title}</span>
              {layout.isVertical && <span className="h-px flex-1 bg-line2 bg-clip-content pl-2" />}
            </>
          )}
        </h2>
      )}
      {placed.networks.map((one) => (
        <NetworkArea
          key={`${one.network} ${one.label.x} ${one.label.y}`}
          network={diagram.networks.get(one.network)!}
          stack={group.stack}
          placed={one}
          measure={measure}
          prominence={prominenceOfNetwork(one.network)}
        />
      ))}
      {placed.boxes.map(({ id, rect }) => {
        const box = group.boxes.get(id)!;
        const common = { rect, metrics: layout.metrics, prominence: prominenceOfBox(id) };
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
    </section>
  );
}

/** Draws the dots that move along the arrows, one for each sampled request. */
function Traffic({ diagram, layout }: { diagram: Diagram; layout: Layout }): JSX.Element {
  const layer = useRef<HTMLDivElement>(null);
  const keysOf = ({ ports }: Link): string[] => ports.flatMap(({ connection }) => connection?.key ?? []).sort();
  const keys = JSON.stringify(Object.fromEntries(linksOf(diagram).map((link) => [link.id, keysOf(link)])));
  const lines = useMemo(() => linesByConnection(layout, JSON.parse(keys) as KeysByLink), [layout, keys]);
  const compose = useCallback((moment: FrameInput) => trafficFrame(lines, moment), [lines]);
  useMarkLayer(compose, layer);
  return <div ref={layer} data-marks aria-hidden="true" className="pointer-events-none absolute inset-0" />;
}

type KeysByLink = Record<string, string[]>;

function linesByConnection({ groups }: Layout, keys: KeysByLink): Map<string, Polyline> {
  return new Map(
    groups.flatMap((group) =>
      group.arrows.flatMap(({ id, points }) => {
        const line = withoutEnds(points).map((point) => translated(point, group));
        return keys[id]!.map((key) => [key, line] as const);
      }),
    ),
  );
}
