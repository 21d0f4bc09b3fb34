/** Lists the diagnostics of the file in front as docker would print them, and the errors in other files. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { EditorProblem } from '../../../protocol/editor.ts';
import { well } from '../../components/surfaces.ts';
import { chooseFile, useWorkspace } from '../../state/workspace.ts';

export function Problems({ file, problems }: { file: string; problems: readonly EditorProblem[] }): JSX.Element {
  const elsewhere = Object.values(useWorkspace((state) => state.marks))
    .flat()
    .flatMap(({ message, ...place }) =>
      message && place.file !== file ? { ...place, message, severity: 'error' as const } : [],
    );
  const all = [...elsewhere, ...problems.map((problem) => ({ ...problem, file }))];
  const givesWay = all.every(({ severity }) => severity !== 'error');
  return (
    <ul
      aria-label={t`Problems`}
      aria-live="polite"
      className={`mx-3 max-h-[26%] flex-none overflow-y-auto text-small ${all.length > 0 ? `${well} mt-2 py-1` : ''} ${givesWay ? 'group-has-data-needs-room/workspace:hidden' : ''}`}
    >
      {all.map(({ file: name, line, severity, message }, index) => (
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
              <span translate="no">{message}</span>
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
