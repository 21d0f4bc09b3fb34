/** Opens Markdown as what it is: a lab sheet, or else one of our lessons or assignments. */
import { t } from '@lingui/core/macro';
import { retrying } from '../../../lib/retry.ts';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { readFiles } from '../../components/read-files.ts';
import { openIfSheet, textOf } from '../../player/sheet/received-sheet.ts';
import { newSheet } from '../../player/sheet/saved-sheet.ts';
import { openSheet, reportSheetFailure } from '../../player/sheet/sheet-activity.ts';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';

/** A failure is reported in the dialog that opens sheets. */
export async function openMarkdown(text: string, address = '', name = 'Markdown'): Promise<void> {
  useSheet.setState({ failure: '' });
  if (openIfSheet(text, address, address || name)) return closeDialog();
  const { openLessonOrAssignment } = await retrying(() => import('../../player/homework/received-assignment.ts'));
  const failure = await openLessonOrAssignment(new Blob([text]), address ? new URL(address).host : name);
  if (failure) reportSheetFailure(failure);
  else if (useDialog.getState().dialog !== 'homework') openDialog('lessons');
}

export const openMarkdownFile = (file: Blob, name: string): Promise<void> =>
  textOf(file)
    .then((text) => openMarkdown(text, '', name))
    .catch(reportSheetFailure);

/** Opens the folder's README, or its only Markdown file, with the other files beside it. */
export async function openSheetFolder(chosen: readonly ChosenFile[]): Promise<void> {
  try {
    const { name = '', files } = await readFiles(chosen);
    const texts = Object.keys(files).filter((path) => /\.(md|markdown)$/i.test(path));
    const path = texts.length === 1 ? texts[0] : texts.find((one) => /^readme\.md$/i.test(one));
    if (!path) throw new Error(t`This folder has no README.md. Open the sheet first, and then drop its folder.`);
    await openSheet(newSheet(files[path]!, '', { name, files }));
  } catch (error) {
    reportSheetFailure(error as Error);
  }
}
