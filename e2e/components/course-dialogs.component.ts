/** The dialogs of Learn, Teach and Open. */

import { mkdirSync, writeFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { openFile, openFolder, openText } from '../support/open.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

/** Returns the addresses of the dialog's pictures, once all of them are drawn. */
async function picturesIn(dialog: Locator, count: number): Promise<string[]> {
  await expect(dialog.locator('img')).toHaveCount(count);
  return dialog
    .locator('img')
    .evaluateAll((all: HTMLImageElement[]) => Promise.all(all.map((one) => one.decode().then(() => one.src))));
}

const dialog = (page: Page, name: string): Locator => page.getByRole('dialog', { name, exact: true });

const itemsIn = (within: Page | Locator): Locator => within.getByRole('list', { name: 'Items' }).getByRole('listitem');

/** Leaves the editor open on an assignment of a test and an incident. */
async function makeHomework(swarm: WarmPage): Promise<Locator> {
  const { page } = swarm;
  await swarm.show();
  await button(page, 'Teach').click();
  await page.getByLabel('Title of a new assignment').fill('Homework 2');
  await button(page, 'Make an assignment').click();
  const editor = dialog(page, 'Edit the assignment');
  await editor.getByLabel('Instructions for students').fill('Due on Friday.\nWork alone.');
  await editor.getByLabel('Find a lesson or test').fill('test consensus');
  await expect(editor.getByRole('region', { name: 'Lessons and tests to add' }).getByRole('listitem')).toHaveText([
    /^Test: Raft consensus\w.+\d min$/,
  ]);
  await button(editor, 'Add Test: Raft consensus').click();
  await editor.getByLabel('Id of an exercise').fill('incident-18-easy');
  await button(editor, 'Add the exercise').click();
  return editor;
}

const STACK = 'services:\n  shop:\n    image: nginx:1.26\n';

const SHEET = '# Lab\n\n```\ndocker stack deploy -c compose.yaml app\n```\n';

test('Learn opens on Essentials with their pictures, and the further lessons follow in sight', async ({
  swarm,
  page,
}) => {
  await swarm.show();
  await button(page, 'Learn').click();
  const map = page.getByRole('dialog', { name: 'Learn' });
  await expect(map).toContainText('Essentials: 0 of 12 completed');
  expect(new Set(await picturesIn(map, 12)).size).toBe(12);
  await expect(map.getByRole('region', { name: 'Raft consensus' }).getByRole('button').first()).toBeInViewport();
  await expect(map.getByRole('region', { name: 'Your lessons' })).toBeHidden();
});

test('an edit of a shared assignment is confirmed, or made in a copy', async ({ swarm }) => {
  const { page } = swarm;
  const editor = await makeHomework(swarm);
  const warning = dialog(page, 'Students may have this assignment already');
  await button(editor, 'Share').click();
  await button(page, 'Edit the assignment').click();
  await button(editor, 'Move Troubleshooting 18 up').click();
  await button(editor, 'Remove Troubleshooting 18').click();
  await expect(warning).toContainText(
    'Work on “Troubleshooting 18” counts only for students who hand in the earlier version.',
  );
  await page.keyboard.press('Escape');
  await expect(itemsIn(editor)).toHaveText([/Troubleshooting 18/, /Raft consensus/]);
  await button(editor, 'Remove Troubleshooting 18').click();
  await button(warning, 'Change a copy').click();
  await expect(editor.getByLabel('Title')).toHaveValue('Homework 2 (copy)');
  await expect(itemsIn(editor)).toHaveCount(1);
  await button(page, 'Back to Teach').click();
  await button(page, 'Edit the assignment Homework 2').click();
  await button(editor, 'Easy exercise').click();
  await button(warning, 'Change it anyway').click();
  await expect(itemsIn(editor)).toHaveCount(3);
});

test('a file that is not a lesson is refused', async ({ swarm }) => {
  await swarm.show();
  const hostile = { swarmscopeLesson: 1, title: '<img src=x onerror=alert(1)>', about: '', start: 'blank' };
  const step = { title: 'x', text: ['<script>alert(1)</script>'], goals: [{ say: 'x', check: { run: 'alert(1)' } }] };
  await openFile(swarm.page, { name: 'a.json', text: JSON.stringify({ ...hostile, steps: [step] }) });
  await expect(swarm.page.getByRole('alert')).toContainText('Step 1 has an unknown check: {"run"');
});

test('an asciicast plays, whatever its name', async ({ swarm, page }) => {
  await swarm.show();
  await openFile(page, { name: 'a.md', text: '{"version":2,"width":80,"title":"alpha"}\r\n[0,"o","hello"]\r\n' });
  await expect(page.getByRole('dialog', { name: 'Terminal of alpha' })).toContainText('hello');
});

test('an address that fails names its cause', async ({ swarm }) => {
  const { page } = swarm;
  await page.route('**/files/missing.yml', (route) => route.fulfill({ status: 404 }));
  await page.route('**/files/large.yml', (route) => route.fulfill({ body: '#'.repeat(600_000) }));
  await page.route('**/files/page.yml', (route) => route.fulfill({ body: '<!DOCTYPE html>' }));
  await page.route('**/files/down.yml', (route) => route.abort());
  await swarm.show();
  const causes = { missing: 'status 404', large: 'larger than 500 kB', page: 'an HTML page', down: 'not reachable' };
  for (const [name, cause] of Object.entries(causes)) {
    await openText(page, `./files/${name}.yml`);
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText(cause);
  }
  // The browser logs each failed request.
  expect(swarm.errors.splice(0).filter((text) => !/Failed to load resource|down\.yml/.test(text))).toEqual([]);
});

test('a QR code says that it is too dense for the back of a room', async ({ swarm, page }) => {
  const noise = Array.from({ length: 130 }, (_, index) =>
    Math.sin(index + 1)
      .toString(36)
      .slice(3, 11),
  );
  await swarm.show();
  await openFile(
    page,
    { name: 'a.md', text: `---\ntitle: Long\nstart: 1+2\n---\n\n## Notes\n\n${noise.join('\n\n')}\n` },
    'Add it to Teach',
  );
  for (const name of ['Hand out', 'Share with the class']) await button(page, name).click();
  const share = dialog(page, 'Share Long');
  await expect(share.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
  await expect(share.getByText('too dense to scan from the back of a room')).toBeInViewport();
});

test('a folder with a README and a Compose file opens as either', async ({ swarm, page }, info) => {
  const folder = info.outputPath('app');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/README.md`, SHEET);
  writeFileSync(`${folder}/compose.yaml`, STACK);
  await swarm.show();
  await openFolder(page, folder);
  const review = dialog(page, 'app');
  await expect(review).toContainText('1 service, from compose.yaml.');
  await expect(review.getByRole('list', { name: 'Services' })).toContainText('shopImitatedA model of nginx:1.26.');
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  await button(review, 'Open it as a lab sheet instead').click();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await swarm.advanceUntil('the stack', ({ services }) => services.some(({ name }) => name === 'app_shop'));
});
