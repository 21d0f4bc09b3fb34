/** Hides the sharing controls until the teacher's own lessons pass an automatic playtest, or the teacher insists. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useCallback, useState } from 'react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { Button } from '../../../components/button.tsx';
import { forSharing } from '../../../player/homework/own-assignments.ts';
import { PlaytestReport } from '../../../player/playtest/playtest-report.tsx';
import { factsOf } from './assignment-edits.ts';

export function PlaytestGate({ assignment, children }: { assignment: Assignment; children: ReactNode }): JSX.Element {
  const [passed, setPassed] = useState<readonly string[]>([]);
  const [isForced, setForced] = useState(false);
  const pass = useCallback((file: string) => setPassed((files) => [...files, file]), []);
  const own = forSharing(assignment).items.flatMap(({ id, source }) => (source === undefined ? [] : [{ id, source }]));
  return (
    <>
      {own.map((item) => (
        <PlaytestReport key={item.id} title={factsOf(item).title} file={item.source} onPassed={pass} />
      ))}
      {isForced || own.every(({ source }) => passed.includes(source)) ? (
        children
      ) : (
        <Button onClick={() => setForced(true)}>{t`Share anyway`}</Button>
      )}
    </>
  );
}
