/**
 * Offers ways to supply a file that a command of a lab sheet (an imported tutorial) is missing. The files are added to
 * the sheet's folder, so that Start over and Share include them.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { type FileOffer, type Files, fileOffers } from '../../../course/sheets/running/file-offers.ts';
import { downloadOf } from '../../../course/sheets/running/missing-dependencies.ts';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { readClone } from '../../../protocol/repositories.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { FileButton } from '../../components/file-button.tsx';
import { readFiles } from '../../components/read-files.ts';
import { useAttempt } from '../../components/use-attempt.ts';
import { findFileSource } from '../../player/sheet/fetch-files.ts';
import { addFiles, useSheet } from '../../player/sheet/sheet-store.ts';
import { showActivityNote, useActivity } from '../../state/activity/activity.ts';
import { RemedyButton, RemedyFailure } from './remedy-parts.tsx';

interface Props {
  part: SheetPart;
  /** The missing file, repository or download. */
  lack: Lack;
  /** The working directory in which the command ran. */
  directory: string;
  onSupplied(): void;
}

function labelOf({ source, name }: FileOffer): string {
  if (source === 'ours') return t`Use our version of ${name}`;
  return source === 'folder' ? t`Use ${name} from the folder` : t`Use the listing “${name}…”`;
}

export function FileRemedies({ part, lack, directory, onSupplied }: Props): JSX.Element {
  const open = useSheet((state) => state.open)!;
  const { isBusy, failure, attempt } = useAttempt();
  // The signal aborts when the sheet is closed.
  const signal = useActivity((state) => state.signal);
  const download = splitCommands(part.text)
    .map(downloadOf)
    .find((one) => one?.url === lack.name);
  const missingPath = lack.kind === 'file' ? lack.name : download?.path;
  const offers = missingPath ? fileOffers(missingPath, open.sheet, open.saved.document, part) : [];
  const source = findFileSource(lack, part, directory, open);
  const host = source?.host ?? '';
  const supply = (files: Files, note: string, folderName?: string): void => {
    addFiles(files, lack.kind === 'repository' ? readClone(['clone', lack.name])?.name : folderName);
    if (note) showActivityNote(note);
    onSupplied();
  };
  const fetchFiles = (): void =>
    attempt(async () => {
      const { files, skipped } = await source!.fetch(signal);
      if (!signal.aborted) supply(files, skipped.slice(0, 3).join(' '));
    });
  const choose = (chosen: ChosenFile[]): void =>
    attempt(async () => {
      const { name, files, skipped } = await readFiles(chosen);
      const [firstFile, secondFile] = Object.values(files);
      const left = skipped.join('; ');
      if (firstFile === undefined) throw new Error(t`Left out: ${left}`);
      // A single file is the missing one, whatever it is called.
      const isMissingFile = missingPath && !name && secondFile === undefined;
      if (!signal.aborted)
        supply(isMissingFile ? { [missingPath]: firstFile } : files, left && t`Left out: ${left}`, name);
    });
  const chooser = {
    size: 'small',
    tooltip: t`Share includes these files, so leave out private ones`,
    onChoose: choose,
  } as const;
  return (
    <>
      {source && (
        <RemedyButton aria-busy={isBusy} onClick={fetchFiles}>
          {isBusy ? t`Loading…` : source.isBeside ? t`Fetch the files beside the sheet` : t`Fetch from ${host}`}
        </RemedyButton>
      )}
      {offers.map((offer) => (
        <RemedyButton key={`${offer.source} ${offer.name}`} onClick={() => supply(offer.files, '')}>
          {labelOf(offer)}
        </RemedyButton>
      ))}
      {missingPath && <FileButton {...chooser}>{t`Choose files`}</FileButton>}
      {lack.kind !== 'download' && <FileButton {...chooser} takes="folder">{t`Choose a folder`}</FileButton>}
      <RemedyFailure message={failure} />
    </>
  );
}
