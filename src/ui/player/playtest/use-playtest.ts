/** Runs a playtest in the worker: it plays a lesson file's solution. Unmounting cancels it. */
import { t } from '@lingui/core/macro';
import { useEffect, useState } from 'react';
import type { LessonProblem } from '../../../protocol/lesson-problem.ts';
import { call } from '../../state/worker-client.ts';

/** Returns the problems found, or null while the playtest runs. */
export function usePlaytest(file: string): readonly LessonProblem[] | null {
  const [played, setPlayed] = useState<{ file: string; problems: LessonProblem[] | null } | null>(null);
  useEffect(() => {
    const run = Math.random().toString(36);
    let isAwaited = true;
    const finish = (problems: LessonProblem[] | null): void => {
      if (isAwaited) setPlayed({ file, problems });
      isAwaited = false;
    };
    call({ call: 'playtest', run, file }).then(
      ({ problems }) => finish(problems),
      ({ message: reason }: Error) => finish([{ line: null, message: t`The lesson could not be played: ${reason}` }]),
    );
    return () => {
      if (isAwaited) void call({ call: 'cancel-playtest', run });
      isAwaited = false;
    };
  }, [file]);
  return played?.file === file ? played.problems : null;
}
