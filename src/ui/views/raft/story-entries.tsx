/** Ties the Raft view to the story: the workers that it is about, which the ring lacks, and what it has written to the log. */
import { t } from '@lingui/core/macro';
import { Fragment, type JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Micros } from '../../../protocol/events.ts';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { NodeChip, nodesOutOfService } from '../canvas/node-chip.tsx';
import { drawnStory } from '../canvas/story-tasks.ts';
import { entryName } from './log-entries.ts';
import { type Manager, newestWithRole } from './managers.ts';

const MOST = { workers: 2, entries: 4, entriesOfOne: 8 } as const;

export function StoryEntries({ managers }: { managers: readonly Manager[] }): JSX.Element | null {
  const startedAt = useCluster(({ snapshot }) => (snapshot && drawnStory(snapshot)?.startedAt) ?? null);
  const out = useCluster(
    useShallow(({ snapshot }) => (snapshot && startedAt !== null ? nodesOutOfService(snapshot) : [])),
  );
  if (startedAt === null) return null;
  const workers = out.filter((node) => !managers.some(({ name }) => name === node)).slice(0, MOST.workers);
  const raft = newestWithRole(managers, 'leader')?.raft;
  const before = committedBefore(startedAt);
  // The chart of a single manager leaves more room.
  const most = managers.length === 1 ? MOST.entriesOfOne : MOST.entries;
  const written = raft?.entries.filter(({ index }) => index > before) ?? [];
  // The first entry is the change from which the others follow.
  const entries = written.filter((_, at) => at === 0 || at > written.length - most);
  if (workers.length + entries.length === 0) return null;
  return (
    <div className="grid flex-none gap-1 border-t border-line px-3 py-1.5 text-small">
      {workers.length > 0 && (
        <p className="flex flex-wrap items-center gap-x-2 gap-y-1">
          {workers.map((name) => (
            <NodeChip key={name} name={name} />
          ))}
          <span className="text-t2">{t`Workers have no vote in Raft.`}</span>
        </p>
      )}
      {raft && entries.length > 0 && (
        <p data-testid="story-entries" className="flex flex-wrap items-center gap-1">
          <b className="mr-1">{t`New in the log:`}</b>
          {entries.map((entry, at) => (
            <Fragment key={entry.index}>
              {at === 1 && written.length > most && <span>…</span>}
              <span
                className={`rounded-control border border-accent px-1.5 ${entry.index <= raft.commitIndex ? 'bg-accent-soft' : 'border-dashed'}`}
              >
                <span className="text-t2">#{entry.index}:</span> <b>{entryName(entry)}</b>
                {entry.index > raft.commitIndex && ` · ${t`Not committed`}`}
              </span>
            </Fragment>
          ))}
        </p>
      )}
    </div>
  );
}

/** Returns the last index that was committed before the story. A story may begin in the instant of its first commit. */
function committedBefore(startedAt: Micros): number {
  const events = eventsShown(useCluster.getState());
  const last = events.findLast(({ kind, at }) => kind === 'store.commit' && at < startedAt);
  return last?.kind === 'store.commit' ? last.data.index : 0;
}
