/** The form in which the user reviews an imported stack or swarm, before it replaces the cluster. */

import { plural, t } from '@lingui/core/macro';
import { type FormEvent, type JSX, useEffect, useId, useRef } from 'react';
import type { LeftOut } from '../../../protocol/import.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { fieldClass } from '../../components/control-classes.ts';
import { Checkbox } from '../../components/fields.tsx';
import { NameList, type NameRow } from '../../components/name-list.tsx';
import { useDialog } from '../../state/dialog.ts';
import { AssumptionList } from './assumption-list.tsx';
import { Differences } from './differences.tsx';
import { FormFooter } from './form-footer.tsx';
import {
  backToOpen,
  chooseAssumptions,
  chooseMerging,
  chooseStack,
  confirmImport,
  renameStack,
  type Source,
  useImport,
} from './import-state.ts';
import { useOpenDialog } from './open-state.ts';

export function ImportForm(): JSX.Element {
  const { source, plan } = useImport();
  const activity = useOpenDialog((state) => state.progressText);
  const failure = useDialog((state) => state.failure);
  const confirm = useRef<HTMLButtonElement>(null);
  // The control that led to the review has gone, and the focus with it.
  useEffect(() => {
    if (plan && !document.activeElement?.closest('dialog form')) confirm.current?.focus();
  }, [plan]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (plan && !activity) void confirmImport(plan);
  };
  const hint = plan ? t`This replaces the cluster that is running now.` : t`Your files stay in this browser.`;
  return (
    <form onSubmit={submit}>
      {source && <SourceSummary source={source} />}
      <NameField />
      {plan && <Review plan={plan} />}
      <FormFooter failure={failure} hint={activity || hint}>
        <Button onClick={backToOpen}>{t`Back`}</Button>
        <Button ref={confirm} type="submit" variant="primary" aria-busy={activity !== ''} disabled={!plan}>
          {plan?.notes.length ? t`Import anyway` : t`Import`}
        </Button>
      </FormFooter>
    </form>
  );
}

/** Says what was read and from where, and lets the user choose among several stacks. */
function SourceSummary({ source: { files, name, host, stacks, skipped = [] } }: { source: Source }): JSX.Element {
  const stack = useImport((state) => state.stack);
  const merges = useImport((state) => state.merges);
  const group = useId();
  const further = stacks[stack ?? 0]?.slice(1).join(', ');
  const read = plural(Object.keys(files).length, { one: '# file', other: '# files' });
  const origin = host ?? name;
  const list = skipped.join('; ');
  return (
    <div className="my-2 wrap-anywhere">
      <p className="text-small text-t2">
        {origin ? t`Read ${read} from ${origin}.` : t`Read ${read}.`} {list && t`Skipped: ${list}.`}
      </p>
      {stacks.length > 1 && (
        <fieldset className="mt-2 min-w-0">
          <legend className="font-[650]">{t`Choose a stack`}</legend>
          <div className="max-h-28 overflow-y-auto px-1">
            {stacks.map((paths, index) => (
              <label
                key={paths.join()}
                translate="no"
                className="flex items-center gap-2 py-1 font-mono text-small phone:min-h-11"
              >
                <input type="radio" name={group} checked={index === stack} onChange={() => void chooseStack(index)} />
                {paths.join(' + ')}
              </label>
            ))}
          </div>
        </fieldset>
      )}
      {further && (
        <div className="mt-2">
          <Checkbox checked={merges} onChange={(isOn) => void chooseMerging(isOn)} className="gap-2 phone:min-h-11">
            {t`Merge ${further}`}
          </Checkbox>
          <p className="pl-6 text-small text-t2">{t`docker stack deploy reads only the files that you name with -c.`}</p>
        </div>
      )}
    </div>
  );
}

/** The field for the stack's name. It stays while a name is rejected, so that it can be corrected. */
function NameField(): JSX.Element | null {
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

function Review({ plan: { start, notes, leftOut } }: { plan: ImportPlan }): JSX.Element {
  const choices = useImport((state) => state.choices);
  const { stackFiles = [], assumptions = [] } = start.imported ?? {};
  const name = useImport(({ stackName }) => stackName?.trim()) || start.imported?.name;
  const from = stackFiles.join(' + ');
  return (
    <>
      <h3 className="text-large font-bold wrap-anywhere">{name ? t`Stack ${name}, from ${from}` : start.title}</h3>
      {name && (
        <p className="mb-2 text-t2">
          {assumptions.length > 0
            ? t`It needs things that its files do not contain. These are assumed, and you can change them now or later.`
            : t`Nothing had to be assumed.`}
        </p>
      )}
      <AssumptionList assumptions={assumptions} choices={choices} onChange={chooseAssumptions} />
      {leftOut && <LeftOutList leftOut={leftOut} />}
      {notes.length > 0 && <Differences notes={notes} className="border-t border-line pt-2" />}
    </>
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
