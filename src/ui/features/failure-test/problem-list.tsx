/**
 * Lists the problems that the failure test found, each with one `case` per affected service. The details of the
 * selected problem follow the whole list, so that a long diff pushes no title out of sight.
 */
import { plural, t } from '@lingui/core/macro';
import { OctagonX, TriangleAlert } from 'lucide-react';
import type { JSX } from 'react';
import type { Experiment, FailureReport, Problem } from '../../../protocol/failure-test.ts';
import { watchExperiment } from '../../actions/failure-test.ts';
import { Button } from '../../components/button.tsx';
import { CodeLines } from '../../components/code.tsx';
import { listRow } from '../../components/control-classes.ts';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { openDialog } from '../../state/dialog.ts';
import { selectProblem, useFailureTest } from '../../state/failure-test.ts';
import { Disclosure } from './disclosure.tsx';
import { ExperimentList } from './experiment-list.tsx';
import { type ApplyFixProps, Remedies, serviceNames } from './remedies.tsx';
import { ShowInFileButton, type ShowInFileProps } from './show-in-file-button.tsx';

type Props = ShowInFileProps & ApplyFixProps & { report: FailureReport };

export function ProblemList(props: Props): JSX.Element {
  const { problems } = props.report;
  const selectedProblem = useFailureTest(({ selected }) => problems.find(({ id }) => id === selected));
  return (
    <>
      <ul aria-label={t`Errors and risks`} className="space-y-0.5">
        {problems.map((problem) => (
          <ProblemTitle key={problem.id} problem={problem} isSelected={problem === selectedProblem} />
        ))}
      </ul>
      {selectedProblem && <ProblemDetails key={selectedProblem.id} problem={selectedProblem} {...props} />}
    </>
  );
}

function ProblemTitle({ problem, isSelected }: { problem: Problem; isSelected: boolean }): JSX.Element {
  const { id, severity, title, cases } = problem;
  const isError = severity === 'error';
  const Icon = isError ? OctagonX : TriangleAlert;
  return (
    <li>
      <button
        type="button"
        aria-current={isSelected || undefined}
        onClick={() => selectProblem(id)}
        className={`${listRow} flex w-full items-center gap-1.5 px-2 py-1 aria-[current]:inset-ring ${isError ? 'text-danger aria-[current]:bg-danger-soft' : 'aria-[current]:bg-raise'}`}
      >
        <Icon size={16} aria-hidden="true" className="flex-none" />
        <b>{isError ? t`Error: ${title}` : t`Risk: ${title}`}</b>{' '}
        <span className="min-w-8 flex-1 truncate text-right text-t2">{serviceNames(cases)}</span>
      </button>
    </li>
  );
}

function ProblemDetails({ problem, report, onShowPlace, onApply }: Props & { problem: Problem }): JSX.Element {
  const { id, title, cases } = problem;
  const experiments = report.experiments.filter((one) => problem.experiments.includes(one.id));
  const [first, ...others] = cases.map((one) => (
    <AffectedService
      key={one.service}
      of={one}
      experiment={experiments.find((each) => each.id === one.experiment)!}
      onShowPlace={onShowPlace}
    />
  ));
  const names = serviceNames(cases.slice(1));
  const causes = cases.map(({ cause }) => cause).filter(Boolean);
  const assumptions = cases.flatMap(({ restsOn }) => restsOn.map(({ text }) => text));
  return (
    <section aria-label={title} className={`${well} divide-y divide-line px-2.5 *:py-1.5`}>
      <div>
        {first}
        {others.length > 0 && (
          <Disclosure summary={<span className="line-clamp-2">{t`Also affected: ${names}`}</span>}>{others}</Disclosure>
        )}
        {/* Advice often refers to the cause, and without a fix there is space for it. */}
        {causes.length > 0 && (
          <Disclosure summary={t`Why it happens`} isOpen={!problem.fix}>
            <UniqueParagraphs texts={causes} />
          </Disclosure>
        )}
        {assumptions.length > 0 && (
          <Disclosure summary={<b className="text-accent">{t`This rests on an assumption`}</b>}>
            <UniqueParagraphs texts={assumptions} />
            <Button size="small" onClick={() => openDialog('assumptions')}>{t`Change the assumptions`}</Button>
          </Disclosure>
        )}
      </div>
      <Remedies problem={problem} onApply={onApply} />
      <div>
        <ExperimentList
          summary={plural(experiments.length, { one: 'Seen in # experiment', other: 'Seen in # experiments' })}
          experiments={experiments}
        />
        <Disclosure summary={t`How to accept it`}>
          <p>{t`To accept a problem, add this to the service:`}</p>
          <CodeLines className="rounded-control bg-card p-1.5 font-mono text-small whitespace-pre-wrap select-all">
            {`x-swarmscope:\n  accept:\n    ${id}: ${t`your reason`}`}
          </CodeLines>
        </Disclosure>
      </div>
    </section>
  );
}

function AffectedService(
  props: ShowInFileProps & { of: Problem['cases'][number]; experiment: Experiment },
): JSX.Element {
  const { of: affected, experiment, onShowPlace } = props;
  const { title } = experiment;
  return (
    <div className="space-y-1 pb-0.5">
      <p>
        <b>{title}:</b> <WithCode text={affected.symptom} />
      </p>
      <div className="flex flex-wrap gap-1.5">
        <Button size="small" aria-label={t`Watch it: ${title}`} onClick={() => void watchExperiment(experiment)}>
          {t`Watch it`}
        </Button>
        <ShowInFileButton place={affected.place} service={affected.name} onShowPlace={onShowPlace} />
      </div>
    </div>
  );
}

function UniqueParagraphs({ texts }: { texts: readonly string[] }): JSX.Element[] {
  return [...new Set(texts)].map((text) => (
    <p key={text}>
      <WithCode text={text} />
    </p>
  ));
}
