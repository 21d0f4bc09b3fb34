// The clients' slider, and Rush hour from its first click to the recovery.
import { expect, type Locator, type Page } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { type SwarmPage, test, waitForAutosave } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const clients = (page: Page): Locator => page.getByRole('region', { name: 'Clients' });
const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Request rate' });
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
const queues = async (swarm: SwarmPage): Promise<number[]> =>
  (await swarm.snapshot()).taskLoads?.map(({ waiting }) => waiting) ?? [];

test('Rush hour overloads web, and one Undo takes back the cost and the rate', async ({ swarm, page }) => {
  await swarm.open();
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

test('a drag is one action, and keys move the slider too @long', async ({ swarm, page }) => {
  await swarm.open();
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

test('stopped clients rush, and stay on after a reload @long', async ({ swarm, page }) => {
  await swarm.open();
  await slider(page).press('Home');
  await expect(button(page, 'Undo: stop the clients')).toBeVisible();
  await swarm.advance(1);
  await expect(clients(page)).toContainText('Clients are off');
  await button(page, 'Rush hour').click();
  await expect(clients(page)).toContainText(/Assumed.*35 req\/s/);
  await waitForAutosave(page);
  await page.reload();
  await button(page, 'End rush hour').click();
  await expect(slider(page)).toHaveAttribute('aria-valuetext', '2 req/s');
});

test('one click adds nodes and gives them tasks @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=10');
  await swarm.advance(15);
  await button(page, 'Rush hour').click();
  await expect(clients(page)).toContainText('Assumed');
  await swarm.advance(20);
  await button(page, /^Add \d nodes and scale/).click();
  await swarm.advanceUntil(
    'every node runs a task',
    ({ nodes, tasks }) =>
      nodes.length > 5 && nodes.every(({ id }) => tasks.some((task) => task.nodeId === id && task.state === 'running')),
  );
  await button(page, /^Undo: /).click();
  await expect.poll(async () => (await swarm.snapshot()).nodes.length).toBe(5);
});

test('without a quorum, Rush hour says why it cannot begin @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker-machine kill node2 node3');
  await swarm.advance(1);
  await button(page, 'Rush hour').click();
  await expect(button(page, 'Rush hour for web')).toBeDisabled();
  await expect(page.getByRole('dialog')).toContainText('needs a quorum');
});

for (const [width, height, opener] of [
  [1366, 650, /^Request rate/],
  [390, 844, /^Request rate/],
  [1920, 950, 'Rush hour'],
] as const)
  test(`at ${width} px, the voting app offers a choice of services @long`, async ({ swarm, page }) => {
    await page.setViewportSize({ width, height });
    await swarm.open('./?start=voting-app&visitors');
    await button(page, opener).click();
    await expect(button(page, 'Rush hour for result')).toBeEnabled();
    await expect(button(page, 'Rush hour for vote')).toHaveAccessibleDescription(/^13 req\/s, assuming 200 ms/);
    await button(page, 'Rush hour for vote').dblclick();
    await expect.poll(() => queues(swarm)).toHaveLength(2);
    await swarm.advance(12);
    await expect(clients(page).getByText(/Visitors wait \d s/)).toBeInViewport({ ratio: 1 });
    // Visitors choose at random, so the measured rate may be a little off.
    await expect(swarm.caption).toContainText(/vote gets 1[2-4] requests/);
    await expect(button(page, 'Undo: rush hour for vote')).toBeVisible();
    if (width > 390) await expect(clients(page)).toContainText(/Cats.*Dogs/);
  });
