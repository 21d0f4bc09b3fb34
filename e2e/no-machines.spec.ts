/** In "No machines", the first host is a laptop outside the swarm, and the nodes have names of the user's choice. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('the forms and buttons address a node of the swarm', async ({ swarm, page }) => {
  await swarm.open('?start=laptop&paused');
  await swarm.run('laptop', 'docker-machine create m1');
  await swarm.run('m1', 'docker swarm init --advertise-addr eth1 || docker swarm init');
  await swarm.run('m1', 'docker service create -q --name web -p 8080:80 nginx:1.26');
  await swarm.view('Network').click();
  await expect.soft(page.getByRole('button', { name: /^to \w+:8080/ })).toHaveText('to m1:8080');
  await swarm.openBrowser();
  await expect.soft(page.getByLabel('Address', { exact: true })).toHaveAttribute('placeholder', 'http://m1:8080/');
  await expect(page.getByLabel('Load target')).toHaveValue('http://m1:8080/');
  await page.getByLabel('All nodes').check();
  await page.getByRole('button', { name: 'Start load' }).click();
  await swarm.advance(2);
  await expect(page.getByRole('list', { name: 'Responses by container' })).toHaveText(/^web\.1\d+$/);
});

test("the laptop's hint stays inside its card, and leaves with the first machine", async ({ swarm }) => {
  await swarm.open('?start=laptop&paused');
  const hint = swarm.card('laptop').getByText('to make machines for a swarm');
  const overflow = await hint.evaluate((one) => [
    one.scrollWidth - one.clientWidth,
    one.scrollHeight - one.clientHeight,
  ]);
  expect(overflow).toEqual([0, 0]);
  await swarm.run('laptop', 'docker-machine create m1');
  await expect(hint).toBeHidden();
});
