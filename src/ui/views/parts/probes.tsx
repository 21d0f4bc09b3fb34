/** Shows a container's latest health check results on its tile, if one has failed or a lesson turns them on. */
import { t } from '@lingui/core/macro';
import { Check, X } from 'lucide-react';
import type { JSX } from 'react';
import type { ProbeResult } from '../../../protocol/snapshot.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useIsProjected } from '../../state/layers.ts';

export function probesText(probes: readonly ProbeResult[]): string {
  const resultTexts = { passed: t`succeeded`, failed: t`failed`, ignored: t`failed in the start period` };
  const results = probes.map((result) => resultTexts[result]).join(', ');
  return results ? t`Latest health checks: ${results}` : t`No health check has finished yet`;
}

/** Without room, the marks shrink to a bar along the tile's right edge. */
export function Probes({ probes, hasRoom }: { probes: readonly ProbeResult[]; hasRoom: boolean }): JSX.Element | null {
  const isRequested = useDrawings(({ probe }) => probe !== undefined);
  // A class would take any cross for a problem, even one in the start period or before a check that has passed.
  const isProjected = useIsProjected();
  const telling = isProjected ? probes.filter((result) => result !== 'ignored').slice(-1) : probes;
  if (!isRequested && telling.every((result) => result === 'passed')) return null;
  return (
    <span
      role="img"
      aria-label={probesText(probes)}
      data-drawing="probe"
      className={hasRoom ? 'task-probes' : 'task-probe-bar'}
    >
      {[...Array(Math.max(1, probes.length)).keys()].map((at) => {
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
