/** Shows a packet's addresses before and after one step of a replayed request. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { RequestStep } from '../../../../protocol/request-story.ts';
import { hopRuleText } from '../../../narration/hop-rule.ts';
import { PacketHeaders } from './packet-headers.tsx';

export function StepAddresses({ step: { addresses, tunnel, hops } }: { step: RequestStep }): JSX.Element {
  if (!addresses)
    return <p className="max-w-72">{hops[0] ? hopRuleText(hops[0].ruleCode) : t`No packet travels in this step.`}</p>;
  const onWire = hops.find(({ room, encapsulation }) => room === 'wire' && encapsulation);
  return (
    <div className="grid gap-1 text-small">
      <h3 className="font-semibold">{t`Before this step`}</h3>
      <PacketHeaders header={addresses.before} />
      {tunnel && onWire && (
        <>
          <h3 className="font-semibold">{t`Between the nodes`}</h3>
          <PacketHeaders header={onWire.after} outer={tunnel} />
        </>
      )}
      <h3 className="font-semibold">{t`After this step`}</h3>
      <PacketHeaders header={addresses.after} before={addresses.before} />
    </div>
  );
}
