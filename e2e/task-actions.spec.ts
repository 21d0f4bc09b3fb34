/** A task's Call, Shell and Logs, and two services that are made to talk by mouse. */
import { expect, type Page } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true });

async function submit(page: Page, name: string): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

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

test('the API and Cache presets talk on a new network, by mouse alone', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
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

test('a call without a shared network fails, until the form connects the services @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await addService(page, 'Cache');
  await swarm.advance(10);
  await act(swarm, 'cache', 'Call…');
  const port = page.getByRole('dialog').getByLabel('Port');
  await port.fill('70000');
  await button(page, 'Call anyway').click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Enter a port');
  await port.fill('80');
  await submit(page, 'Call anyway');
  await expectFollowed(swarm, undefined);
  await act(swarm, 'cache', 'Call…');
  await button(page, 'Connect them…').click();
  await submit(page, 'Connect');
  await swarm.advance(90);

  // Time plays, and a loop keeps the terminal busy with requests of its own.
  await swarm.timeBar.getByRole('button', { name: /^Play/ }).click();
  await swarm.terminal('node1').enter('while true; do curl -so /dev/null localhost; sleep 0.3; done');
  await act(swarm, 'web', 'Call…');
  await submit(page, 'Call');
  await expectFollowed(swarm, 'cache');
});

test('Logs and Shell work in paused time, beside a busy terminal, and without a shell in the image @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const screen = page.locator('.xterm-rows').filter({ visible: true });
  await swarm.open();
  await addService(page, 'API');
  await swarm.advance(10);
  const { now } = await swarm.snapshot();
  await act(swarm, 'api', 'Logs');
  await expect(screen).toContainText(/docker logs --tail 20.*Starting up/);
  expect((await swarm.snapshot()).now).toBe(now);

  const node = await act(swarm, 'api', 'Shell');
  await swarm.terminal(node).expectText('nicolaka/netshoot bash');
  await swarm.terminal(node).expectLastLine(/#$/);
  await page.keyboard.type('echo $((6 * 7))x\n');
  await expect(screen).toContainText('42x');

  await act(swarm, 'api', 'Shell');
  await expect(swarm.terminal(node).input, 'the open shell is used again').toBeFocused();

  const neighbour = (await swarm.desiredTasks('web')).find(({ machine }) => machine === node)!;
  await swarm.clickOn(`task:${neighbour.id}`);
  await swarm.actionButton('Shell').click();
  await expect(screen).toContainText(/ssh -t .*root@\w+:/);
  await page.keyboard.type('ls /etc/nginx\n');
  await expect(screen).toContainText('nginx.conf');
  await swarm.actionButton('Logs').click();
  await expect(screen).toContainText('GET /');

  // No other terminal reaches a disconnected node.
  await swarm.clickOn(`machine:${node}`, 'right');
  await item(page, 'Disconnect').click();
  await expect(swarm.card(node)).toContainText('Disconnected');
  await act(swarm, 'api', 'Logs');
  await expect(page.getByRole('dialog')).toContainText(`A command is still running on ${node}.`);
});
