/** Catches the file that the page saves. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';

export interface Saved {
  name: string;
  text: string;
  bytes: Buffer;
}

export async function savedBy(page: Page, act: () => Promise<unknown>): Promise<Saved> {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), act()]);
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString(), bytes };
}

export const savedByButton = (page: Page, name: string): Promise<Saved> =>
  savedBy(page, () => page.getByRole('button', { name, exact: true }).click());
