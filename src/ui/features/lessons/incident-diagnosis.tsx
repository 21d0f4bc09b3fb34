/** The first step of an incident (a troubleshooting exercise): its buttons, and the dialog to name the cause. */

import { plural, t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { type CauseId, causeGroups, causes } from '../../../course/incidents/causes.ts';
import { type Incident, isIncident } from '../../../course/incidents/incident.ts';
import { wrongGuessCost } from '../../../course/incidents/points.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Form } from '../../components/fields.tsx';
import { dialogFooter } from '../../components/surfaces.ts';
import { showCause, submitGuess } from '../../player/play/incident-state.ts';
import { useIncident } from '../../player/play/incident-store.ts';
import { nextStep } from '../../player/play/lesson-controller.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { HelpButtons } from './help-buttons.tsx';

async function continueIf(isCauseFound: Promise<boolean>): Promise<void> {
  if (await isCauseFound) nextStep();
}

export function DiagnosisFooter({ className }: { className: string }): JSX.Element | null {
  const lesson = useLesson((state) => state.lesson);
  const isBusy = useLesson((state) => state.busy !== null);
  const [isChoosing, setChoosing] = useState(false);
  if (!lesson || !isIncident(lesson)) return null;
  return (
    <div
      data-busy={isBusy || undefined}
      className={`flex flex-none flex-wrap items-center gap-1.5 py-2.5 phone:py-1.5 ${className}`}
    >
      <HelpButtons
        isBusy={isBusy}
        solution={{ tooltip: t`Show the cause, for no points`, show: () => continueIf(showCause(lesson)) }}
      />
      <Button variant="primary" disabled={isBusy} onClick={() => setChoosing(true)} className="ml-auto">
        {t`Name the cause`}
      </Button>
      {isChoosing && <CauseDialog incident={lesson} onClose={() => setChoosing(false)} />}
    </div>
  );
}

function CauseDialog({ incident, onClose }: { incident: Incident; onClose: () => void }): JSX.Element {
  const { level, falseLead } = incident;
  const wrongGuesses = useIncident((state) => state.wrongGuesses);
  const [chosen, setChosen] = useState<CauseId | null>(null);
  const isRuledOut = chosen !== null && wrongGuesses.includes(chosen);
  const cost = wrongGuessCost(level);
  const isAssigned = useLesson((state) => state.assigned !== null);
  return (
    <Dialog title={t`What is the cause?`} onClose={onClose} width="w-[960px]">
      <Form onSubmit={() => chosen && void continueIf(submitGuess(chosen))}>
        <div className="grid grid-cols-[repeat(auto-fit,minmax(260px,1fr))] gap-x-5 gap-y-3">
          {causeGroups.map(({ title, ids }) => (
            <fieldset key={title}>
              <legend className="mb-1 font-[650]">{title}</legend>
              {ids.map((id) => (
                <label
                  key={id}
                  className="flex cursor-pointer items-center gap-2 rounded-control px-1.5 py-1 has-checked:bg-accent-soft"
                >
                  <input
                    type="radio"
                    name="cause"
                    checked={chosen === id}
                    onChange={() => setChosen(id)}
                    className="flex-none accent-accent"
                  />
                  {wrongGuesses.includes(id) ? <s className="text-t2">{causes[id].label}</s> : causes[id].label}
                </label>
              ))}
            </fieldset>
          ))}
        </div>
        <div className={`${dialogFooter} mt-3 flex min-h-18 items-center gap-4`}>
          <p role="status" className="min-w-0 flex-1">
            {isRuledOut ? (
              <>
                <b>{t`That is not the cause.`}</b>{' '}
                <InlineText text={chosen === falseLead?.cause ? falseLead.explanation : causes[chosen].sign} />
              </>
            ) : isAssigned ? (
              t`Only your first guess can earn the point for the cause.`
            ) : (
              plural(cost, { one: 'A wrong guess costs # point.', other: 'A wrong guess costs # points.' })
            )}
          </p>
          <Button type="submit" variant="primary" disabled={chosen === null}>{t`Check`}</Button>
        </div>
      </Form>
    </Dialog>
  );
}
