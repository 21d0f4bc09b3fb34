/** The lower part of the failure test's report: accepted problems, passed experiments, and coverage per service. */
import { plural, t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX } from 'react';
import type { Coverage, FailureReport } from '../../../protocol/failure-test.ts';
import { TableHead } from '../../components/table-head.tsx';
import { ExperimentList } from './experiment-list.tsx';
import { ShowInFileButton, type ShowInFileProps } from './show-in-file-button.tsx';

export function ReportScope({ report, onShowPlace }: ShowInFileProps & { report: FailureReport }): JSX.Element {
  const passed = report.experiments.filter((one) => one.passed);
  const tolerated = passed.filter((one) => one.tolerated);
  // The first experiment only starts the services. The report's headline does not count it either.
  const clean = passed.filter((one) => !one.tolerated && one.kind !== 'start');
  return (
    <div className="space-y-1 px-1">
      {report.acceptances.map(({ problem, name, reason, applies, place }) => (
        <p key={`${problem} ${name}`} className="flex items-center justify-between gap-2">
          {applies ? (
            t`Accepted for ${name}: ${problem} (${reason})`
          ) : (
            <b>{t`${name} accepts ${problem}, which no longer applies.`}</b>
          )}
          <ShowInFileButton place={place} service={name} onShowPlace={onShowPlace} />
        </p>
      ))}
      <ExperimentList
        summary={plural(tolerated.length, {
          one: '# experiment showed an accepted problem',
          other: '# experiments showed an accepted problem',
        })}
        experiments={tolerated}
      />
      <ExperimentList
        summary={
          <span className="flex items-center gap-1.5 text-t1">
            <Check size={14} strokeWidth={3} aria-hidden="true" className="flex-none" />
            {plural(clean.length, { one: '# experiment showed no problem', other: '# experiments showed no problem' })}
          </span>
        }
        experiments={clean}
      />
      <CoverageTable coverage={report.coverage} />
    </div>
  );
}

function CoverageTable({ coverage }: { coverage: readonly Coverage[] }): JSX.Element {
  const cell = (isTested: boolean | null): JSX.Element => (
    <td className={`pl-2 whitespace-nowrap ${isTested === false ? 'font-bold' : 'text-t2'}`}>
      {isTested === null ? t`none known` : isTested ? t`tested` : t`not tested`}
    </td>
  );
  return (
    <table aria-label={t`What was tested`} className="w-full text-left text-small/5">
      <TableHead
        columns={[t`Service`, t`Tasks`, t`Requests`, t`Data`]}
        className="border-b border-line pl-2 whitespace-nowrap text-t2 first:pl-0"
      />
      <tbody>
        {coverage.map(({ name, tasks, requests, data }) => (
          <tr key={name}>
            <th scope="row" className="font-normal">
              {name}
            </th>
            {cell(tasks)}
            {cell(requests)}
            {cell(data)}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
