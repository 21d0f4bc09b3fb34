/** Hides the sharing controls until the teacher's own lessons pass an automatic playtest, or the teacher insists. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useCallback, useState } from 'react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { Button } from '../../../components/button.tsx';
import { forSharing } from '../../../player/homework/own-assignments.ts';
import { PlaytestReport } from '../../../player/playtest/playtest-report.tsx';
import { parsedItemOf } from './assignment-edits.ts';

export function PlaytestGate({ assignment, children }: { assignment: Assignment; children: ReactNode }): JSX.Element {
  const [passed, setPassed] = useState<readonly string[]>([]);
  const [isForced, setForced] = useState(false);
  const markPassed = useCallback((file: string) => setPassed((files) => [...files, file]), []);
  const customItems = forSharing(assignment).items.flatMap(({ id, source }) =>
    source === undefined ? [] : [{ id, source }],
  );
  return (
    <>
      {customItems.map((item) => (
        <PlaytestReport key={item.id} title={parsedItemOf(item).title} file={item.source} onPassed={markPassed} />
      ))}
      {isForced || customItems.every(({ source }) => passed.includes(source)) ? (
        children
      ) : (
        <Button onClick={() => setForced(true)}>{t`Share anyway`}</Button>
      )}
    </>
  );
}
