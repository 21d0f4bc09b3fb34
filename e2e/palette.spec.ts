/** The search palette: it finds objects, actions, moments and breakpoints, and its first result is always harmless. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

async function search({ page }: SwarmPage, query: string, ...keys: string[]): Promise<void> {
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill(query);
  for (const key of keys) await page.keyboard.press(key);
  // A passage opens in a tab of its own, and leaves the search open.
  if (await page.getByRole('dialog', { name: 'Search' }).isVisible()) await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog', { name: 'Search' })).toBeHidden();
}

test('Enter on the first result never changes the cluster @long', async ({ swarm }) => {
  await swarm.open();
  const before = await swarm.snapshot();
  await search(swarm, 'web', 'Enter');
  await expect(swarm.selected).toHaveText(/^web(?!\.)/);
  for (const query of ['remove web', 'kill', 'node1', 'cut', 'drain', 'scenario', 'voting', 'docker service rm web'])
    await search(swarm, query, 'Enter');
  const terminal = swarm.terminal('node1');
  await terminal.expectLastLine(`${terminal.prompt} docker service rm web`);
  await swarm.advance(10);
  const { services, nodes, tasks, links } = await swarm.snapshot();
  expect({ services, nodes, tasks, links }).toEqual({
    services: before.services,
    nodes: before.nodes,
    tasks: before.tasks,
    links: before.links,
  });
});

test('finds the settings for "dark mode" and "German" @long', async ({ swarm, page }) => {
  await swarm.open();
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog', { name: 'Search' });
  const first = dialog.getByRole('option').first();
  await dialog.getByRole('combobox').fill('dark mode');
  await expect.soft(first).toHaveText(/^Show\s*Dark theme$/);
  await dialog.getByRole('combobox').fill('German');
  await expect(first).toHaveText(/^Show\s*Deutsch$/);
});

test('runs an action, sets a breakpoint and goes to a time @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await search(swarm, 'stop leader changes', 'Enter');
  await expect(page.getByRole('button', { name: 'Breakpoints: 1' })).toBeVisible();
  await search(swarm, 'kill node node1', 'ArrowDown', 'Enter');
  await swarm.advanceUntil('node1 is off', ({ machines }) => !machines[0].power, 5);
  await swarm.advance(60);
  const stopped = page.getByRole('button', { name: 'Stopped: leader changes' });
  await expect(stopped).toBeVisible();
  expect((await swarm.snapshot()).quorum!.leader).not.toBe('node1');
  await stopped.click();
  await page.getByRole('menuitem', { name: 'leader changes' }).click();
  await expect(stopped).toBeHidden();

  await search(swarm, '0:15', 'Enter');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(15e6);
});

test('an answer opens its step in another tab, and an action is found despite a typo @long', async ({
  swarm,
  page,
  context,
}) => {
  await swarm.open();
  const before = await swarm.snapshot();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('combobox').fill('nextIndex');
  await expect(page.getByRole('option').first()).toContainText('the next index to send');
  const [tab] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('Enter')]);
  await expect(tab.getByRole('heading', { name: 'Stepping back' })).toBeInViewport();
  await tab.close();
  expect(await swarm.snapshot()).toEqual(before);
  await page.getByRole('combobox').fill('2377');
  await expect(page.getByRole('option').first()).toContainText(/^(Glossary|Lesson)/);
  await page.getByRole('combobox').fill('drian node4');
  await expect(page.getByRole('option', { name: /Drain.*node4/ })).toBeVisible();
});

test('begins with a short list, knows former names, and starts lessons @long', async ({ swarm, page }) => {
  await swarm.open();
  for (const [query, name, lesson] of [
    ['Take the tour', /10-minute intro/, 'ten-minutes'],
    ['rolling updates', /Start the lesson/, 'rolling-update'],
  ] as const) {
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await expect(page.getByRole('option')).toHaveText([/Glossary/, /Learn/, /Open/, /Teach/, /History/, /Help/]);
    await page.getByRole('combobox').fill('import your stack');
    await expect(page.getByRole('option').first()).toContainText('Open a file');
    await page.getByRole('combobox').fill(query);
    await page.getByRole('option', { name }).first().click();
    await expect(page.locator(`[data-lesson=${lesson}]`)).toContainText('Step 1 of');
  }
});

for (const lesson of ['test-consensus', 'incident-7-medium'])
  test(`${lesson} allows only docker's help @long`, async ({ swarm, page }) => {
    await swarm.open(`./?lesson=${lesson}`);
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await page.getByRole('combobox').fill('what is a quorum');
    await expect(page.getByText('the manual are not searched')).toBeVisible();
    await expect(page.getByRole('option', { name: /^(Glossary|Learn|Lesson|Manual)/ })).toHaveCount(0);
    await page.getByRole('combobox').fill('glossary');
    await page.getByRole('option', { name: /Glossary/ }).click();
    const glossary = page.getByRole('dialog', { name: 'Glossary' });
    await expect(glossary).toContainText('The glossary is not available');
    await expect(glossary.getByRole('definition')).toHaveCount(0);
  });
