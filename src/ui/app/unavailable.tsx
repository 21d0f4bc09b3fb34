/** Replaces a view or panel that would reveal the cause in an incident exercise, or that a real swarm cannot fill. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';

const texts = {
  withheld: {
    reason: t`Hidden until you name the cause`,
    alternative: t`On a real swarm, you would have only the terminal.`,
  },
  raft: {
    reason: t`A real swarm does not expose its Raft messages.`,
    alternative: t`The Engine API reports no terms, votes or log entries. The Overview shows the leader and which managers are reachable.`,
  },
  network: {
    reason: t`A real swarm does not expose its traffic.`,
    alternative: t`The Engine API reports networks and published ports, but no packets. A simulated swarm shows every hop.`,
  },
} as const;

export function Unavailable({ why }: { why: keyof typeof texts }): JSX.Element {
  const { reason, alternative } = texts[why];
  return (
    <div translate="yes" className="grid h-full place-content-center gap-2 px-6 text-center">
      <p className="text-large font-semibold text-balance">{reason}</p>
      <p className="max-w-[52ch] text-t2">{alternative}</p>
    </div>
  );
}
