/** Diagnoses and fixes incidents as a learner would. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
const buttonOf = (page: Page, name: string) => lessonOf(page).getByRole('button', { name, exact: true });

async function guess(page: Page, cause: string): Promise<void> {
  await page.getByRole('radio', { name: cause }).check();
  await buttonOf(page, 'Check').click();
}

test('an incident hides its fault until the learner names the cause, and a wrong guess costs points', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.openRunning('?lesson=incident-3-data-port-closed');
  await expect(buttonOf(page, 'Name the cause')).toBeEnabled();
  await page.evaluate(() => window.swarmscope.time.pause());
  const node = (await swarm.snapshot()).machines.find(({ closedPorts }) => closedPorts.length > 0)!.name;
  expect(await page.locator('body').ariaSnapshot()).not.toContain('4789');

  await buttonOf(page, 'Name the cause').click();
  await guess(page, 'Nodes are drained');
  await expect(page.getByRole('dialog')).toContainText('That is not the cause');
  await guess(page, 'A firewall blocks overlay traffic');
  await expect(page.locator('#stage')).toContainText('4789');

  await page.evaluate(
    (host) => window.swarmscope.run(host, 'sudo iptables -D INPUT -p udp --dport 4789 -j DROP'),
    node,
  );
  await page.evaluate(() => window.swarmscope.time.play());
  await buttonOf(page, 'Next').click();
  await expect(lessonOf(page)).toContainText(`sudo iptables -S INPUT on ${node} showed`);
  await buttonOf(page, 'Finish').click();
  await expect(lessonOf(page)).toContainText('The fix removed the cause');
  await expect(lessonOf(page)).toContainText(`${node} no longer blocks 4789/udp`);
  expect(page.url()).not.toContain('data-port-closed');
  await expect(lessonOf(page)).toContainText('Problem fixed');
  await expect(lessonOf(page)).toContainText('240 points');
});

test('the hints of an incident end with its cause and solution, for no points @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openRunning('?lesson=incident-8-scaled-to-zero');
  for (const name of ['Hint', 'Hint', 'Show me', 'Give up the points']) await buttonOf(page, name).click();
  await expect(lessonOf(page)).toContainText('A service is scaled to zero');
  await page.evaluate(() => window.swarmscope.time.speed(50));
  for (const name of ['Hint', 'Show me', 'Next', 'Finish']) await buttonOf(page, name).click();
  await expect(lessonOf(page)).toContainText('with the solution shown');
  await expect(lessonOf(page)).not.toContainText('points');
});

test('a hard incident has a false lead, a hint that costs points, and a link without its fault @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.openRunning('?lesson=incident-2-hard');
  await buttonOf(page, 'Hint (−30)').click();
  await expect(lessonOf(page)).toContainText('An upload differs');
  await buttonOf(page, 'Name the cause').click();
  const isFirewall = (await lessonOf(page).textContent())?.includes('added a firewall rule');
  await guess(page, isFirewall ? 'A firewall blocks overlay traffic' : 'A node advertises the wrong address');
  await expect(page.getByRole('dialog')).toContainText(isFirewall ? 'Telnet' : 'advertised its first one');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByLabel('Link to this exercise')).toHaveValue(/\?lesson=incident-2-hard$/);
});
