/** Chooses one of the rarer formats in the open Share dialog. */
import type { Page } from '@playwright/test';

export async function chooseFormat(page: Page, name: string): Promise<void> {
  const format = page.getByRole('dialog').getByText(name, { exact: true });
  if (await format.isHidden()) await page.getByText('Other formats').click();
  await format.click();
}
