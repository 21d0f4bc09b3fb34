/** The words and colours of Raft's timers and messages. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';

/** Formats a time in the unit that suits this election timeout. */
export function timerText(time: Micros, timeout: Micros, digits = 1): string {
  const seconds = (time / 1e6).toFixed(digits);
  const milliseconds = Math.round(time / 1000);
  return timeout < 1e6 ? t`${milliseconds} ms` : t`${seconds} s`;
}

/** Styles an election's message that has no room for a label as a square with a sign, since a dot is a heartbeat. */
export const BALLOT_CLASSES = 'grid place-content-center rounded-xs border-2 text-small/none font-bold';
export const BALLOT_SIGNS = { request: '?', granted: '✓', denied: '−' } as const;

/** Requests are filled, and replies are outlined. */
export function messageColors({ kind, ok }: MessageView): string {
  if (ok === false) return 'border-danger bg-card text-danger';
  return kind.endsWith('-reply') ? 'border-accent bg-card text-accent' : 'border-accent bg-accent text-on-inverse';
}
