/** Renders the Clients card's title, which opens the request totals, waiting times and applications' states. */
import { t } from '@lingui/core/macro';
import { Users } from 'lucide-react';
import type { JSX } from 'react';
import { visitName } from '../../../../diagnosis/words/visits.ts';
import type { VisitView } from '../../../../protocol/visitors.ts';
import { Popover } from '../../../components/popover.tsx';
import { AnswerView } from '../../shared/visitors/answer-view.tsx';
import { RemarkLines } from '../../shared/visitors/remark-lines.tsx';
import { useApplications } from '../../shared/visitors/use-visitors.ts';
import { RequestCounters } from './request-counters.tsx';
import { WaitCurve } from './wait-curve.tsx';

export function TotalsButton({ hasIcon }: { hasIcon: boolean }): JSX.Element {
  const title = t`Clients: totals`;
  return (
    <Popover
      data-fact="with-icon"
      variant="quiet"
      size="small"
      icon={hasIcon ? Users : undefined}
      aria-label={title}
      tooltip={t`Simulated users outside the swarm. Show their totals.`}
      title={title}
      placement="top start"
      className="px-1.5!"
      content={(close) => <Totals close={close} />}
    >
      <b className="text-body text-t1">{t`Clients`}</b>
    </Popover>
  );
}

function Totals({ close }: { close: () => void }): JSX.Element {
  return (
    <div className="grid w-72 grid-cols-1 gap-2 text-small tabular-nums">
      <div>
        <b>{t`Requests`}</b> <RequestCounters />
        <WaitCurve className="mt-1 h-12" />
      </div>
      {useApplications().map((application) => {
        const { id, stack, isPlain, visits } = application;
        return (
          <div key={id} className="grid grid-cols-1 gap-1 border-t border-line pt-2">
            {stack && !isPlain && <b>{t`Stack ${stack}`}</b>}
            <AnswerView application={application} onOpen={close} />
            <RemarkLines application={application} />
            <b>{t`Since the visitors came`}</b>
            {visits.map((visit) => (
              <VisitTotal key={`${visit.service} ${visit.name}`} {...visit} />
            ))}
          </div>
        );
      })}
    </div>
  );
}

function VisitTotal({ name, succeeded: answered, failed }: VisitView): JSX.Element {
  return (
    <p className="flex justify-between gap-3">
      <span className="truncate">{visitName(name)}</span>{' '}
      <span className="flex-none text-t2">
        {t`${answered} OK`}, <span className={failed > 0 ? 'font-bold text-danger' : ''}>{t`${failed} failed`}</span>
      </span>
    </p>
  );
}
