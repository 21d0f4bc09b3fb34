/** Tests a lesson file for its author by playing its solution, and lists the problems found. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import type { LessonProblem } from '../../../protocol/lesson-problem.ts';
import { Button } from '../../components/button.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { call } from '../../state/worker-client.ts';

interface Props {
  title: string;
  file: string;
  onGoTo?: (line: number) => void;
  onPassed?: (file: string) => void;
}

export function PlaytestReport({ title, file, onGoTo, onPassed }: Props): JSX.Element {
  const problems = usePlaytest(file);
  const isPassed = problems?.length === 0;
  useEffect(() => {
    if (isPassed) onPassed?.(file);
  }, [isPassed, onPassed, file]);
  const outcome = isPassed ? t`The solution of “${title}” works.` : t`Playing “${title}” showed problems:`;
  return (
    <div aria-live="polite" className="max-h-[30dvh] basis-full overflow-y-auto text-small wrap-anywhere">
      <p className="text-t2">{problems ? outcome : t`Playing the solution of “${title}”…`}</p>
      <ul className="empty:hidden">
        {[...(problems ?? []).entries()].map(([index, { line, message }]) => (
          <li key={index} className={`${dangerNote} my-1.5`}>
            <WithCode text={message} />{' '}
            {onGoTo && line !== null && (
              <Button size="small" onClick={() => onGoTo(line)}>{t`Go to line ${line}`}</Button>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Plays the solution in the worker. Returns the problems found, or null while it runs. Unmounting cancels it. */
function usePlaytest(file: string): readonly LessonProblem[] | null {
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
