/** Draws the nodes side by side with their stacks, and the tasks that wait above them. In a narrow view each node is a row. */
import { plural, t } from '@lingui/core/macro';
import { Ban } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useElementSize } from '../canvas/element-size.ts';
import { useMeasure } from '../canvas/measure.ts';
import { type Block, type Column, mostTelling } from './columns.ts';
import { NodeBase } from './node-base.tsx';
import { runAt } from './runs.ts';
import type { Stage } from './subject.ts';
import { NAMED_HEIGHT, TaskBlock, TaskStack, tagOf } from './task-stack.tsx';

const COLUMN = { least: 108, roomy: 185, most: 300 } as const;
const ROWS_BELOW = 540;
const MOST_ROWS = 9;
/** A higher stack has no room for names anyway. */
const MOST_MEASURED = 40;
/** The room for a word such as "new" after a name. */
const TAG_WIDTH = 50;
const MOST_WAITING = 4;
/** The room above the highest stack, for the arrow. */
const HEADROOM = 12;

interface Props {
  snapshot: Snapshot;
  columns: readonly Column[];
  /** The number of nodes, with those that have no column. */
  total: number;
  /** The task being placed, or without a decision all that wait. */
  waiting: readonly Block[];
  /** Stands beside the waiting tasks. */
  note: string;
  next: string;
  stage: Stage | null;
  isPast: boolean;
}

export function Picture({ snapshot, columns, total, waiting, note, next, stage, isPast }: Props): JSX.Element {
  const [root, { width }] = useElementSize<HTMLDivElement>();
  const [air, { height }] = useElementSize<HTMLDivElement>();
  const isRows = width < ROWS_BELOW;
  const room = isRows ? MOST_ROWS : Math.floor(width / COLUMN.least);
  // A mere sample of the nodes may as well be easy to read.
  const kept = mostTelling(columns, isRows || columns.length <= room ? room : Math.floor(width / COLUMN.roomy));
  const shown = kept.map((column) => atStage(column, stage, isPast));
  const pitch = Math.min(COLUMN.most, width / Math.max(1, shown.length));
  const tallest = Math.max(1, ...kept.map(({ blocks }) => blocks.length));
  const under = kept.find(({ standing }) => standing === 'chosen')?.blocks.length ?? 0;
  const measure = useMeasure();
  const drawn = [...kept.flatMap(({ blocks }) => blocks.slice(-MOST_MEASURED)), ...waiting.slice(0, 1)];
  const namesFit = (size: number, spare: number): boolean =>
    drawn.every(
      (block) =>
        measure(block.label, size, 700) + (tagOf(block) ? measure(tagOf(block), 12, 400) + 6 : spare) <=
        pitch * 0.92 - 16,
    );
  const namedHeight = namesFit(12, 0) ? NAMED_HEIGHT.oneLine : NAMED_HEIGHT.twoLines;
  const free = height - HEADROOM;
  const unit = Math.min(
    Math.max(40, height / 9),
    free / Math.max(tallest, under + 1),
    (free - namedHeight) / Math.max(1, under),
  );
  const slotHeight = Math.max(namedHeight, unit);
  const target = shown.findIndex(({ standing }) => standing === 'chosen');
  const across = (target - (shown.length - 1) / 2) * pitch;
  const down = height - under * unit - slotHeight;
  const hasLanded = stage === 'assign' && target >= 0;
  const count = waiting.length - MOST_WAITING;
  const reasons = shown.map(({ standing, rejection, blocks, host }) =>
    standing === 'rejected' ? (isRows || blocks.length > 0 ? host : rejection?.reason) : undefined,
  );
  const groups = shown.map(({ group }) => group);
  const hidden = total - shown.length;
  return (
    <div
      ref={root}
      className="sched-picture"
      data-roomy={(!isRows && namesFit(12, TAG_WIDTH)) || undefined}
      data-rows={isRows || undefined}
      style={
        {
          '--name-size': isRows ? '13px' : unit >= 24 && namesFit(15, TAG_WIDTH) ? '15px' : '12px',
          '--pitch': `${pitch}px`,
          '--count': Math.max(1, shown.length),
        } as CSSProperties
      }
    >
      <div className="sched-queue">
        <span className="flex justify-end gap-3">
          <span className="mr-auto in-data-compact:hidden">{next}</span>{' '}
          {waiting.length > 0 && (hasLanded ? t`New task` : t`Waiting`)}
        </span>
        <div className="flex flex-wrap justify-center gap-1">
          {waiting.slice(0, MOST_WAITING).map((block) => (
            <TaskBlock key={block.task?.id ?? block.label} block={block} className={hasLanded ? 'sched-left' : ''} />
          ))}
        </div>
        <span>{count > 0 ? plural(count, { one: '# more', other: '# more' }) : note}</span>
      </div>
      <div className="sched-nodes">
        <div ref={air} className="sched-air">
          {target >= 0 && (
            <svg aria-hidden="true" width="1" height="1">
              <path d={`M0 -8V0H${across}V${down - 3}`} strokeDasharray={hasLanded ? undefined : '4 5'} />
              <path d={`M${across - 5} ${down - 8}l5 6 5-6`} />
            </svg>
          )}
        </div>
        {shown.map((column, index) => (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be a subgrid.
          <div
            key={column.host}
            role="group"
            aria-label={column.host}
            className="sched-column"
            data-standing={column.standing}
            style={{ '--column': index + 1 } as CSSProperties}
          >
            <NodeBase snapshot={snapshot} column={column} isPast={isPast} isRoomy={!isRows && pitch >= COLUMN.roomy} />
            <div className="sched-stack">
              <TaskStack blocks={column.blocks} unit={isRows ? null : unit} namedHeight={namedHeight} />
              {index === target && waiting[0] && (
                <div className="sched-slot" style={isRows ? undefined : { height: slotHeight }}>
                  <TaskBlock
                    key={waiting[0].task?.id}
                    block={waiting[0]}
                    style={hasLanded ? {} : { visibility: 'hidden', translate: isRows ? undefined : `0 ${-down}px` }}
                  />
                </div>
              )}
              {runAt(reasons, index) > 0 && column.rejection && (
                <p className="sched-rejection" style={spanning(runAt(reasons, index))}>
                  <b className="block text-danger">
                    <Ban size={14} aria-hidden="true" className="mr-1 inline" />
                    {column.rejection.filter}
                  </b>{' '}
                  {column.rejection.reason}
                </p>
              )}
            </div>
            {runAt(groups, index) > 0 && (
              <p className="sched-group" style={spanning(isRows ? 1 : runAt(groups, index))}>
                {column.group}
              </p>
            )}
          </div>
        ))}
      </div>
      {hidden > 0 && (
        <p className="pt-0.5 text-center text-caption text-t2">
          {plural(hidden, { one: '# more node is not shown.', other: '# more nodes are not shown.' })}
        </p>
      )}
    </div>
  );
}

const spanning = (columns: number): CSSProperties => ({ width: `calc(100% + ${columns - 1} * var(--pitch))` });

/** Hides what a later stage finds out. A blank verdict keeps its line, so that the stacks stay in place. */
function atStage(column: Column, stage: Stage | null, isPast: boolean): Column {
  if (stage === 'pending') return { ...column, standing: 'none', verdict: '\u00a0' };
  const { figures } = column;
  if (stage === 'assign' && column.standing === 'chosen') return { ...column, figures: t`Had ${figures}` };
  if (stage !== 'filter' || column.standing === 'rejected' || column.standing === 'none') return column;
  return { ...column, standing: 'contender', verdict: isPast ? t`Was eligible` : t`Eligible` };
}
