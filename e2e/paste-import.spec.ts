/** Importing: a pasted Compose file is deployed on a new swarm, and pasted docker output is copied. */
import { expect } from '@playwright/test';
import { openText } from './support/open.ts';
import { test } from './support/swarm-page.ts';

test('a pasted Compose file becomes a stack on five nodes', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const dialog = page.getByRole('dialog', { name: 'Open' });
  await openText(swarm.page, 'services:\n  shop:\n    image: nginx:1.26\n    deploy:\n      replicas: 3\n');
  await expect(dialog).toBeHidden();
  await swarm.advanceUntil('the stack', ({ services }) =>
    services.some(({ name, desired }) => name === 'pasted_shop' && desired === 3),
  );
});

test('other text is refused, and a copy that will differ asks first @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open();
  const dialog = swarm.page.getByRole('dialog', { name: 'Open' });
  await openText(swarm.page, 'hello');
  await expect(dialog.getByRole('alert')).toContainText('finds nothing to open');
  await openText(swarm.page, `${'a'.repeat(25)} * one Ready Active Leader\n${'b'.repeat(25)} two Down Active`);
  await expect(dialog.getByRole('status')).toContainText('two is down or unreachable, so its copy starts powered off.');
  await expect(dialog.getByRole('button', { name: 'Import anyway' })).toBeInViewport({ ratio: 1 });
  await dialog.getByRole('button', { name: 'Import anyway' }).click();
  await expect(swarm.scenarioButton).toContainText('Imported swarm, 2 nodes');
  await expect(swarm.card('two')).toContainText('Marked Down');
});
