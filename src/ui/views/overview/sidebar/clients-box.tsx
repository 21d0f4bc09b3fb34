/** The clients outside the swarm: what the visitors see, or else how many requests have succeeded. */

import { t } from '@lingui/core/macro';
import { Users } from 'lucide-react';
import { type JSX, memo } from 'react';
import { switchVisitors, useCanFault } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { ClientControls, ClientRateButton, visitorsHint } from '../../canvas/controls/client-controls.tsx';
import { useElementSize } from '../../canvas/element-size.ts';
import { AnswerView } from '../../canvas/visitors/answer-view.tsx';
import { BriefRemark, RemarkLines, TROUBLE_TONE } from '../../canvas/visitors/remark-lines.tsx';
import {
  useIsVisited,
  useShownApplication,
  useVisitorSwitch,
  useWaitText,
} from '../../canvas/visitors/use-visitors.ts';
import { Term } from '../parts/term.tsx';
import { RequestCounters } from './request-counters.tsx';
import type { ClientsSize } from './sidebar-heights.ts';
import { TotalsButton } from './visitor-totals.tsx';

const forms = {
  box: 'flex-none pt-0.5 pb-1',
  low: 'flex-none [&_h2]:text-small [&>div>p]:leading-[14px] **:data-brief:-mt-1',
  bar: 'flex min-w-0 grow gap-1 [&_p.grid]:flex [&_p.grid]:flex-wrap [&_p.grid]:items-baseline [&_p.grid]:gap-x-1',
} as const;

/** From this width on, the bar has the answer beside its words. */
const WIDE_BAR = 340;

interface Props {
  /** `bar`: the box shares a bar under the picture, so the words run on under the menu's label. The menu keeps the full height for a finger. */
  form: keyof typeof forms;
  size?: ClientsSize;
  hasControls?: boolean;
}

export const ClientsBox = memo(function ClientsBox(props: Props): JSX.Element | null {
  return useCanFault() ? <Box {...props} /> : null;
});

function Box({ form, size = 'line', hasControls = false }: Props): JSX.Element {
  const [box, { width }] = useElementSize<HTMLElement>('border');
  const isVisited = useIsVisited();
  const isOffered = useVisitorSwitch() === 'off';
  const isBar = form === 'bar';
  const isWide = isBar && width >= WIDE_BAR;
  return (
    <section
      ref={box}
      data-layer="network"
      data-clients
      aria-label={t`Clients`}
      className={`relative rounded-card border border-node-edge bg-card pr-1 pl-2.5 ${forms[form]}`}
    >
      <div className={`relative ${isBar ? 'grid grow grid-cols-1 items-center *:leading-tight' : ''}`}>
        <div
          className={
            isBar
              ? 'contents *:leading-tight [&>button]:absolute [&>button]:top-0 [&>button]:-right-1 [&>button]:h-full [&>button]:bg-transparent! [&>button]:pb-5'
              : 'flex min-h-6 items-center justify-between [&>button]:relative'
          }
        >
          <h2 className="text-lens font-bold">{isVisited ? <TotalsButton /> : <Title />}</h2>
          {isOffered && !isBar && size !== 'offer' && <Offer hasLabel={false} />}
          {!hasControls && <ClientRateButton />}
        </div>
        {isVisited ? <Visited size={size} isWide={isWide} /> : <Unvisited hasTwoLines={hasControls} />}
        {size === 'offer' && <Offer hasLabel className="mt-0.5 -ml-1.5 flex! w-[calc(100%+6px)]" />}
      </div>
      {hasControls && <ClientControls />}
      {isVisited && isWide && <AnswerBeside />}
      {isOffered && isBar && <Offer hasLabel={false} className="self-center" />}
    </section>
  );
}

function Title(): JSX.Element {
  return (
    <Term
      className="after:hidden"
      explanation={t`Simulated users outside the swarm. They send requests to the published ports, and count the answers.`}
    >{t`Clients`}</Term>
  );
}

function Offer({ hasLabel, className }: { hasLabel: boolean; className?: string }): JSX.Element {
  const label = t`Send visitors`;
  return (
    <Button
      data-control="clients"
      size="small"
      icon={Users}
      aria-label={label}
      tooltip={hasLabel ? visitorsHint() : `${label}. ${visitorsHint()}`}
      className={className}
      onClick={() => void switchVisitors(true)}
    >
      {hasLabel ? label : undefined}
    </Button>
  );
}

function Unvisited({ hasTwoLines }: { hasTwoLines: boolean }): JSX.Element {
  const wait = useWaitText();
  return (
    <>
      {(hasTwoLines || !wait) && <RequestCounters />}
      {wait && <p className={`truncate text-small ${TROUBLE_TONE}`}>{wait}</p>}
    </>
  );
}

function Visited({ size, isWide }: { size: ClientsSize; isWide: boolean }): JSX.Element | null {
  const application = useShownApplication();
  if (!application) return null;
  return (
    <div data-brief={size !== 'answer' || undefined} className={isWide ? 'text-body' : 'text-small'}>
      {size === 'answer' ? (
        <>
          <div className="mb-0.5 -ml-1.5">
            <AnswerView application={application} />
          </div>
          <RemarkLines application={application} className="-mr-1 h-9" />
        </>
      ) : (
        <BriefRemark application={application} hasShares={!isWide} />
      )}
    </div>
  );
}

function AnswerBeside(): JSX.Element {
  const application = useShownApplication();
  return (
    <div className="-mr-[3px] w-2/5 max-w-64 flex-none self-center py-px">
      {application && <AnswerView application={application} />}
    </div>
  );
}
