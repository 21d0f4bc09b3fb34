/**
 * Renders the menu of experiments that are possible while Raft messages are held: sending one entry per message, and
 * turning off the rule that a leader counts copies only for its own term's entries (Raft paper, 5.4.2). A notice says
 * when that rule is off, and which entry was committed or lost as a result.
 */
import { t } from '@lingui/core/macro';
import { FlaskConical } from 'lucide-react';
import type { JSX } from 'react';
import { faultLabel } from '../../../course/format/fault-text.ts';
import type { RaftSwitch } from '../../../protocol/faults.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { makeRaftMove } from '../../actions/raft-moves.ts';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';

export function ExperimentMenu(): JSX.Element {
  const hold = useCluster(({ snapshot }) => snapshot?.raftHold);
  const moves: RaftSwitch[] = [
    { kind: 'raft-batching', state: hold?.isBatchingOff ? 'on' : 'off' },
    { kind: 'raft-commit-rule', state: hold?.isCommitRuleOff ? 'on' : 'off' },
  ];
  const items = moves.map((move) => ({ id: move.kind, label: faultLabel(move), onAction: () => makeRaftMove(move) }));
  return (
    <Menu
      variant="quiet"
      size="small"
      icon={FlaskConical}
      aria-label={t`Experiment`}
      sections={[{ title: t`Experiment, while messages are held`, items }]}
    />
  );
}

export function ExperimentNotice(): JSX.Element | null {
  const isOff = useCluster(({ snapshot }) => snapshot?.raftHold?.isCommitRuleOff);
  const commits = useCluster(({ snapshot }) => snapshot?.unsafeCommits);
  if (!isOff && !commits) return null;
  return (
    <p
      role="status"
      data-raft-experiment=""
      className={`flex flex-none items-center gap-2 px-3 py-0.5 text-small ${isOff ? 'bg-danger-soft' : 'bg-raise'}`}
    >
      <FlaskConical size={14} aria-hidden="true" className="flex-none text-danger" />
      <span>
        <b>{isOff ? t`Experiment: the commit rule is off.` : t`The commit rule is on again.`}</b> {outcomeText(commits)}
      </span>
    </p>
  );
}

function outcomeText(commits: Snapshot['unsafeCommits']): string {
  const commit = commits?.findLast(({ replacedBy }) => replacedBy) ?? commits?.at(-1);
  if (!commit) return t`Leaders count copies of entries from earlier terms too. A real swarm never does.`;
  const { index, term, leader, replacedBy } = commit;
  return replacedBy
    ? t`Without it, entry ${index} was lost: ${leader} committed it, and ${replacedBy} replaced it.`
    : t`Without it, ${leader} committed entry ${index} of term ${term}.`;
}
