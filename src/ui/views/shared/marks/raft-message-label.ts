import { plural, t } from '@lingui/core/macro';
import type { RaftMessageType } from '../../../../protocol/raft-messages.ts';

/** Names a message as the Raft paper does. `entries` is the number of log entries in an AppendEntries, where it is known. */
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
