/** How much of a node's CPUs and memory its tasks reserve. */
import { t } from '@lingui/core/macro';
import type { CSSProperties, JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import type { MeterPlan } from '../layout/card-layout.ts';
import type { Meter } from '../model/node-status.ts';

export function ReservedMeters({ meters, plan }: { meters: readonly Meter[]; plan: MeterPlan }): JSX.Element {
  const facts = meters.map(({ fact }) => `${fact}.`).join(' ');
  return (
    <Tooltip content={`${facts} ${t`The scheduler counts reservations, not what the tasks really use.`}`}>
      <div
        role="img"
        aria-label={facts}
        data-layer="tasks"
        data-stacked={plan.isStacked || undefined}
        className="overview-meters"
      >
        {plan.caption !== 'none' && <span className={plan.caption === 'above' ? 'w-full' : ''}>{t`Reserved`}</span>}
        {meters.map(({ label, share, isNearlyFull }) => (
          <span
            key={label}
            data-full={isNearlyFull || undefined}
            className="overview-meter"
            style={{ '--share': share } as CSSProperties}
          >
            {label}
          </span>
        ))}
      </div>
    </Tooltip>
  );
}
