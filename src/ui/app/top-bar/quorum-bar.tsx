/** Seats of the managers, filled when reachable, with the notch where the majority is reached; beside it what that means, in words. */
import { t } from '@lingui/core/macro';
import type { QuorumView } from '../../../protocol/snapshot.ts';
import { quorumVerdict } from '../../narration/headline.ts';
import { timeText } from '../../narration/time-text.ts';
import { useWorld } from '../../state/world.ts';

const seatWidth = 21;

export function QuorumBar({ short = false }: { short?: boolean }) {
  const quorum = useWorld((state) => state.snapshot?.quorum ?? null);
  const known = useWorld((state) => state.snapshot !== null);
  const stale = useWorld((state) => state.snapshot?.stale ?? null);
  if (!known) return null;
  if (stale)
    return (
      <span title={stale.reason} className="text-body font-semibold whitespace-nowrap">
        {short ? t`not heard of` : t`not heard of since ${timeText(stale.since)}`}
      </span>
    );
  const verdict = quorumVerdict(quorum);
  return (
    <button
      type="button"
      title={t`Why? Who leads, and whether anything can change`}
      onClick={() => useWorld.getState().select('swarm:quorum')}
      className="flex h-8 items-center gap-[9px] rounded-control px-1 text-body font-semibold whitespace-nowrap hover:bg-raise max-[720px]:h-11"
    >
      {quorum && quorum.members.length <= 9 && <Seats quorum={quorum} />}
      <span>{short ? verdict.short : verdict.beside}</span>
    </button>
  );
}

function Seats({ quorum }: { quorum: QuorumView }) {
  // Seats fill from the left, so that the notch can be read: filled beyond it means that the swarm can change.
  const seats = quorum.members.toSorted((a, b) => Number(b.reachable) - Number(a.reachable));
  const notch = quorum.needed * seatWidth - seatWidth / 2 + 9;
  return (
    <svg width={seats.length * seatWidth} height="26" aria-hidden="true" className="flex-none">
      {seats.map((member, index) => (
        <path
          key={member.machine}
          transform={`translate(${index * seatWidth + (index >= quorum.needed ? 2 : 0)} 0)`}
          d="M16 13L12.5 19.1H5.5L2 13L5.5 6.9H12.5Z"
          fill={member.reachable ? 'var(--t1)' : 'none'}
          stroke="var(--t1)"
          strokeWidth="1.5"
          strokeDasharray={member.reachable ? undefined : '2 2'}
        />
      ))}
      <path d={`M${notch} 2V24`} stroke="var(--t1)" strokeWidth="1.5" />
    </svg>
  );
}
