/** Draws managers from a lesson's data, in the colours of the Raft view: side by side, or in rows if they have logs. */
import { t } from '@lingui/core/macro';
import { Crown } from 'lucide-react';
import type { JSX } from 'react';
import type { DrawnEntry, DrawnManager } from '../../../../course/format/blocks.ts';
import { well } from '../../../components/surfaces.ts';
import { termIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';

const COLORS = {
  leader: 'border-accent bg-accent text-on-inverse',
  candidate: 'border-accent bg-accent-soft text-accent',
  follower: 'border-node-edge bg-card',
  off: 'border-dashed border-danger bg-danger-soft text-danger',
} as const;

export function ManagersFigure({ managers }: { managers: readonly DrawnManager[] }): JSX.Element {
  const hasLogs = managers.some(({ log }) => log);
  return (
    <div
      role="img"
      aria-label={managers.map(description).join(' ')}
      className={`${well} p-1.5 text-small/3.5 wrap-normal ${hasLogs ? 'grid grid-cols-[auto_1fr] gap-x-1.5 gap-y-0.5' : 'flex flex-wrap justify-center gap-1.5'}`}
    >
      {managers.map((manager) => (
        <div key={manager.name} className="contents">
          <div
            className={`flex items-center border ${COLORS[manager.role ?? 'follower']} ${hasLogs ? 'gap-1 rounded-full px-1.5 py-0.5' : 'min-h-18 min-w-18 flex-col justify-center rounded-full px-2 py-1'}`}
          >
            {manager.role === 'leader' && <Crown size={12} fill="currentColor" />}
            <b>{manager.name}</b>
            {labelsOf(manager).map((label) => (
              <span key={label}>{label}</span>
            ))}
          </div>
          {hasLogs && (
            <div className="flex flex-wrap gap-0.5">
              {[...(manager.log ?? []).entries()].map(([index, entry]) => (
                <Entry key={index} entry={entry} />
              ))}
            </div>
          )}
        </div>
      ))}
    </div>
  );
}

/** An author's name for an entry stays as it is. Raft's own entry is named as in the log table. */
const entryText = (name: string): string => (name === 'new leader' ? t`new leader` : name);

function Entry({ entry }: { entry: DrawnEntry }): JSX.Element {
  const theme = useCluster((state) => state.theme);
  const { term, committed } = entry;
  const { fill, edge, ink } = termIdentity(term, theme);
  const colors = committed
    ? { background: fill, color: ink }
    : { background: `color-mix(in srgb, ${fill} 20%, transparent)` };
  return (
    <span
      className={`flex flex-wrap items-center justify-center gap-x-1 rounded-control border px-1.5 ${committed ? '' : 'border-dashed'}`}
      style={{ borderColor: edge, ...colors }}
    >
      {entry.entry && <b>{entryText(entry.entry)}</b>}
      {t`Term ${term}`}
    </span>
  );
}

function labelsOf({ role, term, votedFor }: DrawnManager): string[] {
  const roles = { leader: t`Leader`, candidate: t`Candidate`, follower: t`Follower`, off: t`Off` };
  return [role && roles[role], term && t`Term ${term}`, votedFor && t`Vote: ${votedFor}`].flatMap(
    (label) => label || [],
  );
}

function description(manager: DrawnManager): string {
  const entries = (manager.log ?? []).map(({ entry: note, term, committed }) => {
    const entry = note ? entryText(note) : t`an entry`;
    return committed ? t`${entry} of term ${term} (committed)` : t`${entry} of term ${term}`;
  });
  return `${[manager.name, ...labelsOf(manager), ...entries].join(', ')}.`;
}
