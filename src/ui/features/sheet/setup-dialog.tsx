/**
 * The "Hosts and files" dialog of a lab sheet (an imported tutorial). The user sets the hosts, and supplies a folder in
 * place of a repository that the sheet would clone. Submitting restarts the sheet.
 */
import { plural, t } from '@lingui/core/macro';
import { FolderOpen } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { exampleProjects } from '../../../content/examples/example-files.ts';
import type { SheetSetup } from '../../../course/sheets/sheet.ts';
import { Button } from '../../components/button.tsx';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { lineField } from '../../components/control-classes.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Form, SelectField, verbatim } from '../../components/fields.tsx';
import { FileButton } from '../../components/file-button.tsx';
import { Menu } from '../../components/menu.tsx';
import { readFiles } from '../../components/read-files.ts';
import { TextField } from '../../player/controls/editor-fields.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import type { SavedSheet } from '../../player/sheet/saved-sheet.ts';
import { restartSheet } from '../../player/sheet/sheet-activity.ts';
import { offerFiles, useSheet } from '../../player/sheet/sheet-store.ts';
import { expandPanel } from '../../state/dock.ts';

/** Opens the dialog, which is shown while `offeredFiles` is not null. `chosen` are files to preload into it. */
export function openSetup(chosen: readonly ChosenFile[] = []): void {
  offerFiles(chosen);
  expandPanel('lesson');
}

const close = (): void => offerFiles(null);

const START_LABELS: Record<SheetSetup['start'], string> = {
  hosts: t`Hosts that are in no swarm yet`,
  swarm: t`A running swarm`,
  laptop: t`Only a laptop: the sheet creates its machines`,
};

interface Props {
  saved: SavedSheet;
  setup: SheetSetup;
}

export function SetupDialog(props: Props): JSX.Element | null {
  const chosen = useSheet((state) => state.offeredFiles);
  return chosen && <SetupForm {...props} chosen={chosen} />;
}

function SetupForm({ saved, setup, chosen }: Props & { chosen: readonly ChosenFile[] }): JSX.Element {
  const [start, setStart] = useState(setup.start);
  const [names, setNames] = useState(setup.hosts.join(' '));
  const [{ folder, skipped }, setFolderState] = useState({ folder: saved.document.folder, skipped: '' });
  const [failure, setFailure] = useState('');
  useEffect(() => {
    if (chosen.length === 0) return;
    readFiles(chosen).then(
      // A chosen folder has a `name` and replaces the current one. Single files are added to the current one.
      ({ name, files, skipped: left }) =>
        setFolderState(({ folder: old }) => ({
          folder: name ? { name, files } : { name: old?.name ?? '', files: { ...old?.files, ...files } },
          skipped: left.join('; '),
        })),
      ({ message }: Error) => setFailure(message),
    );
  }, [chosen]);
  const submit = (): void => {
    const hosts = names.split(/[\s,]+/).filter(Boolean);
    const isChanged = start !== setup.start || hosts.join() !== setup.hosts.join();
    const document = { ...saved.document, folder, ...(isChanged && { setup: { start, hosts } }) };
    restartSheet({ ...saved, document }).catch(({ message }: Error) => setFailure(message));
  };
  const examples = Object.entries(exampleProjects).map(([name, files]) => ({
    label: name,
    isName: true,
    onAction: () => setFolderState({ folder: { name, files }, skipped: '' }),
  }));
  const removeFolder = (): void => setFolderState({ folder: undefined, skipped: '' });
  const count = Object.keys(folder?.files ?? {}).length;
  return (
    <Dialog title={t`Hosts and files`} onClose={close} width="w-[520px]">
      <Form onSubmit={submit} className="grid grid-cols-1 gap-2.5">
        <SelectField
          label={t`The sheet starts with`}
          value={start}
          options={Object.entries(START_LABELS)}
          onChange={(chosen) => setStart(chosen as SheetSetup['start'])}
        />
        <TextField
          label={t`Host names, separated by spaces`}
          {...verbatim}
          maxLength={undefined}
          value={names}
          disabled={start === 'laptop'}
          onChange={setNames}
          className={`${lineField} w-full font-mono`}
        />
        <p className="text-small text-t2">
          {t`The hosts have no internet. If the sheet clones a repository, choose your copy of it, or drop it here. Share includes all its files, so leave out private ones.`}
        </p>
        <div className="flex flex-wrap items-center gap-2">
          <FileButton takes="folder" icon={FolderOpen} onChoose={openSetup}>{t`Choose a folder`}</FileButton>
          <Menu sections={[{ items: examples }]}>{t`Use a scenario's files`}</Menu>
          <span role="status" className="wrap-anywhere">
            {folder && (
              <>
                <b translate="no">{folder.name}</b> {plural(count, { one: '# file', other: '# files' })}
              </>
            )}
          </span>
          {folder && <Button variant="quiet" onClick={removeFolder}>{t`Remove`}</Button>}
        </div>
        {skipped && <p className="text-small text-t2 wrap-anywhere">{t`Left out: ${skipped}`}</p>}
        <Failure message={failure} />
        <div className="flex justify-end gap-2">
          <Button variant="quiet" onClick={close}>{t`Cancel`}</Button>
          <Button data-destructive variant="primary" type="submit">{t`Start over with these`}</Button>
        </div>
      </Form>
    </Dialog>
  );
}
