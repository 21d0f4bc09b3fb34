/** A node's tasks, piled up so that the height shows their number. */
import { plural, t } from '@lingui/core/macro';
import type { CSSProperties, JSX } from 'react';
import { useHueStyle } from '../canvas/hue-style.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import type { Block } from './columns.ts';

/** A block that is lower has no room for a text. */
export const NAMED_HEIGHT = { oneLine: 16, twoLines: 30 } as const;
const MOST_IN_ROW = 8;

/** `unit` is the height of one task, or null if the tasks lie in a row. Where names do not fit, like tasks share a block. */
export function TaskStack({
  blocks,
  unit,
  namedHeight,
}: {
  blocks: readonly Block[];
  unit: number | null;
  namedHeight: number;
}): JSX.Element[] {
  if (unit === null ? blocks.length <= MOST_IN_ROW : unit >= namedHeight)
    return blocks.map((block, index) => (
      <TaskBlock key={block.task?.id ?? index} block={block} style={{ height: unit ?? undefined }} />
    ));
  const hues = new Set(blocks.flatMap(({ hueIndex }) => hueIndex ?? []));
  const keyOf = ({ hueIndex, status }: Block): string => status ?? String(hues.size > 1 ? null : hueIndex);
  return [...new Set(blocks.map(keyOf))].map((key) => {
    const group = blocks.filter((block) => keyOf(block) === key);
    const height = unit === null ? undefined : unit * group.length;
    const label =
      height !== undefined && height < NAMED_HEIGHT.oneLine
        ? ''
        : plural(group.length, { one: '# task', other: '# tasks' });
    const block = { ...group[0]!, task: null, label, ...(hues.size > 1 && { hueIndex: null }) };
    return <TaskBlock key={key} block={block} style={{ height }} />;
  });
}

export function TaskBlock({
  block,
  style,
  className = '',
}: {
  block: Block;
  style?: CSSProperties;
  className?: string;
}): JSX.Element {
  const { task, label, hueIndex, status, isNew } = block;
  const hue = useHueStyle(hueIndex ?? 0);
  return (
    <div
      {...(task && objectProps(`task:${task.id}`))}
      className={`sched-block ${className}`}
      data-look={status ?? (hueIndex === null ? 'other' : 'own')}
      style={{ ...hue, ...style }}
    >
      <span translate={task ? 'no' : undefined}>{label}</span>
      {task && isNew && !status && <small data-new>{t`new`}</small>}
      {label && status && <small>{status === 'lost' ? t`stopped` : t`old`}</small>}
    </div>
  );
}
