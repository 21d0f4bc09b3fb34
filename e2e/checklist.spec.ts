/** The checklist of the starter: its goal, Watch it, and a remedy that is applied. */
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('the first broken promise can be watched, and its remedy leads to the next @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const promises = page.getByRole('list', { name: 'Promises' });
  const deadNodes = async () => (await swarm.snapshot()).machines.filter(({ power }) => !power).length;
  const patience = { timeout: 120_000 };
  await swarm.open('./?start=my-app');
  await expect(promises).toBeHidden();
  await button('Build and deploy').click();
  await swarm.advanceUntil('the deployment', ({ commands }) => commands?.file !== undefined, 300);
  // The caption tells the deployment first.
  await swarm.advance(90);
  await expect(swarm.caption).toContainText('db loses its data', patience);
  await expect(page.locator('.cm-marked')).toContainText('data:/var/lib/postgresql');
  await expect(page.getByRole('button', { name: /^Pin db to node/ })).toBeVisible(patience);
  expect(await seriousFindings(swarm)).toEqual([]);

  await button('Watch it').click();
  await expect.poll(deadNodes, patience).toBe(1);
  await button('Go back').click();
  await expect.poll(deadNodes).toBe(0);

  await button('Store it on NFS').click();
  await expect(page.getByRole('region', { name: 'Changes to notes/stack.yml' })).toContainText('type: nfs');
  const deployedAt = (await swarm.snapshot()).commands!.file!.at;
  await button('Apply and deploy').click();
  await swarm.advanceUntil('the remedy', ({ commands }) => commands!.file!.at !== deployedAt, 300);
  await swarm.advance(90);
  // The new volume is empty, so the test stores a note on its copy.
  await expect(promises).toContainText('Keeps its data: kept', patience);
  await expect(swarm.caption).toContainText('Visitors get errors while app is updated', patience);
});
