import { expect, type Locator, type Page } from '@playwright/test';
import { openBrowser } from '../support/browser-window.ts';
import { button } from '../support/button.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const press = (swarm, name) => swarm.page.getByRole('button', { name, exact: true }).first().click();

const packet = (swarm) => swarm.stage.locator('[data-followed-packet]');

const chapter = (swarm) => swarm.timeBar.locator('[aria-current=step]');

test('a typed vote is stepped, dragged, shown in three views and linked, and changes nothing', async ({
  swarm,
  page,
  context,
}) => {
  await swarm.open('./?start=voting-app&paused');
  await swarm.advance(10);
  await (await swarm.openTerminal('node1')).enter('curl -d vote=a node2');
  await swarm.advance(2);
  await expect(swarm.caption).toContainText(/vote\.\d on node\d answered\. node2 received the request on port 80/);
  const before = await swarm.snapshot();

  await press(swarm, 'Follow this request');
  await expect(chapter(swarm)).toBeVisible();
  const track = swarm.timeBar.getByRole('slider', { name: 'Playhead' });
  await track.press('Home');
  await expect(swarm.caption).toContainText('The request enters at node2');
  await press(swarm, 'Step forward');
  await expect(swarm.caption).toContainText('The load balancer on node2 picks');

  const { x, y, width } = await swarm.timeBar.getByTitle('To db.1').boundingBox();
  await track.hover();
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + 5, { steps: 3 });
  await page.mouse.up();
  for (const view of ['Application', 'Network', 'Overview'] as const) {
    await swarm.view(view).click();
    await swarm.painted();
    await expect(packet(swarm)).toContainText(/worker\.1 → db\.1.*on backend/);
    await expect(swarm.caption).toContainText('worker.1 writes to db.1.');
  }

  await press(swarm, 'Share this moment');
  const link = await page.getByLabel('Link to this cluster').inputValue();
  await page.keyboard.press('Escape');
  const other = new SwarmPage(await context.newPage());
  await other.openRunning(link);
  await expect(packet(other)).toHaveText(await packet(swarm).textContent());
  await expect(chapter(other)).toContainText('db.1');

  await press(swarm, 'Back to now');
  await expect(packet(swarm)).toBeHidden();
  expect(await swarm.snapshot()).toEqual(before);
});

const run = (page: Page, command: string) => page.evaluate((line) => window.swarmscope.run('node1', line), command);

test('any node serves the page, the request can be followed, and it is refused without the service', async ({
  swarm,
}) => {
  await swarm.open('./?paused');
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

const clients = (page: Page): Locator => page.getByRole('region', { name: 'Clients' });

const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Request rate' });

const queues = async (swarm: SwarmPage): Promise<number[]> =>
  (await swarm.snapshot()).taskLoads?.map(({ waiting }) => waiting) ?? [];

test('Rush hour overloads web, and one Undo takes back the cost and the rate', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  const place = await slider(page).boundingBox();
  await button(page, 'Rush hour').dblclick();
  await expect(clients(page)).toContainText('Assumed: 200 ms per request');
  await swarm.advance(20);
  await swarm.raiseTerminal();
  await swarm.terminal('node1').expectText('docker service update -d --label-add swarmscope.cpu=200ms web');
  await button(page, 'More room for the picture').click();
  await expect(clients(page)).toContainText('Requests wait 3 s');
  await expect(clients(page).getByRole('img', { name: /^Waiting time/ })).toBeVisible();
  await expect(clients(page)).toContainText(/Requests wait \d s\s*\d+ waiting/);
  const waiting = (await queues(swarm)).reduce((sum, one) => sum + one);
  await expect(clients(page).getByText(`${waiting} waiting`, { exact: true })).toBeVisible();
  expect(await slider(page).boundingBox()).toEqual(place);

  await button(page, 'Undo: rush hour for web').click();
  await expect(slider(page)).toHaveAttribute('aria-valuetext', '2 req/s');
  await expect(button(page, 'Undo')).toBeDisabled();
  expect(await queues(swarm)).toEqual([]);
  await button(page, 'Redo: rush hour for web').click();
  await expect(button(page, 'End rush hour')).toBeVisible();
});

test('the caption adds nodes to a full cluster, and then gives them tasks', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.open('./?paused');
  await swarm.run('node1', 'docker service update -d --label-add swarmscope.cpu=6s web');
  await swarm.advance(30);
  await expect(caption).toContainText('More replicas cannot fix that');
  await page.getByRole('button', { name: /^Add \d nodes and scale$/ }).click();
  await swarm.advanceUntil('the nodes have joined', ({ nodes }) => nodes.length >= 10);
  await swarm.advance(20);
  await expect(caption).toContainText('tasks of web now keep up');
});

test('votes pile up without the worker and die with redis, in a box that holds still', async ({ swarm, page }) => {
  await swarm.open('./?start=voting-app&visitors&paused');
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
