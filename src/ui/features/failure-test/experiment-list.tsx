/** A collapsible list of the failure test's experiments (one fault each), with a button that replays each one. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { Experiment } from '../../../protocol/failure-test.ts';
import { watchExperiment } from '../../actions/failure-test.ts';
import { IconButton } from '../../components/button.tsx';
import { Disclosure } from './disclosure.tsx';

export function ExperimentList(props: { summary: ReactNode; experiments: readonly Experiment[] }): JSX.Element | null {
  if (props.experiments.length === 0) return null;
  return (
    <Disclosure summary={props.summary}>
      <ul>
        {props.experiments.map((experiment) => {
          const { id, title, summary } = experiment;
          return (
            <li key={id} className="flex items-center justify-between gap-1 py-0.5">
              <span>
                {title} {summary && <span className="text-t2">· {summary}</span>}
              </span>
              <IconButton
                size="small"
                icon={Play}
                aria-label={t`Watch it: ${title}`}
                onClick={() => void watchExperiment(experiment)}
              />
            </li>
          );
        })}
      </ul>
    </Disclosure>
  );
}
