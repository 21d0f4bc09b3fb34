/** The part of a box below its name: its tasks and, if a line is left, a note on them or else their image. */
import type { JSX } from 'react';
import { useHeadline } from '../../state/caption-subject.ts';
import { fitting, rulerOf } from '../canvas/fit-words.ts';
import { boxStyle, type Measure } from '../canvas/geometry.ts';
import { objectProps, useEmphasis } from '../canvas/objects/object-props.ts';
import { Tag } from '../canvas/tools/node-tags.tsx';
import { TaskQueue } from '../parts/load-marks.tsx';
import { LINE, SMALL_TYPE } from '../parts/sizes.ts';
import { TaskTile } from '../parts/task-tile.tsx';
import { shortImage } from '../parts/tile.ts';
import { BOX } from './box-sizes.ts';
import { type PlacedTile, placeTiles } from './box-tiles.ts';
import type { WorkloadInfo } from './workloads.ts';

interface Props {
  workload: WorkloadInfo;
  /** The size of the whole box. */
  width: number;
  height: number;
  measure: Measure;
}

export function BoxBody({ workload: { tiles, replicas, image }, measure, ...box }: Props): JSX.Element {
  const [width, height] = [box.width - 2 * BOX.padding, box.height - BOX.head - BOX.padding];
  if (height < LINE) return <TaskQueue tiles={tiles} />;
  const { placed, more: count } = placeTiles(tiles, width, height, measure);
  const last = placed.at(-1)?.box;
  const hasLine = height - (last ? last.y + last.h : 0) >= LINE;
  const wordings = replicas?.note ? [replicas.note] : [image, shortImage(image)];
  const line = hasLine && fitting(wordings, width - 2, rulerOf(measure, SMALL_TYPE, 400));
  return (
    <div
      className="pointer-events-none absolute *:data-tile:pointer-events-auto"
      style={{ left: BOX.padding, top: BOX.head, width, height }}
    >
      {placed.map((one) => (
        <Task key={one.tile.ref} {...one} />
      ))}
      {placed[0]?.face.size === 'square' && <TaskQueue tiles={tiles} />}
      <span className="absolute bottom-0 whitespace-nowrap text-t2" style={count > 0 ? { right: 2 } : { left: 2 }}>
        {count > 0 ? <b>+{count}</b> : line}
      </span>
    </div>
  );
}

function Task({ tile, face, box }: PlacedTile): JSX.Element {
  const isSubject = useHeadline(({ words }) => /\.\d+$/.test(tile.name) && words.includes(tile.label));
  const highlight = useEmphasis(tile.ref) ?? (isSubject ? 'subject' : undefined);
  return (
    <>
      <TaskTile
        tile={tile}
        face={face}
        highlight={highlight}
        {...objectProps(tile.ref)}
        canKill={false}
        style={boxStyle(box)}
      />
      {tile.side && face.size !== 'square' && (
        <span data-side={tile.side} style={boxStyle(box)}>
          <Tag text={tile.side} />
        </span>
      )}
    </>
  );
}
