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
import { Button } from '../../components/button.tsx';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { FileButton } from '../../components/file-button.tsx';
import { readFiles } from '../../components/read-files.ts';
import { findFileSource } from '../../player/sheet/fetch-files.ts';
import { addFiles, useSheet } from '../../player/sheet/sheet-store.ts';
import { showActivityNote } from '../../state/activity/activity.ts';
import { useAttempt } from './use-attempt.ts';

/** Lets a button's label wrap, because one with a path or a host may need two lines. */
export const WRAPPING_BUTTON = 'h-auto! min-h-6 max-w-full py-0.5 text-left whitespace-normal!';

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
  const { isBusy, error, attempt } = useAttempt();
  const download = splitCommands(part.text)
    .map(downloadOf)
    .find((one) => one?.url === lack.name);
  const missingPath = lack.kind === 'file' ? lack.name : download?.path;
  const offers = missingPath ? fileOffers(missingPath, open.sheet, open.saved.document, part) : [];
  const source = findFileSource(lack, part, directory, open);
  const host = source?.host ?? '';
  const privacyHint = t`Share includes these files, so leave out private ones`;
  const supply = (files: Files, note: string, folderName?: string): void => {
    addFiles(files, lack.kind === 'repository' ? readClone(['clone', lack.name])?.name : folderName);
    if (note) showActivityNote(note);
    onSupplied();
  };
  const fetchFiles = (): void =>
    attempt(async (signal) => {
      const { files, skipped } = await source!.fetch(signal);
      if (!signal.aborted) supply(files, skipped.slice(0, 3).join(' '));
    });
  const choose = (chosen: ChosenFile[]): void =>
    attempt(async (signal) => {
      const { name, files, skipped } = await readFiles(chosen);
      const [firstFile, secondFile] = Object.values(files);
      const left = skipped.join('; ');
      if (firstFile === undefined) throw new Error(t`Left out: ${left}`);
      // A single file is the missing one, whatever it is called.
      const isMissingFile = missingPath && !name && secondFile === undefined;
      if (!signal.aborted)
        supply(isMissingFile ? { [missingPath]: firstFile } : files, left && t`Left out: ${left}`, name);
    });
  return (
    <>
      {source && (
        <Button size="small" className={WRAPPING_BUTTON} aria-busy={isBusy} onClick={fetchFiles}>
          {isBusy ? t`Loading…` : source.isBeside ? t`Fetch the files beside the sheet` : t`Fetch from ${host}`}
        </Button>
      )}
      {offers.map((offer) => (
        <Button
          key={`${offer.source} ${offer.name}`}
          size="small"
          className={WRAPPING_BUTTON}
          onClick={() => supply(offer.files, '')}
        >
          {labelOf(offer)}
        </Button>
      ))}
      {missingPath && <FileButton size="small" tooltip={privacyHint} onChoose={choose}>{t`Choose files`}</FileButton>}
      {lack.kind !== 'download' && (
        <FileButton
          size="small"
          takes="folder"
          tooltip={privacyHint}
          onChoose={choose}
        >{t`Choose a folder`}</FileButton>
      )}
      {error && (
        <p role="alert" className="order-last w-full text-danger">
          {error.message}
        </p>
      )}
    </>
  );
}
