/** A node's card in the Overview, with its tasks and its fixtures. */
import { plural, t } from '@lingui/core/macro';
import type { CSSProperties, JSX } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import { toggleDrawing, useDrawings } from '../../../state/drawings.ts';
import type { Point } from '../../../state/geometry.ts';
import { boxStyle } from '../../canvas/geometry.ts';
import { namesText } from '../../canvas/tools/partitions.ts';
import { TaskQueue } from '../../parts/load-marks.tsx';
import { NodeCard } from '../../parts/node-card.tsx';
import { TaskIcon } from '../../parts/task-icon.tsx';
import { useTaskStyle } from '../../parts/task-style.ts';
import { TaskTile } from '../../parts/task-tile.tsx';
import type { Tile } from '../../parts/tile.ts';
import { useHighlight, useTileHighlight } from '../highlight.ts';
import { serviceLabelOf } from '../layout/crowded-tiles.ts';
import type { Card, Layout } from '../layout/layout.ts';
import type { PlacedTile } from '../layout/tiles.ts';
import { CardFoot } from './card-foot.tsx';
import './cards.css';

interface Shared {
  canKill: boolean;
  /** The objects that are highlighted as the caption's subject. */
  subject: readonly ObjectRef[];
}

export function OverviewCard({ card, layout, ...shared }: Shared & { card: Card; layout: Layout }): JSX.Element {
  const { node, box, head, foot, queue } = card;
  const { isSideways, tasksEnd, lanes, model } = layout;
  const ref: ObjectRef = `machine:${node.name}`;
  const isOpen = useDrawings(({ leader }) => leader !== undefined);
  const opening = {
    'aria-label': t`Look inside the leader`,
    'aria-expanded': isOpen,
    onClick: () => toggleDrawing('leader'),
  };
  // The networks run through a well at the card's far end.
  const well = {
    '--split': `${tasksEnd + 3 - (isSideways ? box.x : box.y)}px`,
    '--split-towards': isSideways ? 'to right' : undefined,
  };
  return (
    <NodeCard
      node={node}
      head={head}
      highlight={useHighlight(ref) ?? (shared.subject.includes(ref) ? 'subject' : undefined)}
      canKill={shared.canKill}
      data-off={!node.power || undefined}
      badgeButton={node.tone === 'leader' && !model.following ? opening : undefined}
      style={{ ...boxStyle(box), ...(lanes.size > 0 && (well as CSSProperties)) }}
    >
      {card.headings.map(({ text, tile, box: place }) => (
        <span
          key={tile.ref}
          aria-hidden="true"
          data-layer="tasks"
          data-look={tile.look}
          className="overview-heading"
          style={boxStyle({ ...place, x: place.x - box.x, y: place.y - box.y })}
        >
          {text}
        </span>
      ))}
      {card.tiles.map((placed) => (
        <OverviewTile key={placed.tile.ref} placed={placed} origin={box} {...shared} />
      ))}
      {queue && (
        <div data-layer="tasks">
          <TaskQueue
            tiles={node.tiles.filter(({ load }) => load === 'server')}
            room={{ ...queue, x: queue.x - box.x, y: queue.y - box.y }}
          />
        </div>
      )}
      <CardFoot card={card} style={boxStyle({ ...foot, x: foot.x - box.x, y: foot.y - box.y })} />
    </NodeCard>
  );
}

/** `origin` is the corner of the element that contains the tile. */
export function OverviewTile({
  placed,
  origin,
  canKill,
  subject,
}: Shared & { placed: PlacedTile; origin: Point }): JSX.Element {
  const { tile, box, face, queue, counted } = placed;
  const style = boxStyle({ ...box, x: box.x - origin.x, y: box.y - origin.y });
  const isSubject = (counted ?? [tile]).some(({ ref }) => subject.includes(ref));
  const highlight = useTileHighlight(tile) ?? (isSubject ? 'subject' : undefined);
  if (counted) return <CountedTile {...placed} counted={counted} isSubject={isSubject} style={style} />;
  return <TaskTile tile={tile} face={face} queue={queue} highlight={highlight} canKill={canKill} style={style} />;
}

type CountedProps = PlacedTile & { counted: Tile[]; isSubject: boolean; style: CSSProperties };

/** A click selects the service or, if the tasks are of several, their node. The inspector lists them. */
function CountedTile({ tile, face, counted, isSubject, style }: CountedProps): JSX.Element {
  const count = plural(counted.length, { one: '# task', other: '# tasks' });
  const description = tile.serviceId === null ? count : `${serviceLabelOf(tile)}, ${count}, ${tile.states.at(-1)}`;
  return (
    <div
      data-ref={tile.serviceId === null ? undefined : `service:${tile.serviceId}`}
      data-counted={counted.length}
      data-size={face.size}
      data-layer="tasks"
      data-look={tile.look}
      data-highlight={isSubject ? 'subject' : undefined}
      className="task"
      style={{ ...style, ...useTaskStyle(tile, face.size) }}
    >
      <Tooltip
        content={`${description} · ${namesText(
          counted.map(({ label }) => label),
          8,
        )}`}
      >
        <button type="button" aria-label={description} className="task-face">
          {face.icon && <TaskIcon kind={tile.kind} state={face.icon === 'state' ? tile.look : undefined} />}
          <span className="task-words text-center">
            <b>{face.lines.join('\n')}</b>
          </span>
        </button>
      </Tooltip>
    </div>
  );
}
