/** The title of the Clients box while there are visitors. It opens every application's answer, state and totals. */
import { t } from '@lingui/core/macro';
import { ChevronRight } from 'lucide-react';
import { type JSX, useState } from 'react';
import { visitName } from '../../../../diagnosis/words/visits.ts';
import type { VisitView } from '../../../../protocol/visitors.ts';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { AnswerView } from '../../canvas/visitors/answer-view.tsx';
import { RemarkLines } from '../../canvas/visitors/remark-lines.tsx';
import { useApplications } from '../../canvas/visitors/use-visitors.ts';
import { RequestCounters } from './request-counters.tsx';

/** Its target covers the remarks below it too. */
export function TotalsButton(): JSX.Element {
  const [anchor, setAnchor] = useState<Element | null>(null);
  const close = (): void => setAnchor(null);
  const title = t`Clients: totals`;
  return (
    <>
      <button
        type="button"
        aria-label={title}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-hint={t`Simulated users outside the swarm. Show their totals.`}
        className="flex h-6 items-center after:absolute after:inset-0 hover:underline phone:-mb-5 phone:h-11 phone:pb-5"
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        {t`Clients`}
        <ChevronRight size={14} aria-hidden="true" className="text-t2" />
      </button>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={title} placement="top start" onClose={close}>
          <Totals close={close} />
        </AnchoredPopover>
      )}
    </>
  );
}

function Totals({ close }: { close: () => void }): JSX.Element {
  return (
    <div className="grid w-72 grid-cols-1 gap-2 text-small tabular-nums">
      <div className="flex justify-between gap-3">
        <b>{t`Requests`}</b> <RequestCounters />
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
