/** What the Overview shows of the example applications when a manager fails. */
import { expect } from '@playwright/test';
import { expectCleanLayout } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('without a manager, tasks keep their looks after a change of view, and the counts fit @long', async ({
  swarm,
}) => {
  await swarm.open('./?start=blog&seed=1');
  await swarm.advance(60);
  const tile = swarm.stage.locator('[data-tile]', { hasText: 'app.1' });
  const colour = await tile.evaluate((one) => getComputedStyle(one).backgroundColor);
  await expect(swarm.drawn('probe')).toHaveCount(0);
  await swarm.stage.getByRole('button', { name: 'Kill node1', exact: true }).click();
  await swarm.view('Raft').click();
  await swarm.advance(90);
  await swarm.view('Overview').click();
  await expect(tile).toHaveCSS('background-color', colour);
  const clients = swarm.stage.getByRole('region', { name: 'Clients' });
  await expect(clients).toContainText(/\d+ failed/);
  await expectCleanLayout(clients, 'the counts');
});

test('a worker says why it reconnects, and new tasks stand beside the Raft arcs @long', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&seed=1');
  await swarm.advance(20);
  await swarm.stage.getByRole('button', { name: 'Kill node3', exact: true }).click();
  await swarm.nextUntilDrawn(swarm.stage.getByText('node4 reconnects to node1 after losing node3'));
  await swarm.nextUntilDrawn(swarm.drawn('ranking', ' [data-condition="down"]'));
  const arc = (await swarm.stage.locator('[data-raft-link][data-broken]').boundingBox())!;
  expect((await swarm.stage.locator('.pending-tray').boundingBox())!.x).toBeGreaterThan(arc.x + arc.width);
});
