/** Evaluates the `raft` check, on the role, term and vote that each running manager believes itself to have. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import type { RaftView, Snapshot } from '../../protocol/snapshot.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { matchesCount, type RoleCheck } from '../format/check.ts';

export function roleVerdict(check: RoleCheck, { machines, raftHold }: Snapshot): Verdict {
  const name = check.raft;
  const isGroup = name === 'any' || name === 'all';
  const managers = machines.filter((one) => (isGroup ? one.raft || one.storedLog : one.name === name));
  const matching = managers.filter(({ raft }) => raft && matches(check, raft, raftHold?.movedAt ?? 0));
  const wanted = check.count ?? { min: name === 'all' ? Math.max(1, managers.length) : 1 };
  const holds = matchesCount(wanted, matching.length);
  if (managers.length === 0)
    return { holds, saw: isGroup ? t`No manager is running.` : t`There is no host named ${name}.` };
  if (check.decided !== undefined) return { holds, saw: '' };
  // The feedback describes the first manager that fails the check, else those that match, else all.
  const firstMismatch = name === 'any' ? undefined : managers.find((one) => !matching.includes(one));
  const matchingOrAll = matching.length > 0 ? matching : managers;
  const shown = firstMismatch ? [firstMismatch] : matchingOrAll;
  return { holds, saw: shown.map((one) => stateText(check, one.name, one.raft)).join(' ') };
}

/** `decided` asks how the manager has answered a message that arrived at or after `since`. */
function matches({ role, term, votedFor, decided }: RoleCheck, raft: RaftView, since: Micros): boolean {
  return (
    (role === undefined || role === raft.role) &&
    matchesCount(term, raft.term) &&
    (votedFor === undefined || votedFor === (raft.votedFor ?? 'nobody')) &&
    (decided === undefined ||
      (raft.arrivals ?? []).some(({ at, decision }) => at >= since && decision.code === decided))
  );
}

function stateText(check: RoleCheck, name: string, raft: RaftView | null | undefined): string {
  if (!raft) return t`The manager on ${name} is not running.`;
  const { role, term, votedFor } = raft;
  if (check.votedFor === undefined || (check.role ?? role) !== role) return roleText(name, role, term);
  return votedFor ? t`${name} has voted for ${votedFor} in term ${term}.` : t`${name} has not voted in term ${term}.`;
}

function roleText(name: string, role: RaftView['role'], term: number): string {
  if (role === 'leader') return t`${name} leads term ${term}.`;
  return role === 'candidate' ? t`${name} is a candidate in term ${term}.` : t`${name} is a follower in term ${term}.`;
}
