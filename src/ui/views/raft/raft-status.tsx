/** The line above the ring: who leads or is a candidate, and how far it is from a majority. */
import { plural, t } from '@lingui/core/macro';
import { Check, X } from 'lucide-react';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { LinkView } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { contactTally, isRunning, type Manager, newestWithRole, quorumOf, type Tally, voteTally } from './managers.ts';

export function RaftStatus({ managers, now }: { managers: readonly Manager[]; now: Micros }): JSX.Element {
  const links = useCluster((state) => state.snapshot?.links);
  const { title, detail, tally, isHealthy } = statusOf(managers, links ?? [], now);
  return (
    <div data-raft-status="" className="flex min-h-8 flex-wrap items-center gap-x-3 px-4">
      <b className={`text-large ${isHealthy ? 'text-accent' : 'text-danger'}`}>{title}</b>
      <span className="flex items-center gap-2 text-t2">
        <Pips tally={tally} />
        {detail}
      </span>
    </div>
  );
}

interface Status {
  title: string;
  detail: string;
  tally: Tally;
  isHealthy: boolean;
}

function statusOf(managers: readonly Manager[], links: readonly LinkView[], now: Micros): Status {
  const leader = newestWithRole(managers, 'leader');
  if (leader) {
    const { name, raft } = leader;
    const { term } = raft;
    const tally = contactTally(leader, managers, links, now);
    const { quorum } = tally;
    const [count, total] = [tally.yes.length, tally.members.length];
    const detail = t`${count} of ${total} in contact, quorum is ${quorum}`;
    return { title: t`${name} leads term ${term}`, detail, tally, isHealthy: count >= quorum };
  }
  const candidate = newestWithRole(managers, 'candidate');
  if (candidate) {
    const { name, raft } = candidate;
    const { term } = raft;
    const tally = voteTally(raft);
    const { quorum } = tally;
    const votes = tally.yes.length;
    const detail = t`${plural(votes, { one: '# vote', other: '# votes' })}, needs ${quorum}`;
    const title = raft.preCandidate ? t`${name} asks for pre-votes` : t`${name} is a candidate in term ${term}`;
    return { title, detail, tally, isHealthy: true };
  }
  const members = managers.map(({ name }) => name);
  const yes = managers.filter(isRunning).map(({ name }) => name);
  const [count, total, quorum] = [yes.length, members.length, quorumOf(members.length)];
  const tally = { yes, no: members.filter((name) => !yes.includes(name)), members, quorum };
  return { title: t`No leader`, detail: t`${count} of ${total} running, quorum is ${quorum}`, tally, isHealthy: false };
}

/** One circle per member, with a bar after the last one that a majority needs. */
function Pips({ tally: { yes, no, members, quorum } }: { tally: Tally }): JSX.Element {
  const open = members.filter((name) => !yes.includes(name) && !no.includes(name));
  return (
    <span aria-hidden="true" className="flex flex-wrap items-center gap-0.5">
      {[...yes, ...open, ...no].map((name, index) => (
        <span
          key={name}
          title={name}
          className={`py-0.5 ${index === quorum - 1 ? 'mr-0.5 border-r-2 border-t1 pr-1' : ''}`}
        >
          {yes.includes(name) ? (
            <Check size={16} strokeWidth={3} className="rounded-full bg-accent p-0.5 text-on-inverse" />
          ) : no.includes(name) ? (
            <X size={16} strokeWidth={3} className="rounded-full border border-danger p-0.5 text-danger" />
          ) : (
            <span className="block size-4 rounded-full border border-line2" />
          )}
        </span>
      ))}
    </span>
  );
}
