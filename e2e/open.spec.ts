/** The Open dialog: refusals, questions, links and pastes. Each format's own tests open their files through it too. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { openFile, openFolder, openText, showOpen } from './support/open.ts';
import { test } from './support/swarm-page.ts';

const STACK = 'services:\n  shop:\n    image: nginx:1.26\n';
const SHEET = '# Lab\n\n```\ndocker stack deploy -c compose.yaml app\n```\n';
const sample = (path: string): string => readFileSync(`src/testing/testdata/${path}`, 'utf8');

test('a refusal keeps the cluster and the text, which does not replace a file chosen next', async ({ swarm, page }) => {
  await swarm.open();
  const before = await swarm.snapshot();
  for (const text of ['hello', 'https://school.example/#s=2.AAAA', '{"swarmscope":2', 'services:\n  a: [']) {
    await openText(page, text);
    await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
    await expect((await showOpen(page)).getByRole('textbox')).toHaveValue(text);
  }
  expect(await swarm.snapshot()).toEqual(before);
  await openFile(page, { name: 'mine.txt', text: STACK }, 'Import');
  await swarm.advanceUntil('the stack', ({ services }) => services.some(({ name }) => /^mine.*_shop$/.test(name)));
});

test('an asciicast plays, whatever its name @long', async ({ swarm, page }) => {
  await swarm.open();
  await openFile(page, { name: 'a.md', text: '{"version":2,"width":80,"title":"alpha"}\r\n[0,"o","hello"]\r\n' });
  await expect(page.getByRole('dialog', { name: 'Terminal of alpha' })).toContainText('hello');
});

test('a folder with a README and a Compose file opens as either @long', async ({ swarm, page }, info) => {
  const folder = info.outputPath('app');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/README.md`, SHEET);
  writeFileSync(`${folder}/compose.yaml`, STACK);
  await swarm.open();
  await openFolder(page, folder, 'Run the stack');
  await expect(page.getByRole('heading', { name: /from compose.yaml/ })).toBeVisible();
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  await openFolder(page, folder, 'Follow README.md');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await swarm.advanceUntil('the stack', ({ services }) => services.some(({ name }) => name === 'app_shop'));
});

test('links to another host open on this page, and addresses are fetched @long', async ({ swarm, page }) => {
  await page.route('**/files/lab', (route) => route.fulfill({ body: SHEET }));
  await page.route('**/files/a.yml', (route) => route.fulfill({ body: STACK }));
  await swarm.open();
  await openText(page, `https://school.example/${sample('saved-v1/3-voting-app.link.txt')}`);
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await swarm.snapshot()).services.map(({ name }) => name).join()).toContain('vote');
  await openText(page, sample('saved-results/assignment.link.txt'));
  await expect(page.getByRole('list', { name: 'Items' })).toBeVisible();
  await openText(page, './files/a.yml');
  await expect(page.getByRole('dialog')).toContainText('Read 1 file from localhost');
  await openText(page, './files/lab');
  await expect(page.locator('[data-part]')).toContainText('docker stack deploy');
  await openText(page, sample('saved-f9d5e415/1-sheet.link.txt'));
  await expect(page.locator('[data-part]')).toHaveCount(4);
  await openText(page, 'https://school.example/?lesson=leader-dies');
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('The leader dies');
});

test('on the page, a pasted link waits in Open, and a tutorial opens at once @long', async ({
  swarm,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-write']);
  await swarm.openFullyLoaded();
  const paste = async (text: string): Promise<void> => {
    await page.getByRole('heading', { level: 1 }).click();
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('ControlOrMeta+v');
  };
  const link = 'https://school.example/#s=2.AAAA';
  await paste(link);
  await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(link);
  await page.keyboard.press('Escape');
  await paste(STACK);
  await expect(page.locator('#terminal')).toContainText('services:');
  await paste(SHEET);
  await expect(page.locator('[data-part]')).toContainText('docker stack deploy');
});
