/** The replicated log: the newest entries of every manager, and the leader's record of each follower (Raft paper, 5.3). */
import { t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftView } from '../../../protocol/snapshot.ts';
import { termIdentity } from '../../look/identity.ts';
import { spanText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { statusLabel } from './labels.ts';
import { type EntryState, entryState, entryText } from './log-entries.ts';
import { isRunning, type Manager, newestWithRole, SILENCE } from './managers.ts';

interface Props {
  managers: readonly Manager[];
  /** The last known Raft state of each manager. One that is off still has that log on its disk. */
  logs: ReadonlyMap<string, RaftView>;
  now: Micros;
  width: number;
}

const NAME_WIDTH = 76;
const PROGRESS_WIDTH = 112;
const CELL_WIDTH = 84;
const MAX_COLUMNS = 8;

export function LogTable({ managers, logs, now, width }: Props): JSX.Element {
  const known = managers.flatMap(({ name }) => logs.get(name) ?? []);
  const last = Math.max(1, ...known.map(({ lastIndex }) => lastIndex));
  const commit = Math.max(0, ...known.map(({ commitIndex }) => commitIndex));
  const fitting = Math.floor((width - 24 - NAME_WIDTH - PROGRESS_WIDTH) / CELL_WIDTH);
  const count = Math.min(last, MAX_COLUMNS, Math.max(2, fitting));
  const indexes = Array.from({ length: count }, (_, column) => last - count + 1 + column);
  const leader = newestWithRole(managers, 'leader');
  // After a partition, logs can differ at one index. The header describes the entry of the highest term.
  const noteAt = (index: number): string =>
    known.flatMap(({ entries }) => entries.filter((entry) => entry.index === index)).sort((a, b) => b.term - a.term)[0]
      ?.note ?? '';
  const commitLine = (index: number): string => (index === commit ? 'border-r-2 border-t1' : '');
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table.
    <section aria-label={t`Replicated log`} tabIndex={0} className="relative min-h-0 flex-1 overflow-auto px-3">
      <table className="w-full table-fixed border-separate border-spacing-0 text-small in-data-projector:text-large">
        <thead>
          <tr className="h-13 align-top text-caption text-t2 in-data-projector:text-body">
            <th scope="col" className="text-left font-normal" style={{ width: NAME_WIDTH }}>{t`Index`}</th>
            {indexes.map((index) => (
              <th key={index} scope="col" className={`px-1 font-normal wrap-anywhere ${commitLine(index)}`}>
                <b className="block text-t1 in-data-projector:text-large">{index}</b>
                {entryText(noteAt(index))}
              </th>
            ))}
            <th scope="col" className="pl-2 text-left font-normal" style={{ width: PROGRESS_WIDTH }}>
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
              {(logs.get(manager.name)?.lastIndex ?? 0) < last - count + 1 ? (
                <td colSpan={count} className={`px-1 text-t2 ${commitLine(last)}`}>
                  {behindText(logs.get(manager.name))}
                </td>
              ) : (
                indexes.map((index) => (
                  <td key={index} data-log-index={index} className={`p-0.5 ${commitLine(index)}`}>
                    <Entry raft={logs.get(manager.name)} index={index} />
                  </td>
                ))
              )}
              <td className="pl-2 text-caption/3.5 text-t2">
                <Progress manager={manager} leader={leader?.raft ?? null} now={now} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="py-1.5 text-caption text-t2">
        {t`Commit index: ${commit}. A majority has stored every entry left of the bar. Dashed entries are not committed on that manager yet; ticked ones are applied.`}
      </p>
    </section>
  );
}

function behindText(raft: RaftView | undefined): string {
  if (!raft) return t`Its log cannot be read while it is down.`;
  const { lastIndex } = raft;
  return t`Its log ends at index ${lastIndex}.`;
}

function stateText(state: Exclude<EntryState, 'missing'>): string {
  if (state === 'compacted') return t`In snapshot`;
  if (state === 'uncommitted') return t`Not committed`;
  return state === 'committed' ? t`Committed` : t`Applied`;
}

function Entry({ raft, index }: { raft: RaftView | undefined; index: number }): JSX.Element {
  const theme = useCluster((state) => state.theme);
  const state = entryState(raft, index);
  const cell =
    'flex h-6 items-center justify-center gap-1 rounded-control border text-caption in-data-projector:h-8 in-data-projector:text-large';
  if (state === 'missing') return <div className="h-6" />;
  const entry = raft?.entries.find((one) => one.index === index);
  if (!entry || state === 'compacted') return <div className={`${cell} border-line text-t2`}>{stateText(state)}</div>;
  const { term } = entry;
  const { fill, edge, ink } = termIdentity(term, theme);
  return (
    <div
      title={`${entryText(entry.note)} (${stateText(state)})`}
      className={`${cell} ${state === 'uncommitted' ? 'border-2 border-dashed' : ''}`}
      style={state === 'uncommitted' ? { borderColor: edge } : { borderColor: edge, background: fill, color: ink }}
    >
      {t`Term ${term}`}
      {state === 'applied' && <Check size={12} aria-hidden="true" />}
      <span className="sr-only">{stateText(state)}</span>
    </div>
  );
}

function Progress({ manager, leader, now }: { manager: Manager; leader: RaftView | null; now: Micros }): JSX.Element {
  const peer = leader?.peers.find(({ machine }) => machine === manager.name);
  if (!peer || manager.raft === leader) return <b>{statusLabel(manager.status)}</b>;
  const next = peer.nextIndex;
  const silence = spanText(now - peer.lastHeard);
  const { restored, firstIndex } = manager.raft ?? {};
  const index = restored?.index;
  return (
    <>
      <span className="block">
        <b className="text-small text-t1 in-data-projector:text-large">{peer.matchIndex}</b> {t`(next: ${next})`}
      </span>
      {now - peer.lastHeard > SILENCE ? (
        <span className="text-danger">{t`No reply for ${silence}`}</span>
      ) : (
        index !== undefined && firstIndex === index + 1 && t`Snapshot up to ${index}`
      )}
    </>
  );
}
