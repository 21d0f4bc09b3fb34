/** A user builds services with forms or in the editor, and makes them talk. */
import { expect, type Page } from '@playwright/test';
import { button } from '../support/button.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';
import type { TerminalPane } from '../support/terminal-pane.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const choose = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true }).click();

const serviceOf = async (swarm: SwarmPage, name: string) =>
  (await swarm.snapshot()).services.find((service) => service.name === name)!;

async function add(page: Page, what: string): Promise<void> {
  await button(page, 'Add').click();
  await choose(page, what);
}

async function submit(page: Page, name: string): Promise<void> {
  await button(page.getByRole('dialog'), name).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

test('two services on an overlay, a broken version, a rollback and a partition, by mouse alone', async ({
  swarm,
  page,
}) => {
  await swarm.open('./?paused');
  await add(page, 'Network');
  await submit(page, 'Create network');
  await add(page, 'Service');
  await page.getByLabel('Overlay network').selectOption('backend');
  await button(page, 'Cache').click();
  await submit(page, 'Create service');
  await button(page, 'web').click();
  await swarm.actionButton('Attach').click();
  await page.getByRole('checkbox', { name: 'backend' }).check();
  await submit(page, 'Update service');
  await button(page, 'Close the inspector').click();
  await swarm.advance(90);
  const { networks } = await serviceOf(swarm, 'cache');
  expect(networks).toHaveLength(1);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ networks, running: 6 });

  await button(page, /^Roll out a new version of web/).click();
  await button(page, 'A broken version').click();
  await page.getByLabel('Parallelism').selectOption('2');
  await submit(page, 'Roll out');
  await swarm.advance(30);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ running: 4, updateStatus: { state: 'paused' } });
  await button(page, /^Roll back web/).click();
  await expect(page.getByRole('dialog'), 'Roll back opens no form').toBeHidden();
  await swarm.terminal('node1').expectText('docker service rollback -d web');
  await swarm.advance(60);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ running: 6, image: 'nginx:1.26' });

  const gap = page.locator('[data-gap-after=node2]');
  await gap.click();
  await choose(page, 'Partition the network here');
  await expect(page.locator('[data-island]').first()).toHaveAttribute('data-island', 'node1 node2');
  await gap.click();
  await choose(page, 'Restore all links');
  await expect(page.locator('[data-island]')).toHaveCount(0);
});

const item = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true });

async function addService(page: Page, preset: string): Promise<void> {
  await button(page, 'Add').click();
  await item(page, 'Service').click();
  await button(page, preset).click();
  await submit(page, 'Create service');
}

/** Chooses from the menu of a service's first task, and returns its node. */
async function act(swarm: SwarmPage, service: string, action: string): Promise<string> {
  const { id, machine } = (await swarm.desiredTasks(service)).find(({ slot }) => slot === 1)!;
  await swarm.clickOn(`task:${id}`, 'right');
  await item(swarm.page, action).click();
  return machine!;
}

/** Expects the services that the followed request has reached, and leaves its story. */
async function expectFollowed(swarm: SwarmPage, ...servers: (string | undefined)[]): Promise<void> {
  const reached = async () =>
    (await swarm.snapshot()).followed?.exchanges.map(({ server }) => server?.name.split('.')[0]);
  await expect.poll(reached).toEqual(servers);
  await button(swarm.page, 'Back to now').first().click();
}

test('the API and Cache presets talk on a new network, by mouse alone', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await button(page, 'Add').click();
  await item(page, 'Network').click();
  await submit(page, 'Create network');
  await addService(page, 'API');
  await addService(page, 'Cache');
  await swarm.advance(15);
  await swarm.selectButton('api.1, Running').click();
  await swarm.actionButton('Call').click();
  await expect(page.getByRole('dialog')).toContainText('api.1 and cache share the network backend.');
  await submit(page, 'Call');
  await expectFollowed(swarm, 'cache');
  await swarm.terminal('node1').expectText('+PONG');

  await act(swarm, 'cache', 'Call…');
  await expect(page.getByRole('dialog')).toContainText('nicolaka/netshoot curl');
  await submit(page, 'Call');
  await expectFollowed(swarm, 'api', 'cache');
});

const services = (page: Page) => page.getByRole('region', { name: 'Services' });

const clients = (page: Page) => page.getByRole('region', { name: 'Clients' });

async function addNode(page: Page, role: 'Worker' | 'Manager'): Promise<void> {
  await button(page, 'Add').click();
  await page.getByRole('menuitem', { name: role }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

test('blank hosts become a swarm with a service and clients, by mouse alone', async ({ swarm, page }) => {
  await swarm.open('./?start=blank&paused');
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

const stack = `services:
  web:
    image: nginx:1.26
    deploy:
      replicas: 2
`;

/** Starts an editor from the prompt and waits until its text has the focus. */
async function edit(swarm: SwarmPage, terminal: TerminalPane, command: string): Promise<ReturnType<typeof textOf>> {
  await terminal.enter(command);
  await swarm.advance(0.1);
  const text = textOf(swarm.page);
  await expect(text).toBeFocused();
  return text;
}

const textOf = (page: Page) => page.locator('.cm-content');

const lineOf = (page: Page, number: number) => page.locator('.cm-line').nth(number - 1);

const diagnostics = (page: Page) => page.getByRole('list', { name: 'Problems' });

async function printed(swarm: SwarmPage, command: string): Promise<string> {
  return (await swarm.run('node1', command)).screen;
}

test('nano writes a stack file that is then deployed, and marks errors at their lines', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  const terminal = await swarm.openTerminal('node1');
  await edit(swarm, terminal, 'nano shop.yml; echo "exit $?"');
  await page.keyboard.insertText(stack.replace('replicas', 'replica'));
  const problem = diagnostics(page).getByRole('button');
  await expect(problem).toHaveText(
    /line 5.*Did you mean replicas\?\s*services\.web\.deploy Additional property replica is not allowed/,
  );
  await expect(page.locator('.cm-lint-marker-error')).toHaveCount(1);
  await expect(lineOf(page, 5).locator('.cm-lintRange-error')).toHaveText('replica: 2');
  await expect(page.locator('.cm-gutterElement', { hasText: /^5$/ })).toBeVisible();

  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('End');
  for (const _ of ': 2') await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('s');
  await expect(problem).toHaveCount(0);
  await page.keyboard.press('Control+s');
  await expect(page.getByText('[ Wrote 5 lines ]')).toBeVisible();
  await page.keyboard.press('Control+x');
  await expect(textOf(page)).toHaveCount(0);
  await swarm.advance(0.1);
  await terminal.expectText('exit 0');
  await terminal.waitForPrompt();
  expect(await printed(swarm, 'cat shop.yml')).toBe(stack.trimEnd());

  expect(await printed(swarm, 'docker stack deploy -d -c shop.yml shop')).toContain('Creating service shop_web');
  await terminal.enter('docker service ls');
  await swarm.advance(1);
  await terminal.expectText('shop_web');
});
