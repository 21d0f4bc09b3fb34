/** The Share dialog. */
import type { Page } from '@playwright/test';

/** Opens the dialog's link and formats, with the text that begins ticked. */
export async function openShare(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const withText = page.getByRole('button', { name: 'Share with the ticked text' });
  await withText.or(page.getByText('Other formats')).waitFor();
  if (await withText.isVisible()) await withText.click();
}

/** Chooses one of the rarer formats in the open dialog. */
export async function chooseFormat(page: Page, name: string): Promise<void> {
  const format = page.getByRole('dialog').getByText(name, { exact: true });
  if (await format.isHidden()) await page.getByText('Other formats').click();
  await format.click();
}
