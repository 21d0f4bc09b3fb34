/** The names of the messages that nodes exchange, as the Raft paper and SwarmKit call them. */
import { t } from '@lingui/core/macro';

const names: Readonly<Record<string, string>> = {
  'raft.vote-request': 'RequestVote',
  'raft.pre-vote-request': 'PreVote',
  'raft.vote-reply': t`RequestVote reply`,
  'raft.pre-vote-reply': t`PreVote reply`,
  'raft.heartbeat': t`Raft heartbeat`,
  'raft.heartbeat-reply': t`Raft heartbeat reply`,
  'raft.append': 'AppendEntries',
  'raft.append-reply': t`AppendEntries reply`,
  'raft.snapshot': 'InstallSnapshot',
  'raft.snapshot-reply': t`InstallSnapshot reply`,
  'raft.timeout-now': 'TimeoutNow',
  'raft.forward': t`forwarded write`,
  'raft.forward-reply': t`forwarded write reply`,
  'dispatcher.session': t`session request`,
  'dispatcher.session-reply': t`session reply`,
  'dispatcher.heartbeat': t`agent heartbeat`,
  'dispatcher.heartbeat-reply': t`agent heartbeat reply`,
  'dispatcher.assignments': t`task assignments`,
  'dispatcher.status': t`task status update`,
  'dispatcher.status-reply': t`task status reply`,
  'control.request': t`request to the leader`,
  'control.reply': t`reply from the leader`,
  'ca.request': t`certificate request`,
  'ca.reply': t`certificate`,
  'packet.vxlan': t`VXLAN packet`,
};

/** Returns the display name of a kind of message, or else the kind itself, such as `gossip.ping`. */
export const messageName = (kind: string): string => names[kind] ?? kind;
