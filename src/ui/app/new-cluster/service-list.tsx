/** One line for each service of an import: whether its code runs, is imitated or has a stand-in, and why. */
import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { JSX } from 'react';
import { imitationText, skippedBuildText, standInReasonText } from '../../../diagnosis/words/execution-text.ts';
import type { ServiceLine } from '../../../protocol/import.ts';
import { ServiceIcon } from '../../views/parts/task-icon.tsx';
import { chooseDockerfile } from './import-state.ts';
import { LinkSelect } from './link-select.tsx';

const KINDS = {
  code: { label: t`Runs your code`, colour: 'text-good' },
  imitated: { label: t`Imitated`, colour: 'text-t1' },
  'stand-in': { label: t`Stand-in`, colour: 'text-t2' },
  none: { label: t`Has not started`, colour: 'text-t2' },
};

const rankOf = ({ execution }: ServiceLine): number => Object.keys(KINDS).indexOf(execution?.kind ?? 'none');

export function ServiceList(props: { lines: readonly ServiceLine[]; dockerfiles: readonly string[] }): JSX.Element {
  return (
    <ul aria-label={t`Services`} className="mt-4 border-t border-line">
      {props.lines
        .toSorted((a, b) => rankOf(a) - rankOf(b))
        .map((line) => {
          const { name, execution, buildError } = line;
          const { label, colour } = KINDS[execution?.kind ?? 'none'];
          return (
            <li
              key={name}
              className="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-3 gap-y-1 border-b border-line py-3 desktop:grid-cols-[150px_146px_minmax(0,1fr)]"
            >
              <span translate="no" className="flex items-center gap-2 text-prominent font-bold wrap-anywhere">
                <span className="flex shrink-0">
                  <ServiceIcon {...line} />
                </span>
                {name}
              </span>
              <span className={`text-prominent font-bold ${colour}`}>{label}</span>
              <span className="col-span-2 text-small text-t2 wrap-anywhere desktop:col-span-1">
                {whyText(line)} <Origin line={line} dockerfiles={props.dockerfiles} />
                {buildError && <span className="block text-danger">{t`The build fails: ${buildError}`}</span>}
              </span>
            </li>
          );
        })}
    </ul>
  );
}

function whyText({ execution, standInPorts, taskError }: ServiceLine): string {
  if (!execution) return taskError ?? t`No task of it ran in a trial.`;
  if (execution.kind === 'code') return execution.skippedBuild ? skippedBuildText(execution.skippedBuild) : '';
  if (execution.kind === 'imitated') return imitationText(execution);
  const reason = standInReasonText(execution.reason);
  const ports = standInPorts.join(', ');
  if (ports === '' || execution.reason.is === 'defined') return reason;
  return `${reason} ${plural(standInPorts.length, { one: `It only answers on port ${ports}.`, other: `It only answers on the ports ${ports}.` })}`;
}

/** Names the service's Dockerfile, and offers the others. Software that others publish has none. */
function Origin({ line, dockerfiles }: { line: ServiceLine; dockerfiles: readonly string[] }): JSX.Element | null {
  const { name, dockerfile = '', execution } = line;
  const isUnknown = !execution || (execution.kind === 'stand-in' && execution.reason.is === 'image');
  if (dockerfile === '' && (!isUnknown || dockerfiles.length === 0)) return null;
  const paths = [...new Set([...dockerfiles, dockerfile])].filter((path) => path !== '');
  const choice = (
    <LinkSelect
      name={t`Dockerfile of ${name}`}
      value={dockerfile}
      options={[
        ...paths.map((path) => [path, path] as const),
        ['', dockerfile === '' ? t`Choose a Dockerfile` : t`Do not build it`],
      ]}
      onChange={(path) => void chooseDockerfile(name, path)}
    />
  );
  return dockerfile === '' ? choice : <Trans>Built from {choice}.</Trans>;
}
