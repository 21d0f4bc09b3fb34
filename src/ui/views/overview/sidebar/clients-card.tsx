/**
 * Renders the sidebar's card for the simulated clients outside the swarm: their status, their totals, and the answer
 * that "visitors" (clients that browse an application) last got.
 */

import { t } from '@lingui/core/macro';
import { UserPlus } from 'lucide-react';
import { type JSX, memo, useMemo } from 'react';
import { switchVisitors, useCanFault } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { card } from '../../../components/surfaces.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { useStepCount } from '../../../state/request-count.ts';
import { useRequestHistory } from '../../../state/request-history.ts';
import { ClientControls, ClientRateButton, visitorsHint } from '../../shared/controls/client-controls.tsx';
import { useElementSize } from '../../shared/element-size.ts';
import { AnswerView } from '../../shared/visitors/answer-view.tsx';
import { BriefRemark, RemarkLines } from '../../shared/visitors/remark-lines.tsx';
import { StatusLine } from '../../shared/visitors/status-line.tsx';
import { useShownApplication, useVisitorSwitch } from '../../shared/visitors/use-visitors.ts';
import { clientStatus } from './client-status.ts';
import { TotalsButton } from './client-totals.tsx';
import { RequestCounters } from './request-counters.tsx';
import type { ClientsDetails } from './sidebar-plan.ts';
import { WaitCurve } from './wait-curve.tsx';

export function ClientsCard({ details, hasCurve }: { details: ClientsDetails; hasCurve: boolean }): JSX.Element {
  const { hasVisitors, hasControls } = details;
  const application = useShownApplication();
  const canSendVisitors = useCanSendVisitors();
  return (
    <section
      data-layer="network"
      data-clients
      aria-label={t`Clients`}
      className={`relative flex flex-none flex-col px-2.5 py-1.5 ${card}`}
    >
      <div className="-mx-1.5 flex items-center">
        <h2 className="mr-auto flex">
          <TotalsButton hasIcon={!canSendVisitors || hasVisitors} />
        </h2>
        {canSendVisitors && !hasVisitors && <SendVisitorsButton hasLabel={false} />}
        <ClientRateButton />
      </div>
      {!application ? (
        <>
          <CurrentStatus />
          <RequestCounters isBrief />
        </>
      ) : hasVisitors ? (
        <>
          <div className="mt-0.5 mb-1">
            <AnswerView application={application} />
          </div>
          {/* The box is a little taller than two lines, which a zoom may round up. */}
          <RemarkLines application={application} className="-mb-0.5 h-9.5" filler={<RequestCounters isBrief />} />
        </>
      ) : (
        <BriefRemark application={application} hasShares />
      )}
      {hasCurve && <WaitCurve className="my-0.5 h-6" />}
      {canSendVisitors && hasVisitors && <SendVisitorsButton hasLabel className="mt-1" />}
      {hasControls && <ClientControls />}
    </section>
  );
}

/** From these widths on, the bar has the answer beside its words. The rate's button needs more. */
const WIDE_BAR = { withRate: 440, withoutRate: 340 } as const;

/** The card as a horizontal bar, for use below the diagram. A thin one has one line, and no space for visitors. */
export const ClientsBar = memo(function ClientsBar({ isThin = false }: { isThin?: boolean }): JSX.Element | null {
  return useCanFault() ? <Bar isThin={isThin} /> : null;
});

function Bar({ isThin }: { isThin: boolean }): JSX.Element {
  const [box, { width }] = useElementSize<HTMLElement>('border');
  const application = useShownApplication();
  const canSendVisitors = useCanSendVisitors();
  const hasRate = !useHiddenParts(({ hidden }) => hidden.includes('clients'));
  const isWide = width >= WIDE_BAR[hasRate ? 'withRate' : 'withoutRate'];
  return (
    <section
      ref={box}
      data-layer="network"
      data-clients
      aria-label={t`Clients`}
      className={`flex min-w-0 grow basis-0 items-center gap-0.5 px-0.5 ${card} ${isThin ? 'h-7 rounded-control!' : 'h-11.5'}`}
    >
      <h2 className="flex">
        <TotalsButton hasIcon={false} />
      </h2>
      <div className={`min-w-0 grow basis-0 ${isThin ? 'flex items-center gap-3 whitespace-nowrap *:w-auto!' : ''}`}>
        {application ? (
          <BriefRemark application={application} hasShares={!isWide} />
        ) : (
          <>
            <CurrentStatus />
            <RequestCounters isBrief />
          </>
        )}
      </div>
      {isWide && application && (
        <div className="w-2/5 max-w-64 flex-none">
          <AnswerView application={application} />
        </div>
      )}
      {isWide && !application && <WaitCurve className={`mr-2 max-w-1/4 ${isThin ? 'h-5' : 'h-7'}`} />}
      {canSendVisitors && isWide && <SendVisitorsButton hasLabel={false} />}
      {hasRate && <ClientRateButton />}
    </section>
  );
}

function useCanSendVisitors(): boolean {
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('clients'));
  return useVisitorSwitch() === 'off' && !isHidden;
}

function CurrentStatus(): JSX.Element | null {
  const snapshot = useCluster((state) => state.snapshot);
  const history = useRequestHistory();
  const failedInStep = useStepCount(({ step }) => step?.failed);
  const status = useMemo(
    () => snapshot && clientStatus(snapshot, history, failedInStep),
    [snapshot, history, failedInStep],
  );
  return status && <StatusLine {...status} className="py-px" />;
}

function SendVisitorsButton({ hasLabel, className }: { hasLabel: boolean; className?: string }): JSX.Element {
  const label = t`Send visitors`;
  return (
    <Button
      data-control="clients"
      size="small"
      icon={UserPlus}
      aria-label={label}
      tooltip={hasLabel ? visitorsHint() : `${label}. ${visitorsHint()}`}
      className={className}
      onClick={() => void switchVisitors(true)}
    >
      {hasLabel ? label : undefined}
    </Button>
  );
}
