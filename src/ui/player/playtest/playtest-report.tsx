/** Tests a lesson file for its author by playing its solution, and lists the problems found. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import { Button } from '../../components/button.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { usePlaytest } from './use-playtest.ts';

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
