/** The part of a box below or beside its name: its tasks and, if a line is left, a note on them or else their image. */
import { Fragment, type JSX } from 'react';
import { useHeadline } from '../../state/caption-subject.ts';
import type { Box } from '../../state/geometry.ts';
import { firstThatFits, rulerOf } from '../canvas/fit-text.ts';
import { boxStyle, type Measure } from '../canvas/geometry.ts';
import { Tag } from '../canvas/tools/node-tags.tsx';
import { CardTile, Headings } from '../parts/columns/card-tile.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { TaskQueue } from '../parts/load-marks.tsx';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { shortImage } from '../parts/tile.ts';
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
      {placed.map((one) => {
        // The letter of its side of a partition needs a full-size tile of a single task.
        const side = one.face.size !== 'square' && !one.counted && tiles.find(({ ref }) => ref === one.tile.ref)?.side;
        return (
          <Fragment key={one.tile.ref}>
            <CardTile placed={one} origin={room} canKill={false} subject={subject} />
            {side && (
              <span data-side={side} style={boxStyle({ ...one.box, x: one.box.x - room.x, y: one.box.y - room.y })}>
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
