/** The table of students. On a phone, each row wraps and its cells carry their own labels. */
import { t } from '@lingui/core/macro';
import { ArrowDown, ArrowUp, ChevronDown, ChevronRight } from 'lucide-react';
import { type JSX, type ReactNode, useId } from 'react';
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import { checkedText, checkHeading, countsOf } from '../../../../course/grading/roster-table.ts';
import { Button } from '../../../components/button.tsx';
import { Menu } from '../../../components/menu.tsx';
import { helpText, stateText } from './grade-text.tsx';
import { setStudentExpanded, sortRoster, useClassResults } from './results-store.ts';
import { type Column, type RosterRow, sortedRows, sortingAfterClick } from './roster-order.ts';
import { StudentDetails } from './student-details.tsx';
import { runsOf, type StudentRun, useWatchedRun, watchRun } from './watch-run.ts';

const headings: Record<Column, string> = {
  name: t`Name`,
  questions: t`Questions`,
  challenges: t`Exercises`,
  help: t`Help`,
  score: t`Score`,
  check: checkHeading(),
};

const cellClasses = 'px-3 py-1.5 phone:p-0';
const phoneRowClasses = 'phone:flex phone:flex-wrap phone:items-baseline';

export function RosterView({ scheme, rows }: { scheme: MarkingScheme; rows: readonly RosterRow[] }): JSX.Element {
  const sorting = useClassResults((state) => state.sorting);
  const Arrow = sorting.isDescending ? ArrowDown : ArrowUp;
  return (
    <table aria-label={t`Students`} className="w-full text-left text-prominent phone:block">
      <thead className="top-0 z-10 bg-stage shadow-[inset_0_-1px_var(--line)] phone:block desktop:sticky">
        <tr className={`${phoneRowClasses} phone:justify-between phone:text-small`}>
          {(Object.keys(headings) as Column[]).map((column) => (
            <th
              key={column}
              scope="col"
              className="desktop:first:pl-2"
              aria-sort={sorting.column !== column ? undefined : sorting.isDescending ? 'descending' : 'ascending'}
            >
              <button
                type="button"
                onClick={() => sortRoster(sortingAfterClick(sorting, column))}
                className="flex h-[34px] w-full items-center gap-1 pl-3 font-semibold text-t2 hover:text-t1 phone:h-11 phone:pl-0"
              >
                {headings[column]}
                <Arrow
                  size={14}
                  aria-hidden="true"
                  className={sorting.column === column ? '' : 'invisible phone:hidden'}
                />
              </button>
            </th>
          ))}
          <th scope="col" className="relative phone:hidden">
            <span className="sr-only">{t`Watch`}</span>
          </th>
        </tr>
      </thead>
      <tbody className="phone:block">
        {sortedRows(rows, sorting).map((row) => (
          <StudentRow key={`${row.result.id} ${row.result.name}`} scheme={scheme} row={row} />
        ))}
      </tbody>
    </table>
  );
}

function StudentRow({ scheme, row }: { scheme: MarkingScheme; row: RosterRow }): JSX.Element {
  const { result, grade, remarks } = row;
  const isExpanded = useClassResults(({ expanded }) => expanded.includes(result));
  const wasWatched = useWatchedRun(({ watched }) => watched?.result === result);
  const nameId = useId();
  const counts = countsOf(grade);
  const runs = runsOf(scheme, row);
  const toggle = (): void => setStudentExpanded(result, !isExpanded);
  const Chevron = isExpanded ? ChevronDown : ChevronRight;
  return (
    <>
      <tr
        className={`border-line align-top ${phoneRowClasses} phone:relative phone:gap-x-4 phone:pb-2.5 ${isExpanded ? '' : 'border-b'}`}
      >
        <th scope="row" className="phone:basis-full phone:pr-24">
          <button
            type="button"
            aria-expanded={isExpanded}
            data-begin-here={wasWatched ? '' : undefined}
            onClick={toggle}
            className="relative block w-full min-w-36 py-1.5 pr-2 pl-5 text-left font-[650] wrap-anywhere hover:underline phone:py-3"
          >
            <Chevron size={14} aria-hidden="true" className="absolute left-0.5 mt-[3px] text-t2" />
            <bdi id={nameId}>{result.name}</bdi>
          </button>
        </th>
        <Cell column="questions">{counts.questions > 0 ? `${counts.right}/${counts.questions}` : '–'}</Cell>
        <Cell column="challenges">
          <span className={counts.passed < counts.challenges ? 'text-danger' : ''}>
            {runs.length > 1 ? `${counts.passed}/${counts.challenges}` : runs[0] ? stateText(runs[0].grade.state) : '–'}
          </span>
        </Cell>
        <Cell column="help">
          <span className="inline-block w-max max-w-32 align-top phone:max-w-none">{helpText(counts) || '0'}</span>
        </Cell>
        <Cell column="score">{`${grade.percent}\u00a0%`}</Cell>
        <td className={`${cellClasses} wrap-anywhere desktop:min-w-36`}>
          {remarks.length === 0 && <span className="text-t2">{checkedText(grade)}</span>}
          {remarks.map(({ level, text }) => (
            <p key={text} className={level === 'warning' ? 'text-danger' : 'text-t2'}>
              {text}
            </p>
          ))}
        </td>
        <td className="text-right phone:absolute phone:top-0 phone:right-0">
          <WatchButton runs={runs.filter((run) => run.grade.replay)} describedBy={nameId} />
        </td>
      </tr>
      {isExpanded && (
        <tr className="border-b border-line phone:block">
          <td colSpan={Object.keys(headings).length + 1} className="pt-1 pr-3 pb-4 pl-5 wrap-anywhere phone:block">
            <StudentDetails scheme={scheme} row={row} />
          </td>
        </tr>
      )}
    </>
  );
}

function Cell({ column, children }: { column: Column; children: ReactNode }): JSX.Element {
  return (
    <td className={cellClasses}>
      <span className="text-t2 desktop:hidden">{headings[column]} </span>
      {children}
    </td>
  );
}

function WatchButton({ runs, describedBy }: { runs: readonly StudentRun[]; describedBy: string }): JSX.Element | null {
  const [first] = runs;
  if (!first) return null;
  const buttonProps = {
    variant: 'quiet',
    className: 'font-semibold text-accent!',
    'aria-describedby': describedBy,
  } as const;
  if (runs.length === 1) return <Button {...buttonProps} onClick={() => void watchRun(first)}>{t`Watch`}</Button>;
  const items = runs.map((run) => ({
    id: `${run.item} ${run.grade.step}`,
    label: run.lesson.title,
    description: `${run.lesson.steps[run.grade.step]!.title} · ${stateText(run.grade.state)}`,
    onAction: () => void watchRun(run),
  }));
  return <Menu {...buttonProps} placement="bottom end" sections={[{ items }]}>{t`Watch`}</Menu>;
}
