/** Renders what `fillArea` placed in a node's card: tiles (task boxes), counts of tasks, and group headings. */
import { plural } from '@lingui/core/macro';
import type { CSSProperties, JSX, PropsWithChildren } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { withShownWords } from '../../../components/label-in-name.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import type { Point } from '../../../state/geometry.ts';
import { boxStyle } from '../../shared/geometry.ts';
import { namesText } from '../../shared/tools/partitions.ts';
import { useTileHighlight } from '../highlight.ts';
import { TaskIcon } from '../task-icon.tsx';
import { useTaskStyle } from '../task-style.ts';
import { TaskTile } from '../task-tile.tsx';
import type { Tile } from '../tile.ts';
import { type Heading, serviceLabelOf } from './crowded-tiles.ts';
import type { PlacedTile } from './tiles.ts';
import './columns.css';

interface Props {
  origin: Point;
  canKill: boolean;
  /** The objects that the caption mentions, which are highlighted. */
  subject: readonly ObjectRef[];
}

export function Headings({ headings, origin }: { headings: readonly Heading[]; origin: Point }): JSX.Element[] {
  return headings.map(({ text, tile, box }) => (
    <span
      key={tile.ref}
      aria-hidden="true"
      data-layer="tasks"
      data-look={tile.look}
      className="squares-heading"
      style={boxStyle({ ...box, x: box.x - origin.x, y: box.y - origin.y })}
    >
      {text}
    </span>
  ));
}

/** `origin` is the top left corner of the parent element, in diagram coordinates like `placed.box`. */
export function CardTile({
  placed,
  origin,
  canKill,
  subject,
  ...extras
}: PropsWithChildren<Props & { placed: PlacedTile; childrenText?: string }>): JSX.Element {
  const { tile, box, face, queue, counted } = placed;
  const style = boxStyle({ ...box, x: box.x - origin.x, y: box.y - origin.y });
  const isSubject = (counted ?? [tile]).some(({ ref }) => subject.includes(ref));
  const highlight = useTileHighlight(tile) ?? (isSubject ? 'subject' : undefined);
  if (counted) return <CountedTile {...placed} counted={counted} isSubject={isSubject} style={style} />;
  return (
    <TaskTile tile={tile} face={face} queue={queue} highlight={highlight} canKill={canKill} style={style} {...extras} />
  );
}

type CountedProps = PlacedTile & { counted: Tile[]; isSubject: boolean; style: CSSProperties };

/** One tile for several tasks, such as "web ×12". A click selects their service, or their node if they have several. */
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
        <button type="button" aria-label={withShownWords(description, ...face.lines)} className="task-face">
          {face.icon && <TaskIcon kind={tile.kind} state={face.icon === 'state' ? tile.look : undefined} />}
          <span className="task-words text-center">
            <b>{face.lines.join('\n')}</b>
          </span>
        </button>
      </Tooltip>
    </div>
  );
}
