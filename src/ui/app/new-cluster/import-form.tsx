/** Imports a stack from text, files, a folder or an address, or a real swarm from what docker prints about it. */

import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { Files, FolderOpen, Link } from 'lucide-react';
import { type FormEvent, type JSX, useEffect, useId, useRef } from 'react';
import type { LeftOut } from '../../../protocol/import.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { FileButton } from '../../components/file-button.tsx';
import { NameList, type NameRow } from '../../components/name-list.tsx';
import { openDialog } from '../../state/dialog.ts';
import { AssumptionList, fieldLook } from './assumption-list.tsx';
import { Differences } from './differences.tsx';
import { FormFooter } from './form-footer.tsx';
import {
  cancelImport,
  chooseStack,
  confirmImport,
  forgetSource,
  importAddresses,
  importFiles,
  importLinkedStack,
  importText,
  type Source,
  useImport,
} from './import-state.ts';

const COMMANDS = [
  'docker node inspect $(docker node ls -q)',
  'docker service inspect $(docker service ls -q)',
  'docker network inspect $(docker network ls -qf driver=overlay)',
];

export function ImportForm(): JSX.Element {
  const { text, source, plan, failure, activity } = useImport();
  useEffect(() => void importLinkedStack(), []);
  const hasStacks = source !== null && source.stacks.length > 0;
  const isFirstStep = !plan && !hasStacks;
  const confirm = useRef<HTMLButtonElement>(null);
  // The control that led to the review has gone, and the focus with it.
  useEffect(() => {
    if (plan && !document.activeElement?.closest('dialog form')) confirm.current?.focus();
  }, [plan]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!activity) void (plan ? confirmImport(plan) : importText());
  };
  const back = (): void => {
    if (!isFirstStep) return forgetSource();
    cancelImport();
    openDialog('starts');
  };
  const hint = plan ? t`This replaces the cluster that is running now.` : t`Your files stay in this browser.`;
  return (
    <form onSubmit={submit}>
      {isFirstStep && <SourceFields />}
      {source && <SourceSummary source={source} />}
      {plan && <Review plan={plan} />}
      <FormFooter failure={failure} hint={activity || hint}>
        <Button onClick={back}>{t`Back`}</Button>
        <Button
          ref={confirm}
          type="submit"
          variant="primary"
          aria-busy={activity !== ''}
          disabled={!plan && (hasStacks || text.trim() === '')}
        >
          {plan?.notes.length ? t`Import anyway` : t`Import`}
        </Button>
      </FormFooter>
    </form>
  );
}

const importChosen = (files: ChosenFile[]): void => void importFiles(Promise.resolve(files));

function SourceFields(): JSX.Element {
  const { text, address, activity } = useImport();
  const id = useId();
  const textField = useRef<HTMLTextAreaElement>(null);
  const addressField = useRef<HTMLInputElement>(null);
  const hasAddress = address !== null;
  useEffect(() => (hasAddress ? addressField : textField).current?.focus(), [hasAddress]);
  const fetchAddress = (): void => {
    if (address?.trim()) void importAddresses(address.trim().split(/\s+/));
  };
  return (
    <div className="flex flex-col gap-2">
      <div className="rounded-card border border-dashed border-line2 p-3">
        <p className="mb-2 text-t2">
          <Trans>
            Drop a stack file or its folder here. Its <code translate="no">.env</code>, configs and override files are
            used, and whatever is missing is supplied and listed.
          </Trans>
        </p>
        <div className="flex flex-wrap gap-2">
          <FileButton icon={Files} onChoose={importChosen}>{t`Choose files`}</FileButton>
          <FileButton icon={FolderOpen} onChoose={importChosen} takes="folder">{t`Choose a folder`}</FileButton>
          <Button
            icon={Link}
            aria-expanded={hasAddress}
            onClick={() => useImport.setState({ address: hasAddress ? null : '', failure: '' })}
          >
            {t`From an address`}
          </Button>
        </div>
        {hasAddress && (
          <div className="mt-2 flex gap-2">
            <input
              ref={addressField}
              aria-label={t`Address of the stack file`}
              placeholder="https://github.com/OWNER/REPOSITORY/blob/main/stack.yml"
              inputMode="url"
              autoCapitalize="off"
              spellCheck={false}
              value={address}
              onChange={(event) => useImport.setState({ address: event.target.value, failure: '' })}
              onKeyDown={(event) => {
                if (event.key !== 'Enter') return;
                event.preventDefault();
                fetchAddress();
              }}
              className={`${fieldLook} h-8 min-w-0 flex-1 font-mono text-small phone:h-11`}
            />
            <Button disabled={address.trim() === ''} onClick={fetchAddress}>{t`Fetch`}</Button>
          </div>
        )}
      </div>
      <label htmlFor={id} className="mt-1 text-t2">
        <Trans>
          Or paste a Compose file, the output of <code translate="no">docker node ls</code> and{' '}
          <code translate="no">docker service ls</code>, or the output of the commands below.
        </Trans>
      </label>
      <textarea
        ref={textField}
        id={id}
        value={text}
        readOnly={activity !== ''}
        onChange={(event) => useImport.setState({ text: event.target.value, failure: '' })}
        rows={7}
        spellCheck={false}
        className={`${fieldLook} w-full py-2 font-mono text-caption`}
      />
      <pre
        translate="no"
        className="rounded-control bg-raise p-2 font-mono text-caption whitespace-pre-wrap select-all"
      >
        {COMMANDS.join('\n')}
      </pre>
    </div>
  );
}

/** Says what was read and from where, and lets the user choose among several stacks. */
function SourceSummary({ source: { files, name, host, stacks, skipped = [] } }: { source: Source }): JSX.Element {
  const stack = useImport((state) => state.stack);
  const group = useId();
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
    </div>
  );
}

function Review({ plan: { start, notes, leftOut } }: { plan: ImportPlan }): JSX.Element {
  const choices = useImport((state) => state.choices);
  const { name, stackFiles = [], assumptions = [] } = start.imported ?? {};
  const from = stackFiles.join(' + ');
  return (
    <>
      <h3 className="text-large font-bold wrap-anywhere">{name ? t`Stack ${name}, from ${from}` : start.title}</h3>
      {name && (
        <p className="mb-2 text-t2">
          {assumptions.length > 0
            ? t`It needs things that its files do not contain. These are assumed, and you can change them now or later.`
            : t`Its files contain everything that it needs.`}
        </p>
      )}
      <AssumptionList
        assumptions={assumptions}
        choices={choices}
        onChange={(changed) => useImport.setState({ choices: changed })}
      />
      {leftOut && <LeftOutList leftOut={leftOut} />}
      {notes.length > 0 && <Differences notes={notes} className="border-t border-line pt-2" />}
    </>
  );
}

function LeftOutList({ leftOut }: { leftOut: LeftOut }): JSX.Element | null {
  const rows: NameRow[] = [
    [t`Possible credentials`, leftOut.credentials],
    [t`Named in .gitignore`, leftOut.ignored],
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
