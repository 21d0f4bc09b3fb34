/** `swarmscope serve` lets other clients change the cluster, and `swarmscope watch` shows the swarm behind such an Engine API. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { test } from '../support/swarm-page.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const base = Number(process.env.SWARMSCOPE_PORT ?? 4173) + 60;
const daemon = base + 1;
const page = `http://127.0.0.1:${base + 20}/`;

let swarm: ChildProcess;
let watcher: ChildProcess;

async function start(...program: string[]): Promise<ChildProcess> {
  const child = spawn(process.execPath, ['src/tooling/run.mjs', ...program], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let printed = '';
  while (!printed.includes('Ctrl-C') && !printed.includes('as soon as'))
    printed += String((await once(child.stdout!, 'data'))[0]);
  return child;
}

const startSwarm = () => start('src/node/serve/main.ts', '--start', '3+2', '--base-port', String(base));

/** Sends an Engine API request to the first host. */
const request = (method: string, path: string, body?: unknown) =>
  fetch(`http://127.0.0.1:${daemon}${path}`, {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: body === undefined ? undefined : JSON.stringify(body),
  });

test.beforeAll(async () => {
  swarm = await startSwarm();
  const where = ['--docker', `tcp://127.0.0.1:${daemon}`, '--port', String(base + 20), '--allow-write'];
  watcher = await start('src/node/watch/main.ts', ...where);
});

test.afterAll(() => {
  watcher.kill();
  swarm.kill();
});

test.describe.configure({ mode: 'default' });

test("a served page sees docker's changes, and docker sees the page's", async ({ swarm: served }) => {
  await served.openRunning(`http://127.0.0.1:${base}/`);
  const created = await request('POST', '/v1.50/services/create', {
    Name: 'outside',
    TaskTemplate: { ContainerSpec: { Image: 'redis:7' } },
  });
  expect(created.status).toBe(201);
  await expect(served.stage.locator('[data-look="running"]')).toHaveCount(1);

  expect((await served.run('node1', 'docker service rm outside')).screen).toBe('outside');
  const gone = await request('GET', '/v1.50/services/outside');
  expect([gone.status, await gone.json()]).toEqual([404, { message: 'service outside not found' }]);
});

test("the page shows the daemon's data, says what is unavailable, and confirms changes first", async ({
  swarm: shown,
}) => {
  await shown.openRunning(page);
  await expect(shown.page.getByText(`tcp://127.0.0.1:${daemon}`)).toBeVisible();
  await expect(shown.card('node1')).toContainText('Leader');
  const running = shown.stage.locator('[data-look="running"]');

  const spec = { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx:1.25', Env: ['API_TOKEN=hunter2'] } } };
  expect(
    (await request('POST', '/v1.41/services/create', { ...spec, Mode: { Replicated: { Replicas: 3 } } })).status,
  ).toBe(201);
  await expect(running).toHaveCount(3);

  await test.step('the History lists the events', async () => {
    await shown.openHistory();
    await expect(shown.inspector).toContainText(/web\.\d is Running/);
    await shown.inspector.getByRole('button', { name: 'Close the history' }).click();
  });

  await test.step('nodes cannot be killed here', async () => {
    await shown.clickOn('machine:node4');
    await expect(shown.selected).toHaveText(/^node4/);
    await expect(shown.page.getByRole('button', { name: /^Kill/ })).toHaveCount(0);
    await expect(shown.inspector.getByRole('button', { name: /Drain/ })).toBeVisible();
    await shown.inspector.getByRole('button', { name: 'Close the inspector' }).click();
  });

  await test.step('a task has logs, but no shell', async () => {
    await running.first().click({ button: 'right' });
    await expect(shown.page.getByRole('menuitem', { name: 'Call' })).toContainText('containers of a real swarm');
    await expect(shown.page.getByRole('menuitem', { name: 'Shell' })).toBeDisabled();
    await shown.page.getByRole('menuitem', { name: 'Logs' }).click();
    await expect(shown.page.locator('.xterm-rows')).toContainText(/web\.\d\.\w+@node\d/);
  });

  await test.step('the Raft view explains that it has no data', async () => {
    await shown.page.keyboard.press('Alt+3');
    await expect(shown.page.getByText('A real swarm does not expose its Raft messages.')).toBeVisible();
    await shown.page.keyboard.press('Alt+1');
  });

  await test.step('a command asks before it changes anything', async () => {
    const terminal = shown.terminal('node1');
    await terminal.waitForPrompt();
    await terminal.enter("docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' web");
    await expect.poll(() => terminal.text()).toContain('API_TOKEN=••••••');
    await terminal.enter('docker service scale -d web=5');
    await expect.poll(() => terminal.text()).toContain('Go on? [y/N]');
    await terminal.type('y');
    await expect(running).toHaveCount(5);
    const { Spec } = (await (await request('GET', '/v1.41/services/web')).json()) as { Spec: typeof spec };
    expect(Spec.TaskTemplate.ContainerSpec.Env).toEqual(['API_TOKEN=hunter2']);
  });

  await test.step('earlier moments can be viewed', async () => {
    await shown.page.evaluate(() => window.swarmscope.time.look('back'));
    await expect(shown.timeBar.getByText('Recorded')).toBeVisible();
    await shown.page.evaluate(() => window.swarmscope.time.look('now'));
    await expect(shown.timeBar.getByText('Live')).toBeVisible();
  });

  await test.step('there is no Teach, and the link of an assignment is refused', async () => {
    await expect(shown.page.getByRole('button', { name: 'Teach' })).toHaveCount(0);
    await shown.page.evaluate(() => location.assign('#a=abc'));
    const refusal = shown.page.getByRole('dialog', { name: 'The assignment could not be opened' });
    await expect(refusal).toContainText('watches a real swarm');
    await refusal.getByRole('button', { name: 'Close' }).click();
  });

  await test.step('the daemon goes away and comes back as another swarm', async () => {
    swarm.kill();
    await expect(shown.page.getByText(/Last known state from/)).toBeVisible({ timeout: 20_000 });
    await expect(running).toHaveCount(5);
    await expect(shown.stage.locator('[data-stale]')).toHaveCSS('filter', 'grayscale(1)');
    await expect(shown.card('node1')).not.toContainText('Leader');
    await expect(shown.page).toHaveTitle('1 problem · Stale · Swarmscope');
    await expect(shown.timeBar.getByRole('listitem').last()).toHaveText(/^Since .* No answer from the swarm$/);
    await shown.page.getByRole('button', { name: 'Continue in the simulator' }).click();
    const failure = shown.page.getByRole('dialog', { name: 'Could not copy the swarm' });
    await failure.getByRole('button', { name: 'Close' }).click();
    swarm = await startSwarm();
    await expect(shown.page.getByText(/Last known state from/)).toHaveCount(0, { timeout: 40_000 });
    await expect(running).toHaveCount(0);
  });

  await test.step('the swarm continues in the simulator', async () => {
    const secretive = { ...spec, Mode: { Replicated: { Replicas: 1 } } };
    expect((await request('POST', '/v1.41/services/create', secretive)).status).toBe(201);
    await shown.page.getByRole('button', { name: 'Continue in the simulator' }).click();
    await shown.page.waitForURL(/simulate/);
    await expect(shown.scenarioButton).toContainText('5');
    await expect(shown.page.getByRole('dialog', { name: 'About this copy' })).toContainText('stay masked');
  });
});
