/** One manager's part of a column of the log table: an entry, or a collapsed range. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { entryAt, type LogEntry } from '../../../docker/raft-logs.ts';
import type { RaftLogView } from '../../../protocol/snapshot.ts';
import { termIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { LogColumn } from './log-columns.ts';
import { collapsedText, entryName, rangeText, stateText } from './log-entries.ts';
import type { EntrySize } from './log-layout.ts';

const CELL_CLASSES = 'flex h-full flex-col justify-center rounded-control text-center';
const NAME_CLASSES: Record<EntrySize, string> = {
  low: 'truncate',
  normal: 'line-clamp-2',
  large: 'line-clamp-2 text-[1.25em]',
};

interface Props {
  log: RaftLogView;
  size: EntrySize;
  /** The logs differ in this column, so its header cannot name the term. */
  hasTerm: boolean;
}

export function LogCell({ log, column, size, hasTerm }: Props & { column: LogColumn }): JSX.Element {
  if (log.lastIndex < column.from) return <span className="sr-only">{t`No entry`}</span>;
  const entry = column.kind === 'entry' && entryAt(log, column.to);
  if (entry) return <Entry log={log} entry={entry} size={size} hasTerm={hasTerm} />;
  const text = collapsedText(log, column);
  return (
    <div data-hint={`${rangeText(column)}: ${text}`} className={`${CELL_CLASSES} bg-raise text-t2`}>
      {column.kind === 'gap' && <span aria-hidden="true">…</span>}
      <span className={column.kind === 'gap' ? 'sr-only' : ''}>{text}</span>
    </div>
  );
}

function Entry({ log, entry, size, hasTerm }: Props & { entry: LogEntry }): JSX.Element {
  const theme = useCluster((state) => state.theme);
  const { term, index } = entry;
  const { fill, edge, ink } = termIdentity(term, theme);
  const isCommitted = index <= log.commitIndex;
  const [name, state] = [entryName(entry), stateText(log, index)];
  // The tint keeps the terms apart while nothing is committed.
  const colors = isCommitted
    ? { background: fill, color: ink }
    : { background: `color-mix(in srgb, ${fill} 20%, transparent)` };
  return (
    <div
      data-hint={`${name} (${state})`}
      data-term={term}
      className={`${CELL_CLASSES} ${isCommitted ? 'border' : 'border-2 border-dashed'}`}
      style={{ borderColor: edge, ...colors }}
    >
      <b
        className={`flex-none text-ellipsis font-semibold leading-[1.08] ${NAME_CLASSES[hasTerm && size === 'normal' ? 'low' : size]}`}
      >
        {name}
      </b>
      <span className={hasTerm ? 'whitespace-nowrap' : 'sr-only'}>{t`Term ${term}`}</span>
      <span className="sr-only">{state}</span>
    </div>
  );
}
