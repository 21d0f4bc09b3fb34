/** Opens files, folders and text through the Open dialog. */
import type { Locator, Page } from '@playwright/test';

/** Shows the dialog's first page, whichever dialog is open. */
export async function showOpen(page: Page): Promise<Locator> {
  if (await page.locator('dialog:modal').count()) await page.keyboard.press('Escape');
  const isNarrow = page.viewportSize()!.width < 900;
  await page
    .getByRole('banner')
    .getByRole('button', { name: isNarrow ? 'More' : 'Open', exact: true })
    .click();
  if (isNarrow) await page.getByRole('menuitem', { name: 'Open', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Open', exact: true });
  await dialog.waitFor();
  return dialog;
}

type GivenFile = string | { name: string; text: string };

/** `dialog` is the Open dialog, on its first page. */
export async function chooseIn(dialog: Locator, button: string, file: GivenFile, answer?: string): Promise<void> {
  const chooser = dialog.page().waitForEvent('filechooser');
  await dialog.getByRole('button', { name: button }).click();
  await (await chooser).setFiles(
    typeof file === 'string' ? file : { name: file.name, mimeType: 'text/plain', buffer: Buffer.from(file.text) },
  );
  if (answer) await dialog.getByRole('button', { name: answer }).click();
}

/** A string is a path. `answer` is pressed when the dialog asks what the file is for. */
export const openFile = async (page: Page, file: GivenFile, answer?: string): Promise<void> =>
  chooseIn(await showOpen(page), 'Choose files', file, answer);

export const openFolder = async (page: Page, path: string, answer?: string): Promise<void> =>
  chooseIn(await showOpen(page), 'Choose a folder', path, answer);

export async function openText(page: Page, text: string): Promise<void> {
  const dialog = await showOpen(page);
  await dialog.getByRole('textbox').fill(text);
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
}
