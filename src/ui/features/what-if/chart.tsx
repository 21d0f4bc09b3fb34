/** Draws an answer: for each measure, a row of dots for each variant on one axis, and the medians. */
import { plural, t } from '@lingui/core/macro';
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'react';
import { i18n } from '#i18n';
import { type Difference, isTime, sampledRuns, sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { median } from '../../../lib/statistics.ts';
import type { Measure } from '../../../protocol/outcome.ts';
import type { Answer, RunRef } from '../../../protocol/what-if.ts';
import { Tag } from '../../components/tag.tsx';
import { useElementSize } from '../../views/shared/element-size.ts';
import { chartedMeasures, figureText, measureTitle, zeroText } from './answer-words.ts';
import { NEVER_COLUMNS } from './dot-layout.ts';
import { DotRow } from './dot-row.tsx';

interface Props {
  answer: Answer;
  /** The name of each variant. */
  labels: readonly string[];
  /** Null until all runs are there, because a look at the first ones would find differences that are luck. */
  differences: readonly Difference[] | null;
  onWatch: ((dot: RunRef) => void) | null;
}

/** The height of a measure's title and axis. */
const FRAME = 44;
const TITLE = 22;
const MAX_SQUEEZE = 2;
const ROW = { least: 22, most: 96 };
/** From this width, measures that do not fit below each other stand in pairs. */
const PAIR_WIDTH = 1100;
const COLUMNS =
  'grid grid-cols-[minmax(0,11rem)_minmax(0,1fr)_6.5rem] items-end gap-x-5 phone:grid-cols-[minmax(0,1fr)_auto] phone:gap-x-2';

export function Chart(props: Props): JSX.Element {
  const { answer } = props;
  const [area, { width, height }] = useElementSize<HTMLDivElement>();
  const { charted, zero } = chartedMeasures(answer);
  const free = height - (zero.length > 0 ? 24 : 0);
  const least = FRAME + answer.variants.length * (ROW.least + 4);
  const isPaired = width >= PAIR_WIDTH && charted.length > 1 && charted.length * least > free;
  // In pairs, a title may take two lines.
  const room = isPaired
    ? free / Math.ceil(charted.length / 2) - FRAME - TITLE
    : free / Math.max(1, charted.length) - FRAME;
  const rowHeight = Math.max(ROW.least, Math.min(ROW.most, Math.floor(room / answer.variants.length) - 4));
  return (
    <div
      ref={area}
      data-chart
      className={`min-h-0 flex-1 overflow-x-hidden overflow-y-auto px-6 py-2 phone:flex-none phone:gap-3 phone:px-3 ${isPaired ? 'grid grid-cols-2 items-end gap-x-10 content-evenly' : 'flex flex-col justify-evenly'}`}
    >
      {charted.map((measure, index) => (
        <MeasureChart
          key={measure}
          {...props}
          measure={measure}
          rowHeight={width < 500 ? 30 : rowHeight}
          isFirst={index === 0}
        />
      ))}
      {zero.length > 0 && <p className="col-span-full text-prominent text-t2">{zero.map(zeroText).join(' ')}</p>}
    </div>
  );
}

const timesOf = (answer: Answer): number[] =>
  chartedMeasures(answer)
    .charted.filter(isTime)
    .flatMap((measure) => answer.variants.flatMap(({ runs }) => sampleOf(runs, measure)))
    .filter(Number.isFinite);

function MeasureChart(props: Props & { measure: Measure; rowHeight: number; isFirst: boolean }): JSX.Element {
  const { answer, labels, differences, onWatch, measure, rowHeight, isFirst } = props;
  const [plot, { width }] = useElementSize<HTMLDivElement>();
  const samples = answer.variants.map(({ runs }) => sampleOf(runs, measure));
  const finite = samples.flat().filter(Number.isFinite);
  const hasNever = finite.length < samples.flat().length;
  const diameter = width < 500 || rowHeight < 30 ? 6 : rowHeight < 48 ? 7 : rowHeight < 72 ? 9 : 12;
  const neverAt = width - NEVER_COLUMNS * diameter;
  const tickCount = Math.max(2, Math.min(6, Math.floor(width / 90)));
  // The times share an axis, unless that would squeeze this one into a corner.
  const own = Math.max(...finite, 0);
  const longest = Math.max(...(isTime(measure) ? timesOf(answer) : []), own);
  const most = (own * MAX_SQUEEZE >= longest ? longest : own) || 1;
  const x = scaleLinear([0, most], [3 * diameter, hasNever ? neverAt - 44 : width - 20]).nice(tickCount);
  const ticks =
    finite.length === 0 ? [] : x.ticks(tickCount).filter((tick) => isTime(measure) || Number.isInteger(tick));
  const tickText = (tick: number): string => {
    if (!isTime(measure)) return tick.toLocaleString(i18n.locale);
    return most < 1 ? `${Math.round(tick * 1000)} ms` : `${tick.toLocaleString(i18n.locale)} s`;
  };
  const title = measureTitle(measure, answer.variants);
  const isSame =
    differences !== null &&
    samples.length > 1 &&
    samples.every((sample) => sample.length > 0) &&
    !differences.some((one) => one.measure === measure);
  const count = answer.variants[0]!.runs.length;
  return (
    <section aria-label={title} className="flex-none">
      <div className="flex flex-wrap items-baseline gap-x-3">
        <h3 className="text-large font-bold">{title}</h3>
        {isSame && <Tag>{t`No clear difference`}</Tag>}
        {isFirst && (
          <span className="ml-auto text-small text-t3">
            {plural(count, { one: '# run', other: 'Median of # runs' })}
          </span>
        )}
      </div>
      {samples.map((sample, variant) => {
        const label = labels[variant]!;
        const runs = sampledRuns(answer.variants[variant]!.runs, measure);
        const tone = variant === 0 ? 'text-t2' : 'text-accent';
        const name = <span className="truncate text-prominent font-[650] desktop:text-right">{label}</span>;
        if (sample.length === 0)
          return (
            <div key={label} className={`${COLUMNS} ${tone}`}>
              {name}
              <span className="text-prominent text-t2">{t`does not apply`}</span>
            </div>
          );
        const some = sample.length;
        const middle = figureText(measure, median(sample));
        const [least, greatest] = [figureText(measure, Math.min(...sample)), figureText(measure, Math.max(...sample))];
        const endless = sample.filter((figure) => !Number.isFinite(figure)).length;
        return (
          <div key={label} className={`${COLUMNS} ${tone}`}>
            {name}
            <div className="pt-0.5 phone:order-last phone:col-span-2">
              <DotRow
                measure={measure}
                sample={sample}
                shape={{ x, room: isTime(measure) ? 0 : 0.7 * (x(1) - x(0)), neverAt, height: rowHeight, diameter }}
                width={width}
                label={t`${label}: median ${middle}, from ${least} to ${greatest}`}
                onWatch={onWatch && ((run) => onWatch({ variant, run: runs[run]! }))}
              />
            </div>
            <span className="text-right whitespace-nowrap">
              {some < count && <span className="block text-small">{t`in ${some} of ${count} runs`}</span>}
              {endless > 0 && endless < some && (
                <span className="block text-small font-semibold text-danger">{t`${endless} without end`}</span>
              )}
              <span
                data-median
                className={`text-title font-bold ${Number.isFinite(median(sample)) ? '' : 'text-danger'}`}
              >
                {middle}
              </span>
            </span>
          </div>
        );
      })}
      <div aria-hidden="true" className={COLUMNS}>
        <div ref={plot} className="relative h-5 text-small text-t3 desktop:col-start-2 phone:col-span-2">
          {ticks.map((tick) => (
            <span key={tick} className="absolute -translate-x-1/2 whitespace-nowrap" style={{ left: x(tick) }}>
              {tickText(tick)}
            </span>
          ))}
          {hasNever && (
            <span className="absolute font-semibold whitespace-nowrap text-danger" style={{ left: neverAt }}>
              {figureText(measure, Number.POSITIVE_INFINITY)}
            </span>
          )}
        </div>
      </div>
    </section>
  );
}
