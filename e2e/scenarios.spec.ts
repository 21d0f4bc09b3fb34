/** Creating a cluster: the dialog, blank hosts, custom sizes and the URL. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('the dialog creates the scenarios that it names, and a custom size', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node2');
  await swarm.scenarioButton.click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await expect(dialog.getByRole('list', { name: 'Scenarios' }).getByRole('listitem')).toHaveText([
    /^A first swarm/,
    /^My app/,
    /^Voting app/,
    /^Drupal/,
    /^Blog/,
    /^Microservices/,
    /^Blank hosts/,
    /^No machines/,
    /^Docker's Swarm tutorial/,
    /^1 manager, 2 workers/,
    /^3 managers, 2 workers/,
    /^5 managers, 5 workers/,
    /^Another size/,
  ]);
  await expect(dialog.getByRole('button', { name: /^A first swarm/ })).toHaveAttribute('aria-current', 'true');
  await dialog.getByRole('button', { name: /^5 managers, 5 workers/ }).click();
  await expect(dialog).toBeHidden();
  await expect(swarm.scenarioButton).toHaveText(/^5 managers, 5 workers/);
  await expect(swarm.raftTitle).toContainText('5 of 5 managers');
  await expect(swarm.card('node10')).toContainText('Worker');
  await expect(swarm.selected, 'the selection went with the old cluster').toBeHidden();
  await swarm.terminal('node1').waitForPrompt();

  await swarm.scenarioButton.click();
  await dialog.getByRole('button', { name: /^Another size/ }).click();
  await dialog.getByRole('spinbutton', { name: 'Nodes', exact: true }).fill('1001');
  await dialog.getByRole('button', { name: 'Create cluster', exact: true }).click();
  await expect(dialog.getByRole('alert')).toHaveText('A simulated cluster can have 1 to 1,000 nodes.');
  await dialog.getByRole('spinbutton', { name: 'Nodes', exact: true }).fill('7');
  await dialog.getByRole('spinbutton', { name: 'Managers' }).fill('1');
  await dialog.getByRole('spinbutton', { name: 'Replicas of web' }).fill('21');
  await dialog.getByRole('button', { name: 'Create cluster', exact: true }).click();
  await expect(dialog).toBeHidden();
  await expect(swarm.stage.locator('.node-status', { hasText: /Leader|Manager/ })).toHaveText(['Leader']);
  await expect(swarm.card('node7')).toContainText('Worker');
  expect((await swarm.snapshot()).services).toMatchObject([{ name: 'web', running: 21 }]);

  await swarm.scenarioButton.click();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('cancelling a large cluster keeps the previous one @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const before = await swarm.snapshot();
  // Cancel is pressed as soon as it appears, so that a fast machine cannot finish first.
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      const dialog = document.querySelector('dialog [role="progressbar"]')?.closest('dialog');
      const cancel = [...(dialog?.querySelectorAll('button') ?? [])].find((button) => button.textContent === 'Cancel');
      if (!cancel) return;
      observer.disconnect();
      cancel.click();
      document.body.dataset.cancelled = 'true';
    }).observe(document.body, { childList: true, subtree: true });
  });
  await swarm.scenarioButton.click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByRole('button', { name: /^Another size/ }).click();
  await dialog.getByRole('button', { name: '1,000 nodes, 10,000 tasks' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-cancelled', 'true');
  await expect(page.getByRole('progressbar', { name: 'Creating the swarm' })).toBeHidden();
  await expect(dialog.getByRole('alert')).toBeHidden();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(swarm.scenarioButton).toHaveText(/^A first swarm/);
  expect((await swarm.snapshot()).tasks).toEqual(before.tasks);
});

test('an unknown scenario is reported beside those that exist @long', async ({ swarm }) => {
  await swarm.open('./?start=nowhere');
  const dialog = swarm.page.getByRole('dialog', { name: 'New cluster' });
  await expect(dialog.getByRole('alert')).toHaveText('There is no scenario named "nowhere".');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(swarm.scenarioButton).toHaveText(/^A first swarm/);
  await swarm.scenarioButton.click();
  await expect(dialog.getByRole('alert')).toBeHidden();
});

test('the address and the dialog turn visitors on, and Reload, Start over and Undo keep them', async ({
  swarm,
  page,
}) => {
  const expectMode = (mode: string) => expect.poll(async () => (await swarm.snapshot()).visitors?.mode).toBe(mode);
  await swarm.openRunning('./?start=voting-app');
  await expectMode('available');
  await swarm.openRunning('./?start=voting-app&visitors');
  await expectMode('visiting');
  await swarm.scenarioButton.click();
  await page.getByRole('list', { name: 'Scenarios' }).getByRole('button', { name: /^Blog/ }).click();
  await expect(swarm.scenarioButton).toHaveText(/^Blog/);
  await expect(page).not.toHaveURL(/visitors/);
  await expectMode('visiting');
  await page.reload();
  await expect(swarm.scenarioButton).toHaveText(/^Blog/);
  await expectMode('visiting');
  await swarm.more('Start over');
  const undo = page.getByRole('button', { name: 'Undo: start over' });
  await expect(undo).toBeVisible();
  await expectMode('visiting');
  await undo.click();
  await expect(page.getByRole('button', { name: 'Redo: start over' })).toBeVisible();
  await expectMode('visiting');
});
