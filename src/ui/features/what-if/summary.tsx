/** What stands below a verdict: the end of a typical run on each side, and the measures that differ. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { sampledRuns, sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { medianIndex } from '../../../lib/statistics.ts';
import { isGrave } from '../../../protocol/outcome.ts';
import type { Answer, Question, RunRef } from '../../../protocol/what-if.ts';
import { LoadingBar } from '../../components/progress-bar.tsx';
import { call } from '../../state/worker-client.ts';
import { chartedMeasures } from './answer-words.ts';
import type { Contrast } from './contrast.ts';
import { EndPicture, focusOf } from './end-picture.tsx';
import { measureRow } from './lesser-contrasts.ts';
import { useWork } from './use-work.ts';
import { recoveryText, type Verdict } from './verdict.ts';

interface Props {
  question: Question;
  answer: Answer;
  verdict: Verdict;
  /** The name of each variant. */
  labels: readonly string[];
}

const ROW =
  'grid grid-cols-[minmax(0,15rem)_minmax(0,1fr)_minmax(0,1fr)] items-center gap-x-7 phone:grid-cols-2 phone:gap-x-3';
const TITLE = 'text-left text-heading font-normal text-t2 phone:col-span-2 phone:text-large';
const TONES = { better: 'font-bold text-good', worse: 'font-bold text-danger', even: '' };

export function Summary({ question, answer, verdict, labels }: Props): JSX.Element {
  const dots = typicalRuns(answer, verdict);
  const ends = useWork(
    JSON.stringify([question, dots]),
    async () => (await call({ call: 'what-if-ends', question, dots })).ends,
  );
  const runs = dots.map(({ variant, run }) => answer.variants[variant]!.runs[run]!);
  const focus = ends.value && focusOf(ends.value, runs, verdict.contrasts[0]);
  const either = sharedRecovery(answer, verdict);
  return (
    <div data-chart className="min-h-0 flex-1 overflow-x-hidden overflow-y-auto px-6 py-3 phone:flex-none phone:px-3">
      <table aria-label={t`What differs`} className="flex min-h-full flex-col">
        <thead>
          <tr className={ROW}>
            <td className="phone:hidden" />
            {labels.map((label, side) => (
              <th
                key={label}
                scope="col"
                className={`truncate text-left text-large font-semibold ${side > 0 ? 'text-accent' : 'text-t2'}`}
              >
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="flex flex-1 flex-col">
          <tr className={`${ROW} pb-3`}>
            <th scope="row" className={TITLE}>{t`A typical run, at its end`}</th>
            {runs.map((run, side) => (
              <td key={labels[side]} className="flex min-h-38 min-w-0 items-center phone:col-span-2">
                {ends.value && focus ? (
                  <EndPicture snapshot={ends.value[side]!} run={run} focus={focus} label={labels[side]!} />
                ) : (
                  ends.failure || (ends.state === 'running' && <LoadingBar className="w-32" />)
                )}
              </td>
            ))}
          </tr>
          {rowsOf(answer, verdict).map(({ is, row: { title, cells } }) => (
            <tr key={title} className={`${ROW} max-h-16 flex-1 border-t border-line py-1.5`}>
              <th scope="row" className={TITLE}>
                {title}
              </th>
              <td className="text-title phone:text-heading">{cells[0]}</td>
              <td className={`text-title phone:text-heading ${TONES[is]}`}>{cells[1]}</td>
            </tr>
          ))}
          {either && (
            <tr className="border-t border-line pt-2">
              <td colSpan={3} className="text-large text-t2">{t`Either way, ${either}`}</td>
            </tr>
          )}
        </tbody>
      </table>
    </div>
  );
}

/** The time to notice a failure is no harm, and only explains. */
function rowsOf({ variants }: Answer, { contrasts, differences }: Verdict): Pick<Contrast, 'is' | 'row'>[] {
  const noticed = differences.filter(
    ({ measure, before, after }) => measure === 'noticed' && Number.isFinite(before + after),
  );
  return [
    ...contrasts.filter(({ row: { cells } }) => cells[0] !== cells[1]),
    ...noticed.map((difference) => ({ is: 'even' as const, row: measureRow(difference, variants) })),
  ];
}

function sharedRecovery({ variants }: Answer, { is, contrasts, differences }: Verdict): string {
  const runs = variants.flatMap((variant) => variant.runs);
  const isShared = runs.every(({ ending, figures }) => ending === 'rest' && figures.recovered !== null);
  const isTold = is === 'same' && !contrasts.some(({ harm }) => isGrave(harm));
  const differs = differences.some(({ measure }) => measure === 'recovered' || measure === 'leaderless');
  return isShared && !isTold && !differs ? recoveryText(runs) : '';
}

/** The median run of each variant, among those that show what the headline says. */
export function typicalRuns(answer: Answer, { contrasts: [main], differences }: Verdict): RunRef[] {
  const measure = main?.measure ?? differences[0]?.measure ?? chartedMeasures(answer).charted[0] ?? 'recovered';
  return answer.variants.map(({ runs: all }, variant) => {
    const isHarmed = main?.is === 'even' || (main?.is === 'worse') === variant > 0;
    const telling = all.filter((run) => main?.happens?.(run) === isHarmed);
    const runs = telling.length > 0 ? telling : all;
    return { variant, run: all.indexOf(runs[sampledRuns(runs, measure)[medianIndex(sampleOf(runs, measure))] ?? 0]!) };
  });
}
