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
import { sourceOf } from '../../player/sheet/fetch-files.ts';
import { addFiles, useSheet } from '../../player/sheet/sheet-store.ts';
import { showActivityNote } from '../../state/activity/activity.ts';
import { useAttempt } from './use-attempt.ts';

/** Lets a button's label wrap, because one with a path or a host may need two lines. */
export const WRAPS = 'h-auto! min-h-6 max-w-full py-0.5 text-left whitespace-normal!';

interface Props {
  part: SheetPart;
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
  const missing = lack.kind === 'file' ? lack.name : download?.path;
  const offers = missing ? fileOffers(missing, open.sheet, open.saved.document, part) : [];
  const source = sourceOf(lack, part, directory, open);
  const host = source?.host ?? '';
  const privacy = t`Share includes these files, so leave out private ones`;
  const supply = (files: Files, remark: string, folderName?: string): void => {
    addFiles(files, lack.kind === 'repository' ? readClone(['clone', lack.name])?.name : folderName);
    if (remark) showActivityNote(remark);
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
      const [only, another] = Object.values(files);
      const left = skipped.join('; ');
      if (only === undefined) throw new Error(t`Left out: ${left}`);
      // A single file is the missing one, whatever it is called.
      const isTheOne = missing && !name && another === undefined;
      if (!signal.aborted) supply(isTheOne ? { [missing]: only } : files, left && t`Left out: ${left}`, name);
    });
  return (
    <>
      {source && (
        <Button size="small" className={WRAPS} aria-busy={isBusy} onClick={fetchFiles}>
          {isBusy ? t`Loading…` : source.isBeside ? t`Fetch the files beside the sheet` : t`Fetch from ${host}`}
        </Button>
      )}
      {offers.map((offer) => (
        <Button
          key={`${offer.source} ${offer.name}`}
          size="small"
          className={WRAPS}
          onClick={() => supply(offer.files, '')}
        >
          {labelOf(offer)}
        </Button>
      ))}
      {missing && <FileButton size="small" tooltip={privacy} onChoose={choose}>{t`Choose files`}</FileButton>}
      {lack.kind !== 'download' && (
        <FileButton size="small" takes="folder" tooltip={privacy} onChoose={choose}>{t`Choose a folder`}</FileButton>
      )}
      {error && (
        <p role="alert" className="order-last w-full text-danger">
          {error.message}
        </p>
      )}
    </>
  );
}
