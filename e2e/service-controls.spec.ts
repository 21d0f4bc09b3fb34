/** The Overview's sidebar: scaling, adding services and nodes, the clients and the filter. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

const services = (page: Page) => page.getByRole('region', { name: 'Services' });
const clients = (page: Page) => page.getByRole('region', { name: 'Clients' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function addNode(page: Page, role: 'Worker' | 'Manager'): Promise<void> {
  await button(page, 'Add').click();
  await page.getByRole('menuitem', { name: role }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

test('buttons work in quick succession, while paused, and keep a half-typed line @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node4');
  await terminal.type('docker p');
  await button(page, 'Scale up web').evaluate((element: HTMLElement) => {
    for (let click = 0; click < 3; click++) element.click();
  });
  await button(page, 'Scale down web').click();
  await terminal.expectText('docker-machine ssh node1 docker service scale -d web=8');
  await terminal.expectLastLine(`${terminal.prompt} docker p`);
  await swarm.advance(10);
  await expect(services(page).getByRole('listitem')).toHaveAccessibleName('web: 8 of 8 running');

  await terminal.press('Control+u');
  await terminal.enter('sleep 600');
  await button(page, 'Kill web.3').click();
  await terminal.expectText(/docker-machine ssh node3 docker kill web\.3\.\w+/);
  await expect(services(page).getByRole('listitem')).toHaveAccessibleName(/^web: 7 of 8 running/);
  await expect(swarm.hostButton).toContainText('node4');
});

test('a dead node shows in the replica count and in failed requests until the swarm recovers', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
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

test('a failure changes neither the order of the services nor the width of their card @long', async ({
  swarm,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open('?start=voting-app&paused');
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

test('blank hosts become a swarm with a service and clients, by mouse alone @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=blank');
  await expect(services(page)).toContainText('Services need a swarm');
  await addNode(page, 'Worker');
  await addNode(page, 'Manager');
  await expect(swarm.card('node7')).toContainText('Manager');
  await expect(swarm.card('node6')).toContainText('Worker');
  await expect(swarm.card('node1')).toContainText('Leader');
  await button(page, 'Add').click();
  await page.getByRole('menuitem', { name: 'Service' }).click();
  await button(page, 'API').click();
  await button(page, 'Create service').click();
  await expect(clients(page)).toContainText('2 req/s');
  await swarm
    .terminal('node1')
    .expectText('docker service create -d --name api --replicas 2 -p 8080:80 traefik/whoami');
  await swarm.advance(20);
  await expect(services(page).getByRole('listitem')).toHaveAccessibleName('api: 2 of 2 running');
  await expect(clients(page)).toContainText(/\d\d OK/);
});

test('the Add service form explains its errors, works by keyboard, and every preset runs @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await button(page, 'Add').press('Enter');
  await page.getByRole('menuitem', { name: 'Service' }).press('Enter');
  const form = page.getByRole('dialog', { name: 'Add service' });
  await form.getByLabel('Name').fill('web');
  await form.getByLabel('Published port').fill('80:80');
  await page.keyboard.press('Enter');
  await expect(form.getByRole('alert').locator('p')).toHaveText([
    'The name web is already in use.',
    'web already publishes port 80.',
  ]);
  await expect(form.getByLabel('Name')).toBeFocused();
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([]);
  await button(page, 'Web server').press('Enter');
  await form.getByLabel('Image').fill('nginx:a:b');
  await page.keyboard.press('Enter');
  await expect(form.getByRole('alert'), "Docker's own error is shown").toContainText('is not a valid repository');
  await page.keyboard.press('Escape');

  for (const preset of ['Web server', 'Cache', 'Agent']) {
    await button(page, 'Add').press('Enter');
    await page.getByRole('menuitem', { name: 'Service' }).press('Enter');
    await button(page, preset).press('Enter');
    await button(page, 'Create service').press('Enter');
    await expect(form).toBeHidden();
  }
  await swarm.advance(30);
  const counts = (await swarm.snapshot()).services.map(({ name, running }) => `${name} ${running}`);
  expect(counts.sort()).toEqual(['agent 5', 'cache 1', 'web 6', 'web2 3']);
});

test("the voting app's services fit with all their buttons, and can be filtered @long", async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 1280, height: 600 });
  await swarm.open('?start=voting-app');
  await expect(services(page).getByRole('button', { name: /^Scale (up|down)/ })).toHaveCount(10);
  await expectCleanLayout(services(page), 'services at 1280x600');
  await expect(clients(page)).toBeInViewport({ ratio: 1 });

  await button(page, 'Filter').click();
  const field = page.getByRole('textbox', { name: 'Filter by name, label or stack' });
  await expect(field).toBeFocused();
  await page.keyboard.type('redis node4');
  await page.keyboard.press('Enter');
  await expect(services(page).getByRole('listitem')).toHaveCount(1);
  expect(Object.keys(await swarm.tasksShown())).toEqual(['node4']);
  await button(page, 'Clear the filter').click();
  await expect(services(page).getByRole('listitem')).toHaveCount(5);

  await page.setViewportSize(phoneSize);
  await expectCleanLayout(services(page), 'services on a phone', { mayScroll: true, smallestTarget: 44 });
});

test('replies with status 404 are not called OK @long', async ({ swarm }) => {
  await swarm.open();
  expect((await swarm.run('node1', 'curl -s localhost/missing')).stdout).toContain('404 Not Found');
  await swarm.page.evaluate(() => window.swarmscope.traffic(5, 'http://node1:80/missing'));
  await swarm.advance(5);
  await expect(clients(swarm.page)).toContainText(/\d\d replies so far/);
});

for (const [place, opener, name] of [
  ['the inspector', /^web\b(?!\.)/, /^Roll back$/],
  ["the service's row", null, /^Roll back web/],
] as const)
  test(`a double click in ${place} rolls back once @long`, async ({ swarm, page }) => {
    await swarm.open();
    await swarm.run('node1', 'docker service update -d --image nginx:9.9 web');
    await swarm.advance(30);
    if (opener) await page.getByRole('button', { name: opener }).first().click();
    await page.getByRole('button', { name }).first().dblclick({ delay: 40 });
    await swarm.terminal('node1').expectText('docker service rollback');
    await swarm.advance(90);
    expect((await swarm.snapshot()).services).toMatchObject([{ image: 'nginx:1.26', running: 6 }]);
  });

test('a double click in the inspector scales twice, and drains once @long', async ({ swarm, page }) => {
  await swarm.open();
  await page
    .getByRole('button', { name: /^web\b(?!\.)/ })
    .first()
    .click();
  await button(page, 'Scale up').dblclick();
  await swarm.terminal('node1').expectText('web=8');
  await swarm.selectButton('node4, ').click();
  await button(page, 'Drain').dblclick({ delay: 200 });
  await swarm.advance(10);
  expect((await swarm.snapshot()).nodes.find(({ machine }) => machine === 'node4')?.availability).toBe('drain');
});
