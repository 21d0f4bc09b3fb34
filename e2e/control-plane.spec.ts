/** Control plane features other than scheduling, triggered by commands and checked in the page. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

/** A row of the inspector's Details tab, by its name. */
const detail = (swarm: SwarmPage, name: string) =>
  swarm.inspector
    .locator('dt')
    .filter({ hasText: new RegExp(`^${name}$`) })
    .locator('xpath=following-sibling::dd[1]');

const openTab = (swarm: SwarmPage, name: string) => swarm.inspector.getByRole('tab', { name }).click();

test("a command changes the swarm's settings, and a root CA rotation reaches every node @long", async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  await swarm.more('Quorum and swarm settings');
  await expect(detail(swarm, 'Heartbeat period')).toHaveText('5.0 s');
  await swarm.run('node2', 'docker swarm update --dispatcher-heartbeat 10s --cert-expiry 720h');
  await swarm.advance(1);
  await expect(detail(swarm, 'Heartbeat period')).toHaveText('10 s');
  await expect(detail(swarm, 'Certificate expiry')).toHaveText('30 days');
  const root = await detail(swarm, 'Root CA digest').textContent();
  await swarm.run('node1', 'docker swarm ca --rotate --detach');
  await expect(detail(swarm, 'Root CA rotation')).toHaveText(/^Certificates renewed: \d of 5$/);
  await swarm.advance(15);
  await expect(detail(swarm, 'Root CA rotation')).toHaveCount(0);
  await expect(detail(swarm, 'Root CA digest')).not.toHaveText(root ?? '');
});

test('a restarted manager is locked until it gets the key @long', async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  await swarm.run('node1', 'docker swarm update --autolock');
  await swarm.page.evaluate(() => window.swarmscope.fault('daemon-restart', 'node2'));
  await swarm.advance(3);
  await swarm.selectButton('node2, Locked').click();
  await openTab(swarm, 'Why');
  await expect(swarm.inspector.getByRole('heading', { name: 'Why is node2 locked?' })).toBeVisible();
  await expect(swarm.inspector).toContainText(/autolock/i);
  const key = (await swarm.run('node1', 'docker swarm unlock-key -q')).screen.trim();
  await swarm.run('node2', `echo ${key} | docker swarm unlock`);
  await swarm.advanceUntil('node2 is a follower again', ({ machines }) => machines[1]?.raft?.role === 'follower');
  await expect(swarm.selectButton('node2, Manager')).toBeVisible();
});

test('a task that may not be restarted stays in the picture, and the inspector says why @long', async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  await swarm.run(
    'node1',
    'docker service create -d --name flaky --restart-max-attempts 1 --restart-delay 1s alpine sh -c "exit 3"',
  );
  await swarm.advance(30);
  await swarm.selectButton('flaky.1, Failed').click();
  await expect(detail(swarm, 'Exit code')).toHaveText('3');
  await swarm.page.keyboard.press('Escape');
  await swarm.clickOn(`service:${(await swarm.snapshot()).services[0]!.id}`);
  await openTab(swarm, 'Why');
  await expect(swarm.inspector.getByRole('heading', { name: 'Why is a task of flaky not restarted?' })).toBeVisible();
});

test('a health check decides when a task runs, and ends it @long', async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  const check = (command: string) => `--health-cmd "${command}" --health-interval 2s --health-retries 2`;
  await swarm.run('node1', `docker service create -d --name web ${check('curl -f localhost')} nginx`);
  await swarm.advanceUntil('its container runs', ({ machines }) =>
    machines.some(({ containers }) => containers[0]?.health === 'starting'),
  );
  await swarm.selectButton('web.1, Health: starting').click();
  await expect(detail(swarm, 'Health')).toHaveText('starting');
  await swarm.advance(3);
  await expect(detail(swarm, 'Health')).toHaveText('healthy');
  await expect(swarm.selectButton('web.1, Healthy')).toBeVisible();
  await swarm.run('node1', `docker service create -d --name sick ${check('exit 1')} nginx`);
  await swarm.advanceUntil('its check fails', ({ machines }) =>
    machines.some(({ containers }) => containers.some(({ health }) => health === 'unhealthy')),
  );
  await expect(swarm.selectButton('sick.1, Unhealthy')).toBeVisible();
  await swarm.advanceUntil('it is replaced', ({ tasks }) => tasks.some(({ successor }) => successor !== null));
});

test("a wrong clock shows on its node's card and in its terminal @long", async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  await swarm.page.evaluate(() => window.swarmscope.fault('clock-jump', 'node4', 86_400 * 3));
  expect((await swarm.run('node4', 'date +%F')).screen.trim()).toBe('2026-01-04');
  expect((await swarm.run('node5', 'date +%F')).screen.trim()).toBe('2026-01-01');
  await expect(swarm.card('node4')).toContainText('Clock 3 days ahead');
  await swarm.page.evaluate(() => window.swarmscope.fault('clock-mend', 'node4'));
  await expect(swarm.card('node4')).not.toContainText('Clock');
});

test("an engine's labels and generic resources come from its daemon.json @long", async ({ swarm }) => {
  await swarm.open('./?start=3%2B2');
  await swarm.run(
    'node1',
    'docker service create -d --name train --replicas 3 --generic-resource gpu=1 --constraint engine.labels.disk==ssd nginx',
  );
  await swarm.advance(2);
  await expect(swarm.stage.getByRole('group', { name: '3 tasks without a node' })).toBeVisible();
  const settings = '{"labels": ["disk=ssd"], "node-generic-resources": ["gpu=2"]}';
  await swarm.run(
    'node5',
    `mkdir -p /etc/docker; echo '${settings}' > /etc/docker/daemon.json; sudo systemctl restart docker`,
  );
  await swarm.advance(25);
  expect((await swarm.tasksShown()).node5).toHaveLength(2);
  await expect(swarm.stage.getByRole('group', { name: '1 task without a node' })).toBeVisible();
  await swarm.clickOn('machine:node5');
  await expect(detail(swarm, 'Engine labels')).toHaveText('disk=ssd');
  await expect(detail(swarm, 'Generic resources')).toHaveText('gpu=2');
});
