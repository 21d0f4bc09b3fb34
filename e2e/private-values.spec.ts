/** A typed password stays out of what Share offers, until the user says otherwise. */

import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const PASSWORD = 'Vq7typed';

async function saved(page: Page, button: string): Promise<string> {
  const download = page.waitForEvent('download', { timeout: 120_000 });
  await page.getByRole('button', { name: button }).click();
  return readFile(await (await download).path(), 'utf8');
}

test('a typed password leaves in a file only if the user says so', async ({ swarm, page }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter(`docker service create -d --name db -e POSTGRES_PASSWORD=${PASSWORD} postgres`);
  await swarm.advance(2);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  expect(await saved(page, 'Download as a file')).toContain('POSTGRES_PASSWORD=placeholder1');
  const link = page.getByRole('textbox', { name: 'Link to this cluster' });
  const address = await link.inputValue();
  await page.getByRole('checkbox', { name: 'Replace private values' }).uncheck();
  await expect(link).not.toHaveValue(address);
  expect(await saved(page, 'Download as a file')).toContain(PASSWORD);
});

test('Share lists the needed values first, includes them with one press, and remembers that @long', async ({
  swarm,
  page,
}) => {
  await swarm.open();
  await swarm.run('node1', `docker service create -d --name job -e TOKEN=${PASSWORD} alpine sh -c 'sleep 7777'`);
  await swarm.advance(10);
  const share = page.getByRole('button', { name: 'Share this moment' });
  await share.click();
  const needed = page.getByRole('region', { name: 'Needed values' });
  await expect(needed).toContainText('sleep 7777');
  await expect(page.getByRole('dialog')).not.toContainText(PASSWORD);
  expect(await saved(page, 'Download as a file')).not.toContain('sleep 7777');
  await needed.getByRole('button', { name: 'Include the needed values' }).click();
  await page.getByText('Files and other values: 0 of 1 included').click();
  await expect(page.getByRole('dialog')).toContainText(PASSWORD);
  await page.keyboard.press('Escape');
  await share.click();
  await expect(needed.getByRole('checkbox', { name: 'Argument of job' })).toBeChecked();
  const file = await saved(page, 'Download as a file');
  expect([file.includes('sleep 7777'), file.includes(PASSWORD)]).toEqual([true, false]);
});

test('a picture and a video have a placeholder where the caption quotes a password @long', async ({ swarm, page }) => {
  test.slow();
  await swarm.open();
  const crashing = `-e TOKEN=${PASSWORD} alpine sh -c 'echo error: bad $TOKEN; exit 1'`;
  await swarm.run('node1', `docker service create -d --name app --restart-delay 100ms ${crashing}`);
  await swarm.advance(6);
  await expect(page.locator('[data-caption]')).toContainText(PASSWORD);
  // Each frame is decoded from an address that holds its markup.
  const quotes = await page.evaluateHandle(() => {
    const found: string[] = [];
    const { decode } = HTMLImageElement.prototype;
    HTMLImageElement.prototype.decode = function () {
      found.push(...(this.src.match(/(?<=bad%20)\w+/g) ?? []));
      return decode.call(this);
    };
    return found;
  });
  const drawn = (): Promise<string[]> => quotes.evaluate((found) => [...new Set(found.splice(0))]);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await saved(page, 'Save a picture');
  expect(await drawn()).toEqual([expect.stringMatching(/^placeholder\d$/)]);
  await page.getByRole('button', { name: 'Save a video' }).click();
  await saved(page, 'Last 30 seconds');
  expect(await drawn()).toEqual([expect.stringMatching(/^placeholder\d$/)]);
});
