/** What an incident adds to the lesson's column. */
import { plural, t } from '@lingui/core/macro';
import type { ComponentType, JSX } from 'react';
import type { TraceEvent } from '../../../protocol/events.ts';
import { useIncident } from './incident-state.ts';

export interface EvidenceProps {
  /** Shows the chain of causes behind an event. The shell supplies the inspector's. */
  Evidence: ComponentType<{ event: TraceEvent }>;
}

export function IncidentEvidence({ Evidence }: EvidenceProps): JSX.Element | null {
  const evidence = useIncident((state) => state.evidence);
  if (!evidence) return null;
  return (
    <div className="text-body">
      <Evidence event={evidence} />
    </div>
  );
}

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
