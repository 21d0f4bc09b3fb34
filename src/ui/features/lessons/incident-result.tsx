/** The time and points of a fixed incident. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useIncident } from './incident-state.ts';

export function IncidentResult(): JSX.Element | null {
  const result = useIncident((state) => state.result);
  if (!result) return null;
  const seconds = Math.round(result.seconds);
  const { points } = result;
  return (
    <p>
      {points > 0 && <b>{plural(points, { one: '# point.', other: '# points.' })} </b>}
      {result.shown
        ? t`Fixed after ${seconds} s of simulated time, with the solution shown.`
        : t`Fixed after ${seconds} s of simulated time.`}
    </p>
  );
}
