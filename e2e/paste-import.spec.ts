/** Importing: a pasted Compose file is deployed on a new swarm, and pasted docker output is copied. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('a pasted Compose file becomes a stack on five nodes', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.scenarioButton.click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByText('Import a Compose file or a real swarm').click();
  await dialog.getByRole('textbox').fill('services:\n  shop:\n    image: nginx:1.26\n    deploy:\n      replicas: 3\n');
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await expect(dialog).toBeHidden();
  await swarm.advanceUntil('the stack', ({ services }) =>
    services.some(({ name, desired }) => name === 'pasted_shop' && desired === 3),
  );
});

test('other text is refused, and a copy that will differ asks first @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open();
  await swarm.scenarioButton.click();
  const dialog = swarm.page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByText('Import a Compose file or a real swarm').click();
  await dialog.getByRole('textbox').fill('hello');
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('describes no node and is not a Compose file');
  await dialog
    .getByRole('textbox')
    .fill(`${'a'.repeat(25)} * one Ready Active Leader\n${'b'.repeat(25)} two Down Active`);
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await expect(dialog.getByRole('status')).toContainText('two is down or unreachable, so its copy starts powered off.');
  await expect(dialog.getByRole('button', { name: 'Import anyway' })).toBeInViewport({ ratio: 1 });
  await dialog.getByRole('button', { name: 'Import anyway' }).click();
  await expect(swarm.scenarioButton).toContainText('Imported swarm, 2 nodes');
  await expect(swarm.card('two')).toContainText('Marked Down');
});
