/** The clients: their box in the Overview, the queues that they cause, and the Browser tab. */
import type { Locator, Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { openBrowser } from '../support/browser-window.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const services = (page: Page) => page.getByRole('region', { name: 'Services' });

const clients = (page: Page) => page.getByRole('region', { name: 'Clients' });

test('a dead node shows in the replica count and in failed requests until the swarm recovers', async ({
  swarm,
  page,
}) => {
  await swarm.show();
  await swarm.advance(5);
  await expect(clients(page)).toContainText(/No request fails\s*\d\d OK so far/);
  await button(page, 'Kill node1').click();
  await swarm.terminal('node2').expectText('docker-machine kill node1');
  const web = services(page).getByRole('listitem');
  await expect(web).toHaveAccessibleName('web: 4 of 6 running');
  await swarm.advance(90);
  await expect(web).toHaveAccessibleName('web: 6 of 6 running');
  const [failed] = /[1-9]\d* failed/.exec(await clients(page).innerText())!;
  await swarm.advance(10);
  await expect(clients(page)).toContainText(failed);
  await expect(clients(page), 'no ratio stands below the verdict').not.toContainText('OK');
  await button(page, 'Clients: totals').click();
  await expect(page.getByRole('dialog')).toContainText(new RegExp(`\\d+ OK, ${failed} so far`));
  await page.keyboard.press('Escape');

  await page.getByRole('slider', { name: 'Request rate' }).press('Home');
  await expect(button(page, 'Undo: stop the clients')).toBeVisible();
  expect((await swarm.snapshot()).network?.loads).toMatchObject([{ running: false }]);
});

test('a failure changes neither the order of the services nor the width of their card', async ({ swarm, page }) => {
  await swarm.show({ start: 'voting-app', size: { width: 1366, height: 650 } });
  await swarm.advance(5);
  await expect(clients(page)).toContainText('No request fails');
  const rows = services(page).getByRole('listitem');
  const boxes = () =>
    rows.evaluateAll((all) => all.map((row) => [row.ariaLabel!.split(':')[0], row.getBoundingClientRect().toJSON()]));
  const before = await boxes();
  await swarm.run('node1', 'docker-machine kill node3');
  await swarm.advance(3);
  await expect(services(page)).toContainText('Swarm still counts all');
  expect(await boxes()).toEqual(before);
});

const setCost = (swarm: WarmPage, cost: string) =>
  swarm.run('node1', `docker service update -d --label-add swarmscope.cpu=${cost} web`);

async function overload(swarm: WarmPage): Promise<void> {
  await setCost(swarm, '200ms');
  await swarm.page.evaluate(() => window.swarmscope.traffic(36, 'node1:80'));
  await swarm.advance(15);
}

test('requests queue before full tasks, until the cost is gone', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.advance(3);
  const clients = page.getByRole('region', { name: 'Clients' });
  const curve = clients.getByRole('img', { name: /^Waiting time/ });
  await expect(curve).toBeHidden();
  await overload(swarm);
  await expect(page.locator('[data-queue]')).toHaveText(Array(6).fill(/^\d\d waiting$/));
  await expect(page.locator('[data-busy="full"]')).toHaveCount(6);
  await expect(page.getByText('All CPUs busy')).toHaveCount(1);
  await expect(curve).toBeVisible();
  await expect(clients).toContainText(/Requests wait [2-4] s/);

  await setCost(swarm, '0');
  await swarm.advance(5);
  await expect(page.locator('[data-queue], [data-busy]')).toHaveCount(0);
  await expect(clients).not.toContainText('wait');
});

const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Request rate' });

const queues = async (swarm: WarmPage): Promise<number[]> =>
  (await swarm.snapshot()).taskLoads?.map(({ waiting }) => waiting) ?? [];

test('a drag is one action, and keys move the slider too', async ({ swarm, page }) => {
  await swarm.show();
  await slider(page).hover();
  await page.mouse.down();
  await page.mouse.move(400, 300, { steps: 12 });
  await expect(clients(page)).toContainText('200 req/s');
  await page.mouse.up();
  await button(page, 'Undo: send 200 req/s').click();
  await expect(button(page, 'Undo')).toBeDisabled();
  await expect(slider(page)).toHaveAttribute('aria-valuetext', '2 req/s');
  await slider(page).press('ArrowRight');
  await expect(button(page, 'Undo: send 3 req/s')).toBeVisible();
  expect(await seriousFindings(swarm, '[data-clients]')).toEqual([]);
});

test('without a quorum, Rush hour says why it cannot begin', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.run('node1', 'docker-machine kill node2 node3');
  await swarm.advance(1);
  await button(page, 'Rush hour').click();
  await expect(button(page, 'Rush hour for web')).toBeDisabled();
  await expect(page.getByRole('dialog')).toContainText('needs a quorum');
});

test('on a phone, the voting app offers a choice of services for Rush hour', async ({ swarm, page }) => {
  await swarm.show({ start: 'voting-app', clients: 'visitors', size: { width: 390, height: 844 } });
  await button(page, /^Request rate/).click();
  await expect(button(page, 'Rush hour for result')).toBeEnabled();
  await expect(button(page, 'Rush hour for vote')).toHaveAccessibleDescription(/^13 req\/s, assuming 200 ms/);
  await button(page, 'Rush hour for vote').dblclick();
  await expect.poll(() => queues(swarm)).toHaveLength(2);
  await swarm.advance(12);
  await expect(clients(page).getByText(/Visitors wait \d s/)).toBeInViewport({ ratio: 1 });
  // Visitors choose at random, so the measured rate may be a little off.
  await expect(swarm.caption).toContainText(/vote gets 1[2-4] requests/);
  await expect(button(page, 'Undo: rush hour for vote')).toBeVisible();
});

test('Clients offers visitors, has their totals, and sends them away', async ({ swarm, page }) => {
  await swarm.show({ start: 'voting-app' });
  await button(page, 'Send visitors').click();
  await expect(page.getByRole('button', { name: /^Undo: send visitors/ })).toBeVisible();
  await swarm.advance(20);
  expect(await seriousFindings(swarm, '[data-clients]')).toEqual([]);
  await button(page, 'Clients: totals').click();
  await expect(page.getByRole('dialog')).toContainText(/Voting \d+ OK, 0 failed/);
  await page.keyboard.press('Escape');

  await button(page, 'Request rate: 2 req/s').click();
  await page.getByRole('checkbox', { name: 'Visitors' }).click();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Send visitors')).toBeVisible();
  await page.getByRole('button', { name: /^Undo: stop the visitors/ }).click();
  await expect(clients(page)).toContainText('Voting works');
});

test('the newest post stays text, and opens in the Browser', async ({ swarm, page }) => {
  await swarm.show({ start: 'blog', clients: 'visitors' });
  // A visitor's own post may come before the next reader.
  await expect(async () => {
    await swarm.run('node1', "curl -s -d 'title=<i>Mine</i>&body=x' localhost:3001/posts");
    await swarm.advance(1);
    expect(await clients(page).textContent()).toContain('<i>Mine</i>');
  }).toPass();
  await clients(page).getByRole('button', { name: /Mine/ }).click();
  await expect(page.getByRole('textbox', { name: 'Address' })).toHaveValue(/:3001\/$/);
  await expect(page.getByRole('region', { name: 'Browser', exact: true })).toContainText('<i>Mine</i>');
});

const run = (page: Page, command: string) => page.evaluate((line) => window.swarmscope.run('node1', line), command);

test('a reload stays with its task, and a new connection reaches another', async ({ swarm }) => {
  // At this size the Browser covers the label in the picture.
  await swarm.show({ size: { width: 1366, height: 650 } });
  const browser = await openBrowser(swarm);
  await browser.visit('http://node2/');
  await expect(browser.answer).toContainText('connection open');
  const [task] = /web\.\d/.exec(await browser.answer.innerText())!;
  await browser.press('Reload');
  await expect(swarm.page.getByText('Swarm balances connections, not requests').first()).toBeVisible();
  await expect(browser.answer).toContainText(task);
  await expect(browser.answer.getByText('same connection')).toBeInViewport({ ratio: 1 });
  await browser.press('New connection');
  await expect(browser.answer).toContainText(/200 · web\.\d/);
  await expect(browser.answer).not.toContainText(task);
  await expect(browser.answer).not.toContainText('same connection');
});

test('the shop creates an invoice and shows when a service runs v2', async ({ swarm }) => {
  await swarm.show({ start: 'microservices' });
  const browser = await openBrowser(swarm);
  await browser.visit('http://node2/');
  await browser.window.getByRole('combobox', { name: 'Product' }).selectOption('Slide rule');
  await browser.press('Create invoice');
  await expect(browser.window.getByRole('row', { name: '1 Ada Lovelace Slide rule × 1' })).toBeInViewport();
  await expect(browser.window.getByRole('heading', { name: 'Customers v1' })).toBeVisible();

  await run(swarm.page, 'docker service update --image embair/swarm-demo:customers-v2 demo_customers');
  await browser.press('Reload');
  await expect(browser.window.getByRole('heading', { name: 'Customers v2' })).toBeVisible();
});
