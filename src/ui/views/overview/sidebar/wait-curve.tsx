/** Plots the clients' waiting time. The curve is red while answers are slow. */
import { t } from '@lingui/core/macro';
import { type JSX, useMemo } from 'react';
import type { Micros } from '../../../../protocol/events.ts';
import { LONG_WAIT } from '../../../../protocol/request-history.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useRequestHistory } from '../../../state/request-history.ts';
import { recentWaits } from './recent-waits.ts';

const SECOND: Micros = 1_000_000;
/** The curve's height stands for at least this, so that quick answers stay low. */
const MIN_SCALE: Micros = 2 * SECOND;

export function WaitCurve({ className }: { className: string }): JSX.Element | null {
  // The curve moves once a second, so that a request costs no render.
  const now = useCluster(({ snapshot }) => Math.floor((snapshot?.now ?? 0) / SECOND) * SECOND);
  const lastEndedIndex = useRequestHistory(({ groups }) =>
    groups.at(-1)?.longest ? groups.findLastIndex(({ first }) => first.endedAt <= now) : -1,
  );
  const waits = useMemo(
    () => (lastEndedIndex < 0 ? [] : recentWaits(useRequestHistory.getState(), now)),
    [now, lastEndedIndex],
  );
  if (waits.length === 0) return null;
  const longest = Math.max(...waits);
  const scale = Math.max(MIN_SCALE, longest);
  const line = waits.map((wait, index) => `${index},${(1 - wait / scale).toFixed(3)}`).join(' ');
  const end = waits.length - 1;
  const seconds = Math.round(longest / (SECOND / 10)) / 10;
  const label = t`Waiting time in the last minute: up to ${seconds} s`;
  return (
    <svg
      role="img"
      aria-label={label}
      data-hint={label}
      viewBox={`0 0 ${end} 1`}
      preserveAspectRatio="none"
      className={`w-full flex-none overflow-visible ${waits[end]! >= LONG_WAIT ? 'text-danger' : 'text-t3'} ${className}`}
    >
      <polygon points={`0,1 ${line} ${end},1`} fill="currentColor" opacity={0.14} />
      <polyline
        points={line}
        fill="none"
        stroke="currentColor"
        strokeWidth={1.5}
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  );
}
