/** The status line above the ring of managers, such as "2 of 3 in contact, quorum is 2", with a circle per member. */

import { t } from '@lingui/core/macro';
import { Check, X } from 'lucide-react';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { usePendingTerms } from '../../state/pending-terms.ts';
import type { Manager } from './managers.ts';
import { raftStatus, refusedDemotion, type Tally, without } from './status-text.ts';

export function RaftStatus({ managers, now }: { managers: readonly Manager[]; now: Micros }): JSX.Element | null {
  const snapshot = useCluster((state) => state.snapshot);
  // The wording depends on the terms that a lesson has introduced.
  usePendingTerms();
  if (!snapshot) return null;
  const refusal = refusedDemotion(snapshot);
  const { text, tally, isHealthy } = raftStatus(managers, snapshot, now);
  const color = isHealthy && !refusal ? 'text-accent' : 'text-danger';
  return (
    <div data-raft-status="" className={`flex min-h-6 items-center gap-2 text-small/3.5 font-semibold ${color}`}>
      <QuorumCircles tally={tally} />
      {refusal ?? text}
    </div>
  );
}

/** One circle per member, with a bar after the last one that a majority needs. */
function QuorumCircles({ tally: { yes, no, members } }: { tally: Tally }): JSX.Element {
  const quorum = majorityOf(members.length);
  const undecided = without(members, [...yes, ...no]);
  const circleAt = (index: number): JSX.Element => {
    if (index < yes.length)
      return <Check size={16} strokeWidth={3} className="rounded-full bg-accent p-0.5 text-on-inverse" />;
    if (index >= yes.length + undecided.length)
      return <X size={16} strokeWidth={3} className="rounded-full border border-danger p-0.5 text-danger" />;
    return <span className="block size-4 rounded-full border border-line2" />;
  };
  return (
    <span aria-hidden="true" className="flex max-w-1/2 flex-none flex-wrap items-center gap-0.5">
      {[...yes, ...undecided, ...no].map((name, index) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: a host can be a member twice.
          key={index}
          data-hint={
            index < yes.length
              ? t`${name} counts towards the quorum of ${quorum}`
              : t`${name} does not count towards the quorum of ${quorum}`
          }
          className={`py-0.5 ${index === quorum - 1 ? 'mr-0.5 border-r-2 border-t1 pr-1' : ''}`}
        >
          {circleAt(index)}
        </span>
      ))}
    </span>
  );
}
