/** The replicated log as a table: a row per manager, and the leader's match and next index for it (Raft paper, 5.3). */
import { t } from '@lingui/core/macro';
import { Lock } from 'lucide-react';
import type { JSX } from 'react';
import { type LogEntry, versionsAt } from '../../../docker/raft-logs.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftView } from '../../../protocol/snapshot.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useSettings } from '../../state/settings.ts';
import { useElementSize } from '../shared/element-size.ts';
import { BAR_HEIGHT, LogBars } from './log-bars.tsx';
import { LogCell } from './log-cell.tsx';
import { highestCommit, type LogColumn } from './log-columns.ts';
import { conflictText, copiesText, rangeText } from './log-entries.ts';
import { type LogLayout, logLayout } from './log-layout.ts';
import { useManagerSummary } from './manager-summary.ts';
import { comparableLog, isRunning, type Manager, newestWithRole, SILENT_AFTER } from './managers.ts';

interface Props {
  managers: readonly Manager[];
  now: Micros;
  width: number;
}

const PADDING = 6;
const FONT_SIZE = { normal: 13, presentation: 14 };
const ROW_CLASSES = 'col-span-full grid grid-cols-subgrid grid-rows-1';
const COMMIT_BAR_CLASSES = 'mr-px border-r-3 border-t1';

export function LogTable({ managers, now, width }: Props): JSX.Element {
  const [region, { height }] = useElementSize<HTMLElement>();
  const fontSize = useSettings(({ presentationMode }) => FONT_SIZE[presentationMode ? 'presentation' : 'normal']);
  const logs = managers.flatMap((manager) => comparableLog(manager) ?? []);
  const names = managers.map(({ name }) => name);
  const hasBars = logs.some(({ firstIndex }) => firstIndex > 1);
  const tableHeight = height - (hasBars ? logs.length * BAR_HEIGHT : 0);
  const layout = logLayout(logs, names, { width: (width - 2 * PADDING) / fontSize, height: tableHeight / fontSize });
  const { columns, isNarrow, style } = layout;
  const commit = highestCommit(logs);
  const leader = newestWithRole(managers, 'leader');
  const isRuleOff = useCluster(({ snapshot }) => snapshot?.raftHold?.isCommitRuleOff);
  // A leader counts copies only for the entries of its own term.
  const nextToCommit = leader?.raft.entries.find(
    ({ index, term }) => index > commit && (isRuleOff || term === leader.raft.term),
  );
  // Managers may hold different entries ("versions") at one index, after a leader failed before replicating its own.
  const versions = columns.map(({ kind, to }) => (kind === 'entry' ? versionsAt(logs, to) : []));
  const conflict = columns.map(({ to }) => versionsAt(logs, to)).find(({ length }) => length > 1);
  return (
    <ScrollRegion ref={region} name={t`Replicated log`} className="relative flex min-h-0 flex-1 flex-col overflow-auto">
      {conflict && <p className="sr-only">{conflictText(conflict)}</p>}
      <table data-log className="grid leading-none" style={{ ...style, fontSize, marginInline: PADDING }}>
        <thead className="contents">
          <tr className={`${ROW_CLASSES} items-end pb-0.5 whitespace-nowrap text-t2`}>
            <th scope="col" className="text-left font-normal">
              <span className="sr-only">{t`Manager`}</span>
              {leader && managers.length > 1 && (
                <span
                  aria-hidden="true"
                  data-hint={t`The last entry that the leader knows a follower to have, and the next that it will send`}
                >{t`match/next`}</span>
              )}
            </th>
            {columns.map((column, at) => (
              <th
                key={column.from}
                scope="col"
                data-hint={t`Index: the position in the log`}
                className={column.kind === 'entry' ? 'text-t1' : 'font-normal'}
              >
                <TermMark versions={versions[at]!} before={versions[at - 1] ?? []} />
                <span className={column.kind === 'gap' ? 'sr-only' : ''}>{rangeText(column)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="contents">
          {managers.map((manager) => (
            <tr key={manager.name} className={ROW_CLASSES}>
              <RowHeader manager={manager} leader={leader?.raft ?? null} now={now} isNarrow={isNarrow} />
              <Cells manager={manager} layout={layout} commit={commit} versions={versions} />
            </tr>
          ))}
        </tbody>
        <Footer
          columns={columns}
          commit={commit}
          copies={leader && copiesText(leader, nextToCommit?.index ?? commit + 1)}
        />
      </table>
      {hasBars && <LogBars managers={managers} />}
    </ScrollRegion>
  );
}

/** Names a column's term where it begins, and continues it as a line. The cells have it for screen readers. */
function TermMark({ versions, before }: { versions: LogEntry[]; before: LogEntry[] }): JSX.Element | null {
  if (versions.length !== 1) return null;
  const { term } = versions[0]!;
  const begins = before.length !== 1 || before[0]!.term !== term;
  return (
    <span aria-hidden="true" className="flex h-[1.15em] items-center gap-1 font-normal text-t2">
      {begins && <span className="pl-1">{t`Term ${term}`}</span>}
      <span className="h-px flex-1 bg-line2" />
    </span>
  );
}

function Cells(props: { manager: Manager; layout: LogLayout; commit: number; versions: LogEntry[][] }): JSX.Element {
  const { manager, layout, commit, versions } = props;
  const { columns, entrySize } = layout;
  const log = comparableLog(manager);
  const lastIndex = manager.log?.lastIndex;
  if (manager.machine.power && manager.machine.swarm === 'locked')
    return (
      <td
        colSpan={columns.length || 1}
        className="col-[2/-1] m-px flex items-center justify-center gap-2 rounded-control bg-inverse px-1 font-semibold text-on-inverse"
      >
        <Lock size={18} aria-hidden="true" className="flex-none" />
        {t`Unreadable without the unlock key`}
      </td>
    );
  if (!log)
    return (
      <td colSpan={columns.length || 1} className="col-[2/-1] self-center px-1 text-t2">
        {lastIndex ? t`It is not in this Raft group. Its log ends at index ${lastIndex}.` : t`It has no log.`}
      </td>
    );
  return (
    <>
      {columns.map((column, at) => (
        <td
          key={column.from}
          data-log-index={column.kind === 'entry' ? column.to : undefined}
          className={`${entrySize === 'large' ? 'p-[3px]' : 'p-px'} ${column.to === commit ? COMMIT_BAR_CLASSES : ''}`}
        >
          <LogCell log={log} column={column} size={entrySize} hasTerm={versions[at]!.length > 1} />
        </td>
      ))}
    </>
  );
}

function RowHeader(props: { manager: Manager; leader: RaftView | null; now: Micros; isNarrow: boolean }): JSX.Element {
  const { manager, leader, now, isNarrow } = props;
  const { name, raft, isMember } = manager;
  const peer = isMember && raft !== leader ? leader?.peers.findLast(({ machine }) => machine === name) : undefined;
  // No follower counts as silent while messages are held (`heldAt`), because time then passes without heartbeats.
  const isSilent = peer && leader?.heldAt === undefined && now - peer.lastHeard > SILENT_AFTER;
  const role = useManagerSummary(name)?.role;
  const usualStatus = startsAtSnapshot(manager) ? t`Got a snapshot` : role;
  const status = isSilent ? t`No reply` : usualStatus;
  return (
    <th
      scope="row"
      data-hint={`${name}: ${status}`}
      className={`flex flex-wrap content-center items-baseline gap-x-1.5 pr-0.5 text-left font-normal leading-[1.05] ${isSilent ? 'text-danger' : 'text-t2'}`}
    >
      <b
        className={`truncate text-[1.1em] ${isNarrow ? 'w-full' : 'max-w-max flex-1'} ${isRunning(manager) ? 'text-t1' : 'text-danger'}`}
      >
        {name}
      </b>
      {peer && <Progress match={peer.matchIndex} next={peer.nextIndex} />}
      <span className={peer && isNarrow ? 'sr-only' : 'w-full truncate'}>{status}</span>
    </th>
  );
}

const startsAtSnapshot = ({ role, raft }: Manager): boolean =>
  role === 'follower' && raft?.restored !== undefined && raft.firstIndex === raft.restored.index + 1;

function Progress({ match, next }: { match: number; next: number }): JSX.Element {
  const text = t`Match index ${match}, next index ${next}`;
  return (
    <span data-hint={text}>
      <span aria-hidden="true">{`${match}/${next}`}</span>
      <span className="sr-only">{text}</span>
    </span>
  );
}

function Footer(props: { columns: readonly LogColumn[]; commit: number; copies: string | null }): JSX.Element {
  const { columns, commit, copies } = props;
  const span = 1 + columns.filter(({ to }) => to <= commit).length;
  return (
    <tfoot className="contents">
      <tr className="col-span-full grid grid-cols-subgrid grid-rows-2 whitespace-nowrap text-right leading-[1.2]">
        {commit > 0 && (
          <td
            colSpan={span}
            data-hint={t`Commit index: the entries left of this bar are committed`}
            className={`pr-1 font-semibold ${COMMIT_BAR_CLASSES}`}
            style={{ gridColumn: `span ${span}` }}
          >
            {t`committed to ${commit}`}
          </td>
        )}
        {copies && (
          <td data-hint={copies} className="col-[1/-2] truncate text-t2">
            {copies}
          </td>
        )}
      </tr>
    </tfoot>
  );
}
