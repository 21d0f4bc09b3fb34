/** Lists the diagnostics of the file in front as docker would print them, each after its explanation, and the errors in other files. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { EditorProblem } from '../../../protocol/editor.ts';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { useHelpLimits } from '../../state/findings.ts';
import { chooseFile, useWorkspace } from '../../state/workspace.ts';
import { explanationOfProblem } from './problem-text.ts';

export function Problems({ file, problems }: { file: string; problems: readonly EditorProblem[] }): JSX.Element {
  const elsewhere = Object.values(useWorkspace((state) => state.marks))
    .flat()
    .flatMap(({ message, ...place }) =>
      message && place.file !== file ? { ...place, message, severity: 'error' as const } : [],
    );
  const all = [...elsewhere, ...problems.map((problem) => ({ ...problem, file }))];
  const isWithheld = useHelpLimits(({ areHidden, isGraded }) => areHidden || isGraded);
  const explained = all.map((one) => ({ ...one, explanation: isWithheld ? '' : explanationOfProblem(one) }));
  const givesWay = all.every(({ severity }) => severity !== 'error');
  return (
    <ul
      aria-label={t`Problems`}
      aria-live="polite"
      className={`mx-3 max-h-[26%] flex-none overflow-y-auto text-small ${all.length > 0 ? `${well} mt-2 py-1` : ''} ${givesWay ? 'group-has-data-needs-room/workspace:hidden' : ''}`}
    >
      {explained.map(({ file: name, line, severity, message, explanation }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list is always replaced as a whole.
        <li key={index}>
          <button
            type="button"
            onClick={() => chooseFile(name, { line })}
            className="flex w-full gap-2 px-3 py-1 text-left hover:bg-raise"
          >
            <span aria-hidden="true" className={`w-3 flex-none font-bold ${severity === 'error' ? 'text-danger' : ''}`}>
              {severity === 'error' ? '✕' : '!'}
            </span>
            <span className="sr-only">{severity === 'error' ? t`Error` : t`Warning`}, </span>
            <span className={`min-w-0 wrap-anywhere whitespace-pre-wrap ${severity === 'error' ? '' : 'text-t2'}`}>
              <span className="mr-2 font-semibold">{name === file ? t`line ${line}` : `${name}:${line}`}</span>
              <WithCode text={explanation} />
              <span translate="no" className={explanation && 'block text-t2'}>
                {message}
              </span>
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
