/** The replicated log: the newest entries of every manager, and the leader's record of each follower (Raft paper, 5.3). */
import { t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX } from 'react';
import { type LogEntry, versionsAt } from '../../../lib/raft-logs.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftLogView, RaftView } from '../../../protocol/snapshot.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { termIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { roleLabel } from './labels.ts';
import { columnText, type EntryState, entryState, entryText } from './log-entries.ts';
import { isRunning, type Manager, newestWithRole, SILENCE } from './managers.ts';

interface Props {
  managers: readonly Manager[];
  now: Micros;
  width: number;
}

const NAME_WIDTH = 60;
const PROGRESS_WIDTH = 104;
/** On a phone, the match index gives way to the entries. */
const NARROW = { below: 440, progressWidth: 64 };
const COLUMNS = { least: 10, most: 12, width: 44 };

export function LogTable({ managers, now, width }: Props): JSX.Element {
  const logs = managers.flatMap(({ log }) => log ?? []);
  const last = Math.max(1, ...logs.map(({ lastIndex }) => lastIndex));
  const commit = Math.max(0, ...managers.map(({ log, isMember }) => (isMember ? (log?.commitIndex ?? 0) : 0)));
  const progressWidth = width < NARROW.below ? NARROW.progressWidth : PROGRESS_WIDTH;
  const fitting = Math.floor((width - 24 - NAME_WIDTH - progressWidth) / COLUMNS.width);
  const count = Math.min(last, COLUMNS.most, Math.max(COLUMNS.least, fitting));
  const indexes = Array.from({ length: count }, (_, column) => last - count + 1 + column);
  const leader = newestWithRole(managers, 'leader');
  const conflict = indexes.map((index) => versionsAt(logs, index)).find((versions) => versions.length > 1);
  const commitLine = (index: number): string => (index === commit ? 'border-r-2 border-t1' : '');
  return (
    <ScrollRegion name={t`Replicated log`} className="relative min-h-0 flex-1 overflow-auto px-3">
      <table className="w-full table-fixed border-separate border-spacing-0 text-small in-data-projector:text-large">
        <thead>
          <tr className="align-bottom text-caption text-t2 in-data-projector:text-body">
            <th scope="col" className="text-left font-normal" style={{ width: NAME_WIDTH }}>{t`Index`}</th>
            {indexes.map((index) => (
              <th key={index} scope="col" className="p-0 font-normal">
                <Note text={columnText(versionsAt(logs, index))} />
                <b
                  className={`block text-t1 ${last < 1000 ? '' : 'text-[0.85em] tracking-tight'} ${commitLine(index)}`}
                >
                  {index}
                </b>
              </th>
            ))}
            <th scope="col" className="pl-2 text-left font-normal" style={{ width: progressWidth }}>
              {t`Match index`}
            </th>
          </tr>
        </thead>
        <tbody>
          {managers.map((manager) => (
            <tr key={manager.name}>
              <th scope="row" className={`truncate text-left ${isRunning(manager) ? '' : 'text-danger'}`}>
                {manager.name}
              </th>
              {(manager.log?.lastIndex ?? 0) < last - count + 1 ? (
                <td colSpan={count} className={`h-6 px-1 text-t2 ${commitLine(last)}`}>
                  {behindText(manager.log)}
                </td>
              ) : (
                indexes.map((index) => (
                  <td key={index} data-log-index={index} className={`p-px ${commitLine(index)}`}>
                    <Entry log={manager.log} index={index} />
                  </td>
                ))
              )}
              <td className="pl-2 text-caption/3 text-t2">
                <Progress manager={manager} leader={leader?.raft ?? null} now={now} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <div className="space-y-1 py-1.5 text-caption text-t2 in-data-projector:text-body">
        {conflict && <p className="font-semibold text-t1">{conflictText(conflict)}</p>}
        <p>
          {t`Each box shows its entry's term. The bar marks the commit index, ${commit}. Dashed entries are not committed on that manager; ticked ones are applied.`}
        </p>
      </div>
    </ScrollRegion>
  );
}

/** An entry's description. It is slanted, so that it can be longer than its column is wide. */
function Note({ text }: { text: string }): JSX.Element {
  return (
    <span className="relative block h-[4.9em]">
      <span
        data-slanted=""
        title={text}
        className="absolute -bottom-1 left-1/2 max-w-[8.2em] origin-bottom-left -rotate-34 truncate leading-tight"
      >
        {text}
      </span>
    </span>
  );
}

function conflictText(versions: readonly LogEntry[]): string {
  const { index } = versions[0]!;
  const list = versions
    .map(({ term, note }) => {
      const text = entryText(note);
      return t`“${text}” from term ${term}`;
    })
    .join(', ');
  return t`The logs differ at ${index}: ${list}.`;
}

function behindText(log: RaftLogView | null): string {
  if (!log || log.lastIndex === 0) return t`It has no log.`;
  const { lastIndex } = log;
  const term = log.entries.at(-1)?.term;
  return term === undefined
    ? t`Its log ends at index ${lastIndex}.`
    : t`Its log ends at index ${lastIndex}, term ${term}.`;
}

function stateText(state: Exclude<EntryState, 'missing'>): string {
  if (state === 'compacted') return t`In snapshot`;
  if (state === 'uncommitted') return t`Not committed`;
  return state === 'committed' ? t`Committed` : t`Applied`;
}

function Entry({ log, index }: { log: RaftLogView | null; index: number }): JSX.Element {
  const theme = useCluster((state) => state.theme);
  const state = entryState(log, index);
  const cell = 'relative flex h-5.5 items-center justify-center rounded-sm border font-semibold in-data-projector:h-8';
  if (state === 'missing') return <div className="h-5.5" />;
  const entry = log?.entries.find((one) => one.index === index);
  if (!entry || state === 'compacted')
    return (
      <div title={stateText(state)} className={`${cell} border-line text-t2`}>
        <span aria-hidden="true">…</span>
        <span className="sr-only">{stateText(state)}</span>
      </div>
    );
  const { term } = entry;
  const { fill, edge, ink } = termIdentity(term, theme);
  return (
    <div
      title={`${entryText(entry.note)} (${stateText(state)})`}
      className={`${cell} ${state === 'uncommitted' ? 'border-2 border-dashed' : ''}`}
      style={state === 'uncommitted' ? { borderColor: edge } : { borderColor: edge, background: fill, color: ink }}
    >
      <span aria-hidden="true">{term}</span>
      {state === 'applied' && <Check size={9} strokeWidth={3} aria-hidden="true" className="absolute top-0 right-0" />}
      <span className="sr-only">{`${t`Term ${term}`}, ${stateText(state)}`}</span>
    </div>
  );
}

function Progress({ manager, leader, now }: { manager: Manager; leader: RaftView | null; now: Micros }): JSX.Element {
  const peer = leader?.peers.findLast(({ machine }) => machine === manager.name);
  if (!peer || !manager.isMember || manager.raft === leader) return <b>{roleLabel(manager)}</b>;
  const next = peer.nextIndex;
  const { restored, firstIndex } = manager.raft ?? {};
  const index = restored?.index;
  return (
    <>
      <span className="block">
        <b className="text-small text-t1 in-data-projector:text-large">{peer.matchIndex}</b> {t`(next: ${next})`}
      </span>
      {now - peer.lastHeard > SILENCE ? (
        <span className="text-danger">{t`No reply`}</span>
      ) : (
        index !== undefined && firstIndex === index + 1 && t`Snapshot up to ${index}`
      )}
    </>
  );
}
