/** The Overview gives a followed request the room, and draws each of its steps in sight. */
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const packet = (swarm: SwarmPage) => swarm.stage.locator('[data-followed-packet]');
const press = (swarm: SwarmPage, name: string | RegExp) => swarm.page.getByRole('button', { name }).first().click();

async function send(swarm: SwarmPage, scenario: string, command: string) {
  await swarm.open(`./?start=${scenario}`);
  await swarm.advance(10);
  await swarm.run('node1', command);
  await swarm.advance(1.5);
}

async function followPaused(swarm: SwarmPage) {
  await press(swarm, 'Follow this request');
  await expect(packet(swarm)).toBeVisible();
  await swarm.page.keyboard.press('PageUp');
  await swarm.painted();
}

async function stepUntil(swarm: SwarmPage, selector: string) {
  while ((await swarm.stage.locator(selector).count()) === 0) {
    await expect(packet(swarm)).toBeInViewport({ ratio: 0.99 });
    await swarm.page.keyboard.press('PageDown');
    await swarm.painted();
  }
}

test('a followed vote fades the control plane and hides the Browser, and brings them back', async ({ swarm, page }) => {
  await send(swarm, 'voting-app', 'curl -d vote=a node2');
  await swarm.openBrowser();
  const browser = page.getByRole('region', { name: 'Browser window' });
  await followPaused(swarm);
  await expect(browser).toBeHidden();
  await expect(swarm.stage.locator('[data-flight]')).toHaveCount(0);
  const arcs = swarm.stage.locator('.overview-arcs');
  await expect(arcs).not.toHaveCSS('opacity', '1');

  await stepUntil(swarm, '[data-followed-packet="send"]:has-text("redis.1")');
  await expect(swarm.stage.locator('[data-highlight="subject"] b')).toHaveText([/vote|redis/, /vote|redis/]);
  await expect(swarm.stage.locator('.wired-network[data-involved]')).toHaveText('frontend');
  expect(await seriousFindings(swarm, '#stage')).toEqual([]);
  await packet(swarm).click();
  await expect(page.getByRole('dialog')).toContainText('After this step');
  await page.keyboard.press('Escape');

  await press(swarm, 'Back to now');
  await expect(browser).toBeVisible();
  await expect(arcs).toHaveCSS('opacity', '1');
});

test("the shop's page has one label at rest, and a phone keeps its packet in sight @long", async ({ swarm, page }) => {
  await page.setViewportSize(phoneSize);
  await send(swarm, 'microservices', 'curl localhost');
  await expect(swarm.stage.locator('.overview-trail')).toHaveCount(1);
  await press(swarm, 'Show the terminal');
  await followPaused(swarm);
  await expect(page.locator('#terminal')).toBeHidden();
  await stepUntil(swarm, '[data-request-layer="recap"]');
  await press(swarm, 'Back to now');
  await expect(page.locator('#terminal')).toBeVisible();
});

test('the map draws a followed request up to its task @long', async ({ swarm }) => {
  await send(swarm, '20x100', 'docker service create --name one -p 81:80 nginx && curl localhost:81');
  await followPaused(swarm);
  await stepUntil(swarm, '[data-followed-packet="send"]');
  await expect(swarm.map.locator('[data-followed-packet]')).toContainText('one.1');
  await press(swarm, 'Back to now');
  await expect(packet(swarm)).toBeHidden();
});

test('the map of a very large cluster gives way to the nodes that a request passes @long', async ({ swarm }) => {
  await send(swarm, '3%2B100', 'docker service create --name one -p 81:80 nginx && curl localhost:81');
  await followPaused(swarm);
  await expect(swarm.stage).toContainText('Only the parts that this request passes are shown.');
  await expect(swarm.stage.locator('[data-tile] b')).toHaveText(['one.1']);
  await press(swarm, 'Back to now');
  await expect(swarm.stage.getByRole('region', { name: 'Cluster map' })).toBeVisible();
});
