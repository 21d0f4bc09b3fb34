/** A node's tasks, piled up so that the height shows their number. */
import { plural, t } from '@lingui/core/macro';
import type { CSSProperties, JSX } from 'react';
import { NO_SERVICE } from '../../look/identity.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import { troubleWord } from '../canvas/task-condition.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import type { Block } from './columns.ts';

/** A block that is lower has no room for a text. */
export const NAMED_HEIGHT = { oneLine: 16, twoLines: 30 } as const;
const MOST_IN_ROW = 8;

/** Returns the word beside a block's name. Empty if its task runs or is on its way to that. */
export const tagOf = ({ status, condition }: Block): string =>
  status ? t`old` : condition ? troubleWord(condition) : '';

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
  const keyOf = (block: Block): string => tagOf(block) || String(hues.size > 1 ? null : block.hueIndex);
  return [...new Set(blocks.map(keyOf))].map((key) => {
    const group = blocks.filter((block) => keyOf(block) === key);
    const height = unit === null ? undefined : unit * group.length;
    const label =
      height !== undefined && height < NAMED_HEIGHT.oneLine
        ? ''
        : plural(group.length, { one: '# task', other: '# tasks' });
    const block = {
      ...group[0]!,
      ...(!tagOf(group[0]!) && { condition: undefined }),
      task: null,
      label,
      ...(hues.size > 1 && { hueIndex: null }),
    };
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
  const { task, label, hueIndex, condition, isNew } = block;
  const look = condition?.look ?? 'running';
  const paint = useTaskStyle({ look, hueIndex: hueIndex ?? NO_SERVICE }, 'line');
  const tag = tagOf(block);
  return (
    <div
      {...(task && objectProps(`task:${task.id}`))}
      className={`sched-block ${className}`}
      data-look={look}
      data-other={(hueIndex === null && look === 'running') || undefined}
      data-hint={condition?.belief}
      style={{ ...paint, ...style }}
    >
      <span translate={task ? 'no' : undefined}>{label}</span>
      {task && isNew && !tag && <small data-new>{t`new`}</small>}
      {label && tag && <small>{tag}</small>}
    </div>
  );
}
