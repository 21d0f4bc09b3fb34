/** The words and colours of Raft roles, timers and messages. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { conditionNote } from '../canvas/node-condition.ts';
import type { Manager, ManagerStatus } from './managers.ts';

export const roleLabel = ({ status, raft }: Manager): string =>
  status === 'candidate' && raft?.preCandidate ? t`Pre-candidate` : statusLabel(status);

export function roleHint(name: string, status: ManagerStatus): string {
  if (status === 'leader') return t`${name} is the leader: it writes every change to the log`;
  if (status === 'candidate') return t`${name} is a candidate: it asks the other managers for votes`;
  return status === 'follower'
    ? t`${name} is a follower: it copies the leader's log`
    : t`${name} takes no part in Raft`;
}

function statusLabel(status: ManagerStatus): string {
  switch (status) {
    case 'leader':
      return t`Leader`;
    case 'candidate':
      return t`Candidate`;
    case 'follower':
      return t`Follower`;
    case 'off':
      return conditionNote('off').text;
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

/** An election's message without room for a label is a square with a sign, because a dot means a heartbeat. */
export const BALLOT = 'grid place-content-center rounded-xs border-2 text-caption/none font-bold';
export const BALLOT_SIGNS = { request: '?', granted: '✓', denied: '−' } as const;

/** Requests are filled, and replies are outlined. */
export function messageColors({ kind, ok }: MessageView): string {
  if (ok === false) return 'border-danger bg-card text-danger';
  return kind.endsWith('-reply') ? 'border-accent bg-card text-accent' : 'border-accent bg-accent text-on-inverse';
}
