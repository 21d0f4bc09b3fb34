/** The side panel while two clusters are compared: its title, suggested actions, and a table of the differences. */

import { plural, t } from '@lingui/core/macro';
import { useMemo, useState } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { Code } from '../../components/code.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { singlePress } from '../../components/single-press.ts';
import { dangerNote } from '../../components/surfaces.ts';
import { TableHead } from '../../components/table-head.tsx';
import { leaveActivity } from '../../state/activity/switching.ts';
import { applyComparisonAction, selectBoth, setMirrored, useComparison } from '../../state/comparison.ts';
import { type Difference, differences } from './differences.ts';

/** Further differences are only counted. */
const MAX_ROWS = 40;

export default function ComparePanel() {
  const active = useComparison((state) => state.active);
  const both = useComparison((state) => state.both);
  if (!active) return null;
  return (
    <section aria-label={t`Comparison`} className="flex min-h-0 flex-1 flex-col">
      <header className="flex items-start gap-3 px-5 pt-3 phone:px-[14px] phone:pt-0">
        <div className="min-w-0 flex-1">
          <h2 className="text-heading font-[650]">{active.title}</h2>
          <p className="text-small text-t2">{active.about}</p>
        </div>
        <CloseButton aria-label={t`End the comparison`} onClick={() => void leaveActivity()} className="-mr-2" />
      </header>
      <ScrollRegion
        name={t`Actions and differences`}
        className="min-h-0 flex-1 overflow-y-auto px-5 pb-3 phone:px-[14px]"
      >
        <Checkbox
          className="mt-2 min-h-6 gap-2 text-small text-t2 phone:min-h-11"
          checked={both}
          onChange={(isChecked) => void setMirrored(isChecked)}
          isNeutral
        >
          {t`Apply my actions to both sides`}
        </Checkbox>
        <SuggestedActions />
        <RightSideFailure />
        <DifferenceList left={active.left} right={active.right} />
      </ScrollRegion>
    </section>
  );
}

function SuggestedActions() {
  const moves = useComparison((state) => state.active?.moves ?? []);
  const [runningLabel, setRunningLabel] = useState('');
  if (moves.length === 0) return null;
  return (
    <fieldset aria-label={t`Suggested actions`} className="mt-2 flex min-w-0 flex-wrap gap-1.5">
      {moves.map((move) => (
        <Button
          key={move.label}
          size="small"
          {...singlePress}
          disabled={runningLabel === move.label}
          onClick={() => {
            setRunningLabel(move.label);
            void applyComparisonAction(move).finally(() => setRunningLabel(''));
          }}
        >
          {move.label}
        </Button>
      ))}
    </fieldset>
  );
}

/** Commands are repeated on the right cluster. This shows the output of the last one if it failed there. */
function RightSideFailure() {
  const repeated = useComparison((state) => state.repeated);
  const right = useComparison((state) => state.active?.right ?? '');
  if (!repeated || repeated.exit === 0) return null;
  return (
    <p role="status" className={`${dangerNote} mt-2 text-small`}>
      <b className="font-[650]">{t`The command failed on the side “${right}”:`}</b>{' '}
      <Code className="font-mono break-words">{repeated.screen.trim() || `exit ${repeated.exit}`}</Code>
    </p>
  );
}

function DifferenceList({ left, right }: { left: string; right: string }) {
  const snapshots = useComparison((state) => state.snapshots);
  const rows = useMemo(() => snapshots && differences(snapshots.left, snapshots.right), [snapshots]);
  if (!rows) return null;
  const count = rows.length;
  const hidden = count - MAX_ROWS;
  return (
    <>
      <h3 className="mt-3 text-body font-[650]" aria-live="polite">
        {count === 0 ? t`No differences` : plural(count, { one: '# difference', other: '# differences' })}
      </h3>
      {count > 0 && (
        <table className="mt-1 w-full table-fixed border-collapse text-small">
          <TableHead columns={[t`Subject`, left, right]} className="text-t3 first:w-[27%]" />
          <tbody>
            {rows.slice(0, MAX_ROWS).map((one) => (
              <DifferenceRow key={one.what} difference={one} />
            ))}
          </tbody>
        </table>
      )}
      {hidden > 0 && <p className="text-small text-t3">{t`+${hidden} more`}</p>}
    </>
  );
}

function DifferenceRow({ difference }: { difference: Difference }) {
  const { what, left, right, refs } = difference;
  return (
    <tr className="border-t border-line align-top">
      <th scope="row" className="py-[3px] pr-2 text-left font-[650] break-words">
        {refs?.left || refs?.right ? (
          <button
            type="button"
            onClick={() => selectBoth(refs)}
            className="text-left underline decoration-line2 underline-offset-2 hover:decoration-t1"
          >
            {what}
          </button>
        ) : (
          what
        )}
      </th>
      <td className="py-[3px] pr-2 break-words text-t2">{left}</td>
      <td className="py-[3px] break-words text-t2">{right}</td>
    </tr>
  );
}
