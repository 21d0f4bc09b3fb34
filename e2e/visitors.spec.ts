// What the visitors see and say, in the Clients box and in the Application view, and the data on a store's task.
import { expect, type Locator, type Page } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const clients = (page: Page): Locator => page.getByRole('region', { name: 'Clients' });
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

test('votes pile up without the worker and die with redis, in a box that holds still', async ({ swarm, page }) => {
  await swarm.open('./?start=voting-app&visitors');
  await swarm.advance(20);
  await expect(clients(page)).toContainText(/Cats.*Dogs.*\d+ votes.*Voting works/);
  await expect(swarm.selectButton('db.1, Running')).toContainText(/\d+ rows/);
  const box = await clients(page).boundingBox();

  await swarm.run('node1', 'docker service scale -d worker=0');
  await swarm.advance(30);
  await expect(clients(page).getByText(/\d\d votes are not yet counted/)).toBeInViewport({ ratio: 1 });
  await expect(swarm.selectButton('redis.1, Running')).toContainText(/\d\d queued/);
  expect(await clients(page).boundingBox()).toEqual(box);

  await button(page, 'Kill redis.1').click();
  await swarm.advance(5);
  await swarm.run('node1', 'docker service scale -d worker=1');
  await swarm.advance(40);
  for (const text of [/\d\d votes were lost/, 'Voting works'])
    await expect(clients(page).getByText(text)).toBeInViewport({ ratio: 1 });
  expect(await clients(page).boundingBox()).toEqual(box);

  await swarm.selectButton('db.1, Running').click();
  await expect(swarm.inspector).toContainText(/Stored data\s*\d+ rows/);
  await swarm.view('Application').click();
  await expect(page.locator('[data-visitors]')).toContainText(/Works, \d\d votes lost/);
  await expect(swarm.stage.getByText(/^\d+ rows$/)).toBeVisible();
});

test('Clients offers visitors, has their totals, and sends them away @long', async ({ swarm, page }) => {
  await swarm.open('./?start=voting-app');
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

test('the newest post stays text, and opens in the Browser @long', async ({ swarm, page }) => {
  await swarm.open('./?start=blog&visitors');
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

test("the shop's single line shows both versions during a rollout @long", async ({ swarm, page }) => {
  await swarm.open('./?start=microservices&visitors');
  await swarm.run('node1', 'docker service scale -d demo_customers=2');
  await swarm.advance(20);
  await expect(clients(page)).toHaveText(/req\/sThe shop works$/);
  const box = await clients(page).boundingBox();
  await swarm.run(
    'node1',
    'docker service update -d --update-delay 5m --image embair/swarm-demo:customers-v2 demo_customers',
  );
  await swarm.advance(60);
  await expect(clients(page)).toContainText(/v1 \d+%v2 \d+%/);
  expect(await clients(page).boundingBox()).toEqual(box);
});
