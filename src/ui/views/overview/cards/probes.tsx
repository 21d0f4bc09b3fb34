/** The results of a container's latest health checks, on its tile. */
import { t } from '@lingui/core/macro';
import { Activity, Check, X } from 'lucide-react';
import type { JSX } from 'react';
import { type ProbeResult, SHOWN_PROBES } from '../../../../protocol/snapshot.ts';

export function probesText(probes: readonly ProbeResult[]): string {
  const words = { passed: t`succeeded`, failed: t`failed`, ignored: t`failed in the start period` };
  const results = probes.map((result) => words[result]).join(', ');
  return results ? t`Latest health checks: ${results}` : t`No health check has finished yet`;
}

/** Without room, the marks shrink to a bar along the tile's right edge. */
export function Probes({ probes, hasRoom }: { probes: readonly ProbeResult[]; hasRoom: boolean }): JSX.Element {
  return (
    <span
      role="img"
      aria-label={probesText(probes)}
      data-drawing="probe"
      className={hasRoom ? 'overview-probes' : 'overview-probe-bar'}
    >
      {hasRoom && <Activity strokeWidth={3} />}
      {[...Array(SHOWN_PROBES).keys()].map((at) => {
        const Mark = probes[at] === 'passed' ? Check : X;
        return (
          <i key={at} data-result={probes[at]}>
            {hasRoom && probes[at] && <Mark strokeWidth={4} />}
          </i>
        );
      })}
    </span>
  );
}
