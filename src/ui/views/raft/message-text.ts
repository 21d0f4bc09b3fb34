/** Formats a Raft message: a short label for the ring, and the fields of the paper's Figure 2 for its popover. */
import { t } from '@lingui/core/macro';
import { raftMessageType } from '../../../protocol/raft-messages.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { messageLabel } from '../shared/marks/raft-message-label.ts';
import { entryText } from './log-entries.ts';

export function shortLabel({ kind, ok, raft = {} }: MessageView): string {
  const type = raftMessageType(kind)!;
  const { previous, entries = [], commit = 0, index = 0 } = raft;
  if (type === 'vote-request') return t`Vote for me`;
  if (type === 'append-reply') return ok ? t`Stored ${index}` : t`Refused`;
  // Only an AppendEntries names a previous entry. Without entries of its own, it announces a commit.
  if (!previous) return messageLabel(type, ok);
  const [first, last] = [previous.index + 1, entries.at(-1)?.index];
  const range = last === first ? `${first}` : `${first}–${last}`;
  return last === undefined ? t`Commit ${commit}` : t`Append ${range}`;
}

export function messageTitle({ kind, from, to }: MessageView): string {
  const type = raftMessageType(kind)!;
  const replies: Record<string, string> = {
    'vote-reply': 'RequestVote',
    'pre-vote-reply': 'PreVote',
    'append-reply': 'AppendEntries',
  };
  const request = replies[type];
  const name = request ? t`Reply to ${request}` : messageLabel(type, undefined);
  return t`${name}, ${from} to ${to}`;
}

export function messageFields({ kind, from, term, ok, raft = {} }: MessageView): [name: string, value: string][] {
  const { last, previous, entries, commit, index } = raft;
  const isSnapshot = kind === 'raft.snapshot';
  const listed = entries?.map((entry) => `${entry.index}: ${entry.label ?? entryText(entry.note)}`) ?? [];
  // The dots stand for earlier entries of the message that are not listed.
  if (previous && entries?.[0] && entries[0].index > previous.index + 1) listed.unshift('…');
  const fields = {
    term,
    candidateId: kind.endsWith('vote-request') ? from : undefined,
    leaderId: isSnapshot || commit !== undefined ? from : undefined,
    [isSnapshot ? 'lastIncludedIndex' : 'lastLogIndex']: last?.index,
    [isSnapshot ? 'lastIncludedTerm' : 'lastLogTerm']: last?.term,
    prevLogIndex: previous?.index,
    prevLogTerm: previous?.term,
    entries: entries && `[${listed.join(', ')}]`,
    leaderCommit: commit,
    [index === undefined ? 'voteGranted' : 'success']: ok,
    matchIndex: ok ? index : undefined,
  };
  return Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] as [string, string]],
  );
}
