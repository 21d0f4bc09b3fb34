/** The simulated browser: pages served by containers, error pages, votes and the load generator. */
import { expect, type Page } from '@playwright/test';
import { openBrowser } from './support/browser-window.ts';
import { test } from './support/swarm-page.ts';

const run = (page: Page, command: string) => page.evaluate((line) => window.swarmscope.run('node1', line), command);

test('any node serves the page, the request can be followed, and it is refused without the service', async ({
  swarm,
}) => {
  await swarm.open();
  const browser = await openBrowser(swarm);
  await browser.visit('http://node2/');
  await expect(browser.window.getByRole('heading', { name: 'Welcome to nginx!' })).toBeVisible();
  await expect(browser.answer).toContainText(/200 · web\.\d, container [0-9a-f]{12} on node\d · [\d.]+ ms/);
  await browser.answer.getByRole('button', { name: 'Follow the request' }).click();
  await expect(swarm.timeBar.getByRole('list', { name: 'Steps' })).toContainText('node2');
  await expect(swarm.view('Overview')).toHaveAttribute('aria-selected', 'true');
  await swarm.page.getByRole('button', { name: 'Back to now' }).first().click();

  await run(swarm.page, 'docker service rm web');
  await swarm.advance(5);
  await browser.window.getByRole('button', { name: 'Reload' }).click();
  await swarm.advance(1);
  await expect(browser.window.getByRole('alert')).toContainText('node2 refused to connect');
  await expect(browser.window.getByRole('alert')).toContainText('port 80: Connection refused');
  await expect(browser.window.getByRole('alert')).toContainText('ERR_CONNECTION_REFUSED');
  await browser.visit('http://nowhere/');
  await expect(browser.window.getByRole('alert')).toContainText('no such host');
  await expect(browser.window.getByRole('alert')).toContainText('ERR_NAME_NOT_RESOLVED');

  // Go back to the previous page, then forward to the one that fails.
  await browser.press('Back');
  await expect(browser.address).toHaveValue('http://node2:80/');
  await browser.press('Forward');
  await expect(browser.address).toHaveValue('http://nowhere:80/');
  await expect(browser.window.getByRole('button', { name: 'Forward' })).toHaveCount(0);
});

test('a reload stays with its task, and a new connection reaches another @long', async ({ swarm }) => {
  // At this size the Browser covers the label in the picture.
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open();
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

test('the installer of Drupal asks for a database host and continues once it reaches one @long', async ({ swarm }) => {
  await swarm.open();
  for (const command of [
    'docker network create -d overlay cms',
    'docker service create -d --name pg --network cms -e POSTGRES_PASSWORD=secret postgres:15',
    'docker service create -d --name drupal --network cms -p 8001:80 drupal:9',
  ])
    expect((await run(swarm.page, command)).exit, command).toBe(0);
  await swarm.advance(40);
  const browser = await openBrowser(swarm);
  await browser.visit('http://node4:8001');
  await expect(browser.address).toHaveValue('http://node4:8001/core/install.php');
  const install = async (host: string) => {
    await browser.window.getByRole('textbox', { name: 'Host' }).fill(host);
    await browser.window.getByRole('textbox', { name: 'Database password' }).fill('secret');
    await browser.press('Save and continue', 3);
  };
  await install('localhost');
  await expect(browser.window).toContainText('Failed to connect to your database server: Connection refused');
  await install('nosuch');
  await expect(browser.window).toContainText('Name or service not known');
  await install('pg');
  await expect(browser.window.getByRole('heading', { name: 'Welcome to Drupal' })).toBeVisible();
  await expect(browser.window).toContainText('database postgres on pg');
});

test('a vote is a click, and the result page updates over its open connection @long', async ({ swarm }) => {
  test.setTimeout(120_000);
  await swarm.open();
  for (const command of [
    'docker network create -d overlay app',
    'docker service create -d --name redis --network app redis:7',
    'docker service create -d --name db --network app -e POSTGRES_HOST_AUTH_METHOD=trust -e POSTGRES_PASSWORD=postgres postgres:9.4',
    'docker service create -d --name worker --network app bretfisher/examplevotingapp_worker',
    'docker service create -d --name vote --network app -p 5000:80 bretfisher/examplevotingapp_vote',
    'docker service create -d --name result --network app -p 5001:80 bretfisher/examplevotingapp_result',
  ])
    expect((await run(swarm.page, command)).exit, command).toBe(0);
  await swarm.advance(60);
  const browser = await openBrowser(swarm);
  await browser.visit('http://node3:5000');
  await browser.window.getByRole('button', { name: 'Cats' }).click();
  await swarm.advance(3);
  await expect(browser.window.getByRole('button', { name: 'Cats ✓' })).toBeDisabled();

  await browser.visit('http://node4:5001');
  await swarm.advance(2);
  await expect(browser.window).toContainText('1 vote');
  await expect(browser.window).toContainText('100.0%');
  // Another user votes, and the page updates without a reload.
  await run(swarm.page, 'curl -s -X POST -d vote=b localhost:5000');
  await swarm.advance(4);
  await expect(browser.window).toContainText('2 votes');
  await expect(browser.window).toContainText('50.0%');
});

test('the load generator counts answers by container, and stops @long', async ({ swarm }) => {
  await swarm.open();
  const { load } = await openBrowser(swarm);
  await load.getByRole('spinbutton', { name: 'Requests per second' }).fill('60');
  await load.getByRole('button', { name: 'Start load' }).click();
  await expect(load.getByRole('button', { name: 'Stop' })).toBeVisible();
  await swarm.advance(5);
  const bars = load.getByRole('list', { name: 'Responses by container' }).getByRole('listitem');
  await expect(bars).toHaveCount(6);
  await expect(load).toContainText(/\d+ sent, \d+ answered, 0 failed/);
  await load.getByRole('button', { name: 'Stop' }).click();
  await swarm.advance(1);
  await expect(load.getByRole('button', { name: 'Start load' })).toBeVisible();
});

test('the shop creates an invoice and shows when a service runs v2 @long', async ({ swarm }) => {
  await swarm.open('./?start=microservices');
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
