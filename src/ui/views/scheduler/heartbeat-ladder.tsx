/**
 * The agents' heartbeats as a ladder under the lanes, on the same time: a tick for each, a ring for each that its manager has missed; a
 * line where agent and manager are on one machine and nothing goes over a wire.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { Rung } from './heartbeats.ts';

export const RUNG = 16;
/** Title over the rungs. */
export const LADDER_HEADER = 30;

export function LadderBeats(props: {
  rungs: readonly Rung[];
  from: Micros;
  to: Micros;
  x: (at: Micros) => number;
  y: number;
}): JSX.Element {
  const { rungs, from, to, x, y } = props;
  return (
    <>
      {rungs.map(({ machine, beats, grace, isOwn }, index) => {
        const middle = y + LADDER_HEADER + RUNG * (index + 0.5);
        return (
          <g key={machine}>
            {isOwn && !grace && <path d={`M${x(from)} ${middle}H${x(to)}`} stroke="var(--t3)" strokeWidth="1" />}
            {beats.map(({ at, isLost }) =>
              isLost ? (
                <path
                  key={at}
                  d={`M${x(at) - 3} ${middle - 3}l6 6m0 -6l-6 6`}
                  stroke="var(--t2)"
                  strokeWidth="1.5"
                  fill="none"
                />
              ) : (
                <path key={at} d={`M${x(at)} ${middle - 4}v8`} stroke="var(--t2)" strokeWidth="2" />
              ),
            )}
            {grace?.missed.map((at) => (
              <circle key={at} cx={x(at)} cy={middle} r="3.5" fill="none" stroke="var(--t1)" strokeWidth="1.75" />
            ))}
          </g>
        );
      })}
    </>
  );
}

/** Names of the machines, each with what its manager makes of its silence. `width`: of the whole stage. */
export function LadderNames(props: { rungs: readonly Rung[]; now: Micros; width: number; y: number }): JSX.Element {
  const { rungs, now, width, y } = props;
  return (
    <>
      <rect x={0} y={y + 1} width={width} height={LADDER_HEADER - 4} fill="var(--stage)" />
      <text x={14} y={y + 19} fontSize="13" fill="var(--t2)">
        <tspan fontWeight="650" fill="var(--t1)">
          {t`Heartbeats`}
        </tspan>
        <tspan dx="8">{t`of the agents; a ring is a missed one`}</tspan>
      </text>
      {rungs.map((rung, index) => (
        <text
          key={rung.machine}
          x={14}
          y={y + LADDER_HEADER + RUNG * (index + 0.5) + 4}
          fontSize="12"
          fill={rung.grace || rung.isDown ? 'var(--t1)' : 'var(--t2)'}
        >
          {rung.machine}
          <tspan dx="6" fontWeight="650">
            {rungWords(rung, now)}
          </tspan>
        </text>
      ))}
    </>
  );
}

export function rungWords({ grace, isDown }: Rung, now: Micros): string {
  if (isDown) return t`Down`;
  return grace ? t`Down in ${Math.max(0, Math.ceil((grace.downAt - now) / 1e6))} s` : '';
}
