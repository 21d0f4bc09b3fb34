/** The way into the course: the first visit's offer, the course map, progress files, the glossary and figures. */
import { readFile } from 'node:fs/promises';
import { expect, type Locator } from '@playwright/test';
import { paths } from '../src/course/outline.ts';
import { courseLessons } from '../src/testing/lessons/course-files.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { openFile } from './support/open.ts';
import { test } from './support/swarm-page.ts';

const asFile = (text: string) => ({ name: 'progress.json', text });

test('the intro is offered until a lesson has been opened @long', async ({ swarm }) => {
  const { page } = swarm;
  const offer = page.getByRole('button', { name: /intro$/i });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await swarm.open();
  await swarm.open('./?start=first-swarm');
  await offer.click();
  await expect(lesson).toContainText('Swarm in ten minutes');
  await expect(offer).toBeHidden();
  // A new address with a scenario wins over the autosave, which may or may not have the lesson yet.
  await swarm.open('./?start=first-swarm&paused');
  await expect(swarm.scenarioButton).toBeVisible();
  await expect(offer).toBeHidden();
});

/** Returns the addresses of the dialog's pictures, once all of them are drawn. */
async function picturesIn(dialog: Locator, count: number): Promise<string[]> {
  await expect(dialog.locator('img')).toHaveCount(count);
  return dialog
    .locator('img')
    .evaluateAll((all: HTMLImageElement[]) => Promise.all(all.map((one) => one.decode().then(() => one.src))));
}

test('Learn opens on Essentials with their pictures, and the further lessons follow in sight', async ({
  swarm,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open('./?lesson=none');
  const map = page.getByRole('dialog', { name: 'Learn' });
  await expect(map).toContainText('Essentials: 0 of 12 completed');
  expect(new Set(await picturesIn(map, 12)).size).toBe(12);
  await expect(map.getByRole('region', { name: 'Raft consensus' }).getByRole('button').first()).toBeInViewport();
  await expect(map.getByRole('region', { name: 'Your lessons' })).toBeHidden();
  await map.getByRole('region', { name: 'Troubleshooting exercises' }).getByRole('button', { name: /^Easy/ }).click();
  await expect(page).toHaveURL(/lesson=incident-\d+-easy/);
});

test("the scenarios' pictures load with their dialog, in the page's theme @long", async ({ swarm, page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.emulateMedia({ colorScheme: 'dark' });
  await swarm.open();
  await page.waitForLoadState('networkidle');
  expect(requested.join()).not.toContain('.webp');
  await swarm.scenarioButton.click();
  for (const address of await picturesIn(page.getByRole('dialog'), 13)) expect(address).toContain('.dark');
});

const essentials = paths[0]!.chapters[0]!.lessons;

for (const [last, text, button] of [
  ['ten-minutes', 'Essentials: 1 of 12 completed', 'Next: Create a swarm'],
  ['shop', 'You have completed Essentials.', 'Choose what comes next'],
] as const)
  test(`the end of ${last} counts against Essentials @long`, async ({ swarm }) => {
    test.slow();
    const steps = { [last]: courseLessons().find(({ id }) => id === last)!.steps.length - 1 };
    const stored = JSON.stringify({ done: essentials.slice(0, essentials.indexOf(last)), steps, last });
    await swarm.page.addInitScript((value) => localStorage.setItem('swarmscope.lessons', value), stored);
    await swarm.openRunning('./?lesson=none');
    await swarm.page.getByRole('button', { name: 'Continue' }).click();
    const lesson = new LessonColumn(swarm);
    await lesson.button('Finish').click({ timeout: 60_000 });
    await expect(lesson.region).toContainText(text);
    await expect(lesson.button(button)).toBeInViewport();
  });

test('a progress file is merged, and the course continues from it @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.addInitScript(() => localStorage.setItem('swarmscope.lessons', '{"done":["no-rebalancing"],"steps":{}}'));
  await swarm.open();
  await page.getByRole('button', { name: 'Learn' }).click();
  const map = page.getByRole('dialog', { name: 'Learn' });
  await expect(map.getByRole('button', { name: /^Drain.*\(done\)/ })).toBeVisible();

  await openFile(page, asFile('{"swarmscopeProgress":1,"done":['));
  await expect(page.getByRole('alert')).toContainText('not a progress file');
  const progress = {
    swarmscopeProgress: 1,
    done: ['stack'],
    steps: { 'odd-numbers': 2 },
    points: 0,
    last: 'odd-numbers',
  };
  await openFile(page, asFile(JSON.stringify(progress)));
  await expect(page.getByRole('dialog')).toContainText('In total: 2.');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(map.getByRole('button', { name: /^Deploy a stack.*\(done\)/ })).toBeVisible();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    map.getByRole('button', { name: 'Export progress' }).click(),
  ]);
  expect(JSON.parse(await readFile(await download.path(), 'utf8')).done).toEqual(['no-rebalancing', 'stack']);

  await map.getByRole('button', { name: 'Continue' }).click();
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText(
    /How many managers\?.*Step 3 of/,
  );
});

test('terms and the quorum table work by keyboard @long', async ({ swarm }) => {
  const { page } = swarm;
  const text =
    '---\ntitle: Counting\n---\n\n## Count\n\nIt takes [most of them](#quorum).\n\n```figure\nquorum-table\n```\n';
  await swarm.open();
  await openFile(page, { name: 'counting.md', text }, 'Take the lesson');

  const table = page.getByRole('figure');
  await table.getByRole('button', { name: 'Managers: 4' }).press('Enter');
  await table.getByRole('button', { name: 'Fail manager 1' }).press('Space');
  await expect(table.getByRole('status')).toContainText('Quorum: the swarm accepts changes.');
  await table.getByRole('button', { name: 'Fail manager 4' }).press('Space');
  await expect(table.getByRole('status')).toContainText('Up: 2 of 4. Needed: 3. No quorum');

  const term = page.getByRole('button', { name: 'most of them' });
  await term.press('Space');
  await expect(page.getByRole('dialog', { name: 'Quorum' })).toContainText('The majority of managers');
  await page.keyboard.press('Escape');
  await expect(term).toBeFocused();
  await term.press('Enter');
  await page.getByRole('button', { name: 'Open the glossary' }).press('Enter');
  await expect(page.getByRole('dialog', { name: 'Glossary' }).getByRole('term').first()).toHaveText('Agent');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('combobox')).toBeFocused();
  await page.keyboard.type('4789');
  await expect(page.getByRole('option', { name: /^Glossary VXLAN/ })).toBeVisible();
});
