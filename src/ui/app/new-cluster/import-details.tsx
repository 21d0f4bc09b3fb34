/** The folded part of an import's review: the stack's name, the assumptions, and what is left out or will differ. */
import { plural, t } from '@lingui/core/macro';
import { ChevronRight } from 'lucide-react';
import { type JSX, useId } from 'react';
import type { LeftOut } from '../../../protocol/import.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { fieldClass } from '../../components/control-classes.ts';
import { NameList, type NameRow } from '../../components/name-list.tsx';
import { AssumptionList } from './assumption-list.tsx';
import { Differences } from './differences.tsx';
import { chooseAssumptions, renameStack, useImport } from './import-state.ts';

export function ImportDetails({ plan: { start, notes, leftOut, needsName } }: { plan: ImportPlan }): JSX.Element {
  const choices = useImport((state) => state.choices);
  const source = useImport((state) => state.source);
  const { assumptions = [] } = start.imported ?? {};
  const { unused = [], ignored = [], credentials = [] } = leftOut ?? {};
  const files = unused.length + ignored.length + credentials.length + (source?.unread?.length ?? 0);
  const differences = new Set(notes).size;
  const summary = [
    assumptions.length > 0 && plural(assumptions.length, { one: '# assumption', other: '# assumptions' }),
    differences > 0 && plural(differences, { one: '# note', other: '# notes' }),
    files > 0 && plural(files, { one: '# file that is left out', other: '# files that are left out' }),
  ].filter(Boolean);
  const skipped = source?.skipped?.join('; ');
  return (
    <details open={needsName} className="group/details">
      <summary className="flex cursor-pointer list-none items-center gap-2 py-3 text-small text-t2 hover:text-t1 [&::-webkit-details-marker]:hidden">
        <ChevronRight aria-hidden="true" size={16} className="shrink-0 group-open/details:rotate-90" />
        {summary.join(', ') || t`Nothing had to be assumed.`}
      </summary>
      <NameField />
      <AssumptionList assumptions={assumptions} choices={choices} onChange={chooseAssumptions} />
      {leftOut && <LeftOutList leftOut={leftOut} />}
      {skipped && <p className="pb-2 text-small text-t2 wrap-anywhere">{t`Skipped: ${skipped}.`}</p>}
      {notes.length > 0 && <Differences notes={notes} className="border-t border-line pt-2" />}
    </details>
  );
}

/** The field for the stack's name. It stays while a name is rejected, so that it can be corrected. */
export function NameField(): JSX.Element | null {
  const name = useImport(({ stackName, plan }) => stackName ?? plan?.start.imported?.name);
  const [id, hintId] = [useId(), useId()];
  if (name === undefined) return null;
  const prefix = `${name.trim()}_`;
  return (
    <div className="my-2 flex flex-wrap items-center gap-x-2">
      <label htmlFor={id} className="font-[650]">{t`Stack name`}</label>
      <input
        id={id}
        required
        maxLength={61}
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        aria-describedby={hintId}
        value={name}
        onChange={({ target }) => renameStack(target.value)}
        className={`${fieldClass} h-8 w-64 max-w-full font-mono phone:h-11`}
      />
      <p id={hintId} className="w-full text-small text-t2 wrap-anywhere">
        {t`Each service's name begins with “${prefix}”. Your files may rely on that.`}
      </p>
    </div>
  );
}

function LeftOutList({ leftOut }: { leftOut: LeftOut }): JSX.Element | null {
  const rows: NameRow[] = [
    [t`Possible credentials`, leftOut.credentials],
    [t`Named in .gitignore or .dockerignore`, leftOut.ignored],
    [t`Replaced by a placeholder`, leftOut.placeholders],
    [t`Unused variables`, leftOut.variables],
    [t`Unused files`, leftOut.unused],
  ];
  if (rows.every(([, names]) => names.length === 0)) return null;
  return (
    <div className="border-t border-line py-2">
      <p className="text-small font-semibold">{t`Left out, and neither saved nor shared:`}</p>
      <NameList name={t`Left out`} rows={rows} />
    </div>
  );
}
