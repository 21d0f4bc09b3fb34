/** The experiments of a report: those that failed as cards, and those that passed as lines. */
import { plural, t } from '@lingui/core/macro';
import { Check, ChevronRight, Play, X } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { Experiment, FilePlace } from '../../../protocol/failure-test.ts';
import { watchExperiment } from '../../actions/failure-test.ts';
import { Button } from '../../components/button.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { useFailureTest } from '../../state/failure-test.ts';
import { type Card, cardsOf, type FailedExperiment, type PassedGroup, passedGroupsOf } from './group-experiments.ts';

export interface ShowsPlaces {
  onShowPlace(place: FilePlace): void;
}

export function ExperimentList(props: ShowsPlaces & { experiments: readonly Experiment[] }): JSX.Element {
  const { experiments, onShowPlace } = props;
  const cards = cardsOf(experiments);
  const groups = passedGroupsOf(experiments);
  return (
    <>
      {cards.length > 0 && (
        <ul aria-label={t`Failed experiments`} className="space-y-2">
          {cards.map((card) => (
            <FailedCard key={card.experiment.id} card={card} onShowPlace={onShowPlace} />
          ))}
        </ul>
      )}
      {groups.length > 0 && (
        <ul aria-label={t`Passed experiments`} className="px-1">
          {groups.map((group) => (
            <Passed key={group.title} group={group} />
          ))}
        </ul>
      )}
    </>
  );
}

function FailedCard({ card, onShowPlace }: ShowsPlaces & { card: Card }): JSX.Element {
  const { alike } = card;
  return (
    <li className="rounded-card border border-line bg-stage">
      <Failed {...card} onShowPlace={onShowPlace} />
      {alike.length > 0 && (
        <Disclosure
          className="border-t border-line px-2.5 text-t2"
          summary={plural(alike.length, {
            one: '# more experiment fails for the same reason',
            other: '# more experiments fail for the same reason',
          })}
        >
          {alike.map((one) => (
            <li key={one.experiment.id}>
              <Failed {...one} isAlike onShowPlace={onShowPlace} />
            </li>
          ))}
        </Disclosure>
      )}
    </li>
  );
}

/** The title's button covers the whole entry, so that a click anywhere selects it. */
function Failed(props: FailedExperiment & ShowsPlaces & { isAlike?: boolean }): JSX.Element {
  const { experiment, failures, isAlike = false, onShowPlace } = props;
  const { id, title } = experiment;
  const isSelected = useFailureTest(({ selected }) => selected === id);
  const select = (): void => useFailureTest.setState({ selected: id });
  const placeButton = ({ place, service }: (typeof failures)[number]): ReactNode =>
    place && (
      <Button
        size="small"
        className="relative"
        aria-label={t`Show in the file: ${service}`}
        tooltip={`${place.file}:${place.line}`}
        onClick={() => {
          select();
          onShowPlace(place);
        }}
      >
        {t`Show in the file`}
      </Button>
    );
  return (
    <div className={`relative space-y-1 rounded-card px-2.5 pt-1 pb-2 ${isSelected ? 'ring-2 ring-danger' : ''}`}>
      <h3>
        <button
          type="button"
          aria-current={isSelected || undefined}
          onClick={select}
          className="flex min-h-6 items-center gap-1.5 text-left text-body font-bold text-danger after:absolute after:inset-0"
        >
          <X size={14} strokeWidth={3} role="img" aria-label={t`Failed:`} className="flex-none" />
          {title}
        </button>
      </h3>
      {failures.map((failure, index) => (
        <div key={`${failure.is} ${failure.service}`} className="space-y-1">
          <p>
            {failure.symptom}{' '}
            {!isAlike && (
              <span className="text-t2">
                <WithCode text={causeText(failure, experiment)} />
              </span>
            )}
          </p>
          {!failure.toldIn && failure.remedy && (
            <p>
              <b>{t`Remedy:`}</b> <WithCode text={failure.remedy} />
            </p>
          )}
          <div className="flex flex-wrap gap-1.5 empty:hidden">
            {index === failures.length - 1 && (
              <Button
                size="small"
                className="relative"
                aria-label={t`Watch it: ${title}`}
                onClick={() => void watchExperiment(experiment)}
              >
                {t`Watch it`}
              </Button>
            )}
            {placeButton(failure)}
          </div>
        </div>
      ))}
    </div>
  );
}

function causeText({ toldIn, cause }: FailedExperiment['failures'][number], experiment: Experiment): string {
  if (!toldIn) return cause;
  const { title } = toldIn;
  return toldIn === experiment ? t`The remedy is the same.` : t`The remedy is the same as for "${title}".`;
}

function Passed({ group }: { group: PassedGroup }): JSX.Element {
  const { experiments } = group;
  if (experiments.length === 1) return <PassedLine experiment={experiments[0]!} />;
  return (
    <li>
      <Disclosure summary={<Outcome {...group} />}>
        {experiments.map((experiment) => (
          <PassedLine key={experiment.id} experiment={experiment} className="pl-4" />
        ))}
      </Disclosure>
    </li>
  );
}

function PassedLine({ experiment, className = '' }: { experiment: Experiment; className?: string }): JSX.Element {
  const { title } = experiment;
  return (
    <li className={`flex items-center justify-between gap-1 py-0.5 ${className}`}>
      <Outcome {...experiment} />
      <Button
        variant="quiet"
        size="small"
        icon={Play}
        aria-label={t`Watch it: ${title}`}
        onClick={() => void watchExperiment(experiment)}
      />
    </li>
  );
}

function Outcome({ title, summary }: { title: string; summary: string }): JSX.Element {
  return (
    <span className="flex min-w-0 gap-1.5">
      <Check size={14} strokeWidth={3} role="img" aria-label={t`Passed:`} className="mt-0.5 flex-none" />
      <span>
        {title} {summary && <span className="text-t2">· {summary}</span>}
      </span>
    </span>
  );
}

/** `children` are list items. */
export function Disclosure(props: { summary: ReactNode; className?: string; children: ReactNode }): JSX.Element {
  return (
    <details className="group">
      <summary
        className={`flex min-h-7 cursor-pointer items-center justify-between gap-1 py-0.5 phone:min-h-11 ${props.className ?? ''}`}
      >
        {props.summary}
        <ChevronRight
          size={14}
          aria-hidden="true"
          className="mx-[5px] flex-none text-t2 group-open:rotate-90 phone:mx-[15px]"
        />
      </summary>
      <ul>{props.children}</ul>
    </details>
  );
}
