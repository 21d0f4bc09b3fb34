/** Draws the Scheduler view's nodes, and above them the pending tasks and the arrow to the chosen node. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCanFault } from '../../actions/quick-actions.ts';
import { timeText } from '../../narration/time-text.ts';
import { useDrawings } from '../../state/drawings.ts';
import type { Box } from '../../state/geometry.ts';
import { type ColumnLayout, partitionSidesOf } from '../parts/columns/areas.ts';
import { excerptSize, fittingFrame } from '../parts/columns/excerpt.ts';
import { type ColumnFrame, frameOf, swapIfSideways } from '../parts/columns/frame.ts';
import { Walls } from '../parts/columns/islands.tsx';
import type { ShownRows } from '../parts/columns/node-tiles.ts';
import { Partition } from '../parts/columns/partition.tsx';
import { PendingTray } from '../parts/columns/pending-tray.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { placeTray } from '../parts/columns/tray.ts';
import type { StageSplit } from '../parts/columns/use-stage.ts';
import { ZoneFrames } from '../parts/columns/zone-frames.tsx';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { fitOrTruncate, rulerOf } from '../shared/fit-text.ts';
import { boxStyle, translated } from '../shared/geometry.ts';
import { clampedInto } from '../shared/labels/place-labels.ts';
import { useMeasure } from '../shared/measure.ts';
import { type Card, cardsOf } from './cards.ts';
import { excerptOf, sceneOf } from './scene.ts';
import { SchedulerCard } from './scheduler-card.tsx';
import type { DecisionState } from './use-subject.ts';

const LABEL_PADDING = 10;
const ARROW_INSET = 12;

interface Props {
  snapshot: Snapshot;
  shown: ShownRows;
  state: DecisionState;
  stage: StageSplit;
  /** The width that the controls take of the picture's first line. */
  controlsWidth: number;
}

export function SchedulerDiagram({ snapshot, shown, state, stage, controlsWidth }: Props): JSX.Element | null {
  const { placement, subject, isOver } = state;
  const canKill = useCanFault();
  const measure = useMeasure();
  const asked = useDrawings();
  const space = { ...stage.picture, measure, clients: stage.isStacked ? 'below' : 'left' } as const;
  // If the whole cluster does not fit, only the nodes that matter to the decision are drawn.
  const wholeFrame = fittingFrame(snapshot, shown, asked, space);
  const drawn = wholeFrame ? shown : excerptOf(snapshot, shown, placement, excerptSize(space));
  const hiddenCount = shown.machines.length - drawn.machines.length;
  const scene = sceneOf(snapshot, drawn, state, asked);
  const frame = wholeFrame || frameOf(scene, { ...space, inset: space.width < 520 ? LINE_HEIGHT : 0 });
  if (!frame) return null;

  // Lays out the cards, and the top line, which the assignment label shares with the tray of pending tasks.
  const cards = cardsOf(scene, frame, measure);
  const target = subject?.stage === 'assign' ? cards.find(({ node }) => node.name === placement?.chosen) : undefined;
  const line = { ...frame.title, w: frame.width - controlsWidth / stage.zoom - frame.title.x - LABEL_PADDING };
  const task = placement?.task ?? '';
  const time = timeText(subject?.decision.at ?? 0, 0);
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  const text = fitOrTruncate(
    isOver ? [t`${task} was assigned at ${time}`, t`${task} at ${time}`, task] : [t`Assign ${task}`, task],
    line.w / (scene.pending.length > 0 ? 2 : 1) - 2 * LABEL_PADDING,
    ruler,
    'end',
  );
  const layout = { ...frame, model: scene };
  const labelWidth = target ? Math.ceil(ruler(text)) + 2 * LABEL_PADDING : 0;
  const { label, hasArrow } = placeLabel(layout, { ...line, x: frame.isSideways ? 2 : line.x, w: labelWidth }, target);
  const tray = placeTray(scene.pending, { ...line, x: line.x + labelWidth, w: line.w - labelWidth }, measure);
  return (
    <div
      className="sched-picture"
      style={{ width: frame.width, height: frame.height, zoom: stage.zoom }}
      {...diagramHandlers}
    >
      <Partition layout={layout} taken={tray ? [label, tray.box] : [label]} measure={measure} />
      <ZoneFrames layout={layout} measure={measure} canKill={canKill} />
      <svg aria-hidden="true" width={frame.width} height={frame.height}>
        <Walls layout={layout} />
        {target && hasArrow && <path d={arrowPath(frame, label, target)} />}
      </svg>
      {target && (
        <p className="sched-assignment" data-over={isOver || undefined} style={boxStyle(label)}>
          {text}
        </p>
      )}
      {tray && <PendingTray tray={tray} subject={scene.subject} />}
      {cards.map((card) => (
        <SchedulerCard key={card.node.name} card={card} scene={scene} canKill={canKill} />
      ))}
      {hiddenCount > 0 && (
        <p className="absolute inset-x-0 bottom-1 text-center text-t2">
          {plural(hiddenCount, { one: '# more node is not shown.', other: '# more nodes are not shown.' })}
        </p>
      )}
    </div>
  );
}

/**
 * Places the label of the assignment above its target, because an arrow from above another node would seem to come from
 * that one. Without space for a second line, it stays at the start of the first, and has no arrow across a partition.
 */
function placeLabel(layout: ColumnLayout, usual: Box, target: Card | undefined): { label: Box; hasArrow: boolean } {
  if (!target) return { label: usual, hasArrow: false };
  const sides = partitionSidesOf(layout);
  const side = sides.find(({ island }) => island === target.node.island);
  const bounds = side?.box ?? { x: usual.x, y: 0, w: layout.width - usual.x - LABEL_PADDING, h: layout.height };
  const label = clampedInto({ ...usual, x: target.box.x + target.head.badge.x - ARROW_INSET, y: usual.h + 2 }, bounds);
  const fits = !layout.isSideways && label.w < bounds.w && target.box.y >= 3 * usual.h;
  return { label: fits ? label : usual, hasArrow: fits || side === sides[0] };
}

/**
 * Returns the SVG path of a right-angled arrow from the label to the node's badge. `x` and `y` are its tip in an
 * upright diagram, and `at` swaps them for a sideways one.
 */
function arrowPath(frame: ColumnFrame, label: Box, { box, head: { badge } }: Card): string {
  const top = swapIfSideways(frame, translated(badge, box));
  const [x, y] = [top.x + top.w / 2, top.y - 3];
  const at = (x: number, y: number): string => {
    const point = swapIfSideways(frame, { x, y });
    return `${point.x} ${point.y}`;
  };
  const start = label.y + label.h;
  const from = x < label.x + label.w - 8 ? x : label.x + top.w / 2 + ARROW_INSET;
  const turn = Math.min(y - 8, (start + y) / 2);
  const shaft = frame.isSideways ? `M${label.x + 8} ${start}V${x}` : `M${from} ${Math.min(start, turn)}V${turn}H${x}`;
  return `${shaft}L${at(x, y)}M${at(x - 5, y - 6)}L${at(x, y)}L${at(x + 5, y - 6)}`;
}
