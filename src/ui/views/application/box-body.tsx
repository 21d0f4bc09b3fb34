/**
 * Draws the inside of a service's box, below or beside its name: one tile per task and, if a line is left, a note on
 * the replicas or else the image's name. `room` is the part of the box that it may fill.
 */
import { Fragment, type JSX } from 'react';
import { useHeadline } from '../../state/caption-subject.ts';
import type { Box } from '../../state/geometry.ts';
import { CardTile, Headings } from '../parts/columns/card-tile.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { TaskQueue } from '../parts/load-marks.tsx';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { shortImage } from '../parts/tile.ts';
import { firstThatFits, rulerOf } from '../shared/fit-text.ts';
import { boxStyle, type Measure } from '../shared/geometry.ts';
import { Tag } from '../shared/tools/node-tags.tsx';
import { placeTiles } from './box-tiles.ts';
import type { WorkloadInfo } from './workloads.ts';

export function BoxBody(props: { workload: WorkloadInfo; room: Box; measure: Measure }): JSX.Element {
  const { workload, room, measure } = props;
  const { tiles, replicas, image } = workload;
  const headlineWords = useHeadline((headline) => headline.words);
  // The replicas that the caption names, such as `web.2`, are highlighted.
  const subject = tiles
    .filter(({ name, label }) => /\.\d+$/.test(name) && headlineWords.includes(label))
    .map(({ ref }) => ref);
  const { tiles: placed, headings } = placeTiles(tiles, room, measure, subject);
  const hasSpareLine = placed.every(
    ({ box, queue }) => box.y + box.h + (queue?.h ?? 0) + LINE_HEIGHT <= room.y + room.h,
  );
  const noteTexts = replicas?.note ? [replicas.note] : [image, shortImage(image)];
  return (
    <div {...diagramHandlers} className="workload-body" style={boxStyle(room)}>
      {/* A single heading would repeat the box's name. */}
      {headings.length > 1 && <Headings headings={headings} origin={room} />}
      {placed.map((placement) => {
        const { tile, face, box, counted } = placement;
        // Only a full-size tile of a single task has space for the letter of its side of a partition.
        const side = face.size !== 'square' && !counted && tiles.find(({ ref }) => ref === tile.ref)?.side;
        return (
          <Fragment key={tile.ref}>
            <CardTile placed={placement} origin={room} canKill={false} subject={subject} />
            {side && (
              <span data-side={side} style={boxStyle({ ...box, x: box.x - room.x, y: box.y - room.y })}>
                <Tag text={side} />
              </span>
            )}
          </Fragment>
        );
      })}
      {placed.some(({ face, counted }) => counted || face.size === 'square') && <TaskQueue tiles={tiles} />}
      <span className="absolute bottom-0 left-0.5 whitespace-nowrap text-t2">
        {hasSpareLine && firstThatFits(noteTexts, room.w - 2, rulerOf(measure, SMALL_FONT_SIZE, 400))}
      </span>
    </div>
  );
}
