/** The inspector's Details tab: the main properties, `children` (questions for the Why tab), and the rest on demand. */
import { t } from '@lingui/core/macro';
import { History } from 'lucide-react';
import type { PropsWithChildren } from 'react';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { seekTo } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { type SelectedSockets, useSelectedSockets } from '../../state/selected-sockets.ts';
import { type DetailRow, detailRowsOf } from './detail-rows.ts';
import { ImageNote } from './image-note.tsx';
import { ObjectLink } from './object-link.tsx';
import { socketRows } from './socket-rows.ts';
import { SourceButton } from './source-button.tsx';

export function Details({
  snapshot,
  inspected,
  children,
}: PropsWithChildren<{ snapshot: Snapshot; inspected: Inspected }>) {
  const { main, more } = detailRowsOf(snapshot, inspected);
  const sockets = useSelectedSockets();
  return (
    <>
      <Rows rows={withSockets(main, sockets)} />
      <SourceButton snapshot={snapshot} inspected={inspected} />
      <ImageNote snapshot={snapshot} inspected={inspected} />
      {children}
      {more.length > 0 && (
        <details className="mt-3">
          <summary className="cursor-pointer py-1 text-body text-t2 hover:text-t1 phone:py-3">
            {inspected.kind === 'swarm' ? t`Swarm settings` : t`More details`}
          </summary>
          <Rows rows={more} />
          {inspected.kind === 'task' && (
            <Button icon={History} className="mt-2" onClick={() => void seekTo({ at: inspected.task.createdAt })}>
              {t`Go to its creation`}
            </Button>
          )}
        </details>
      )}
    </>
  );
}

const styles = { mono: 'font-mono text-small', error: 'leading-5 text-danger', lines: 'flex-col' };

/** The sockets follow the row of the node, because a low window shows only the first few rows. */
function withSockets(rows: readonly DetailRow[], selected: SelectedSockets | null): readonly DetailRow[] {
  if (!selected) return rows;
  const at = rows.findIndex(({ values }) => values[0]?.ref === `machine:${selected.host}`) + 1;
  return rows.toSpliced(at || rows.length, 0, ...socketRows(selected.sockets));
}

function Rows({ rows }: { rows: readonly DetailRow[] }) {
  return (
    <dl className="grid grid-cols-[104px_minmax(0,1fr)] items-baseline gap-x-3 gap-y-0.5 text-body leading-6">
      {rows.map(({ name, values, style }) => (
        <div key={name} className="contents">
          <dt className="text-small leading-5 text-t3 wrap-anywhere">{name}</dt>
          <dd
            translate={style === 'mono' ? 'no' : undefined}
            className={`flex flex-wrap items-baseline gap-x-3 wrap-anywhere select-text ${style ? styles[style] : ''}`}
          >
            {values.map(({ text, ref }) =>
              ref ? (
                <ObjectLink key={ref} to={ref}>
                  {text}
                </ObjectLink>
              ) : (
                <span key={text}>{text}</span>
              ),
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
