/** Names of Raft roles and messages, as in the Raft paper. */
import { plural, t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftMessageType } from '../../../protocol/raft-messages.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import type { Manager, ManagerStatus } from './managers.ts';

export const roleLabel = ({ status, raft }: Manager): string =>
  status === 'candidate' && raft?.preCandidate ? t`Pre-candidate` : statusLabel(status);

function statusLabel(status: ManagerStatus): string {
  switch (status) {
    case 'leader':
      return t`Leader`;
    case 'candidate':
      return t`Candidate`;
    case 'follower':
      return t`Follower`;
    case 'off':
      return t`Powered off`;
    case 'stopped':
      return t`Stopped`;
    case 'left':
      return t({ message: 'Left', context: 'manager that left the swarm' });
    case 'locked':
      return t`Locked`;
    case 'paused':
      return t`Frozen`;
    case 'starting':
      return t`Starting`;
  }
}

/** Words a time in the unit that suits this election timeout. */
export function timerText(time: Micros, timeout: Micros, digits = 1): string {
  const seconds = (time / 1e6).toFixed(digits);
  const milliseconds = Math.round(time / 1000);
  return timeout < 1e6 ? t`${milliseconds} ms` : t`${seconds} s`;
}

/** Requests are filled, and replies are outlined. */
export function messageColors({ kind, ok }: MessageView): string {
  if (ok === false) return 'border-danger bg-stage text-danger';
  return kind.endsWith('-reply') ? 'border-accent bg-stage text-accent' : 'border-accent bg-accent text-on-inverse';
}

/** `entries` is the number of log entries in an AppendEntries, where it is known. */
export function messageLabel(type: RaftMessageType, ok: boolean | undefined, entries = 0): string {
  switch (type) {
    case 'vote-request':
      return 'RequestVote';
    case 'pre-vote-request':
      return 'PreVote';
    case 'vote-reply':
      return ok ? t`Vote granted` : t`Vote denied`;
    case 'pre-vote-reply':
      return ok ? t`Pre-vote granted` : t`Pre-vote denied`;
    case 'append':
      return entries > 0
        ? plural(entries, { one: 'AppendEntries (# entry)', other: 'AppendEntries (# entries)' })
        : 'AppendEntries';
    case 'append-reply':
      return ok ? t`Appended` : t`Log mismatch`;
    case 'heartbeat':
      return t`Heartbeat`;
    case 'heartbeat-reply':
      return t`Heartbeat reply`;
    case 'snapshot':
      return 'InstallSnapshot';
    case 'timeout-now':
      return 'TimeoutNow';
  }
}
