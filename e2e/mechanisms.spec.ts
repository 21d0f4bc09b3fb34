/** The Overview's drawings of the control plane agree with the engine's state. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const kill = (swarm, node) => swarm.page.evaluate((name) => window.swarmscope.fault('power-off', name), node);
const openSessions = (swarm, leader) => swarm.drawn('session', `[data-state="open"][data-to="${leader}"]`);

test('a dead worker misses heartbeats, and the leader sends a new task to the node that ranks first', async ({
  swarm,
}) => {
  await swarm.open('./?paused');
  await expect(openSessions(swarm, 'node1')).toHaveCount(4);
  await expect(swarm.drawn('assignment')).toHaveCount(0);
  await expect(swarm.drawn('ranking')).toHaveCount(0);
  await swarm.stepUntilDrawn(swarm.drawn('node-heartbeat', '[data-from="node5"][data-to="node1"]'), 0.5);

  const { slot } = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await swarm.page.getByRole('button', { name: 'Kill node5', exact: true }).click();
  await expect(swarm.card('node5')).toContainText('Powered off');
  await swarm.advance(11.5);
  await expect(swarm.drawn('session', '[data-state="broken"]')).toHaveAttribute('data-from', 'node5');
  await expect(swarm.stage.getByRole('img', { name: 'node5 has missed 2 of 3 heartbeats' })).toBeVisible();
  await expect(swarm.drawn('slot', '[data-state="empty"]')).toHaveAttribute('data-slot', String(slot));

  const assignment = swarm.drawn('assignment', '[data-flight]');
  await swarm.nextUntilDrawn(swarm.drawn('ranking', '[data-verdict="chosen"]').filter({ hasText: `web.${slot}` }));
  const decidedAt = (await swarm.snapshot()).now / 1e6;
  await swarm.nextUntilDrawn(assignment);
  const { machine } = (await swarm.snapshot()).tasks.find((task) => task.slot === slot && !task.successor);
  await expect(swarm.drawn('assignment', `[data-flight][data-from="node1"][data-to="${machine}"]`)).toContainText(
    `new web.${slot}`,
  );
  await expect(swarm.drawn('ranking'), 'the badges give way to the message').toHaveCount(0);
  await swarm.advance(0.5);
  const winner = swarm.drawn('ranking', '[data-verdict="chosen"]');
  await expect(winner).toHaveAttribute('data-of', machine);
  await expect(swarm.drawn('ranking', '[data-of="node1"]')).toHaveText('2 tasks of web');
  await expect(swarm.drawn('ranking', '[data-verdict="rejected"]')).toHaveText(['Down']);
  await expect(swarm.drawn('slot', '[data-state="starting"]')).toHaveAttribute('data-slot', String(slot));

  await swarm.advance(7);
  await expect(swarm.drawn('slot', '[data-state="running"]')).toHaveCount(6);
  await expect(swarm.drawn('ranking')).toHaveCount(0);
  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), decidedAt);
  await expect(winner).toHaveAttribute('data-of', machine);
});

test('a new task never slides out of the node that lost the old one @long', async ({ swarm, page }) => {
  await swarm.open();
  const distances = await page.evaluateHandle(() => {
    const [seen, { animate }] = [[], Element.prototype];
    Element.prototype.animate = function (frames, timing) {
      if (this.matches('.node > .task')) seen.push(Math.abs(Number.parseFloat(frames.translate?.[0] ?? '0')));
      return animate.call(this, frames, timing);
    };
    return seen;
  });
  await kill(swarm, 'node5');
  // Tiles are animated only while time plays.
  await page.evaluate(() => window.swarmscope.time.speed(10).then(() => window.swarmscope.time.play()));
  await expect(swarm.card('node5').getByRole('button', { name: /Replaced on/ })).toBeVisible();
  expect(new Set(await distances.jsonValue())).toEqual(new Set([0]));
});

test('after an election the sessions find the new leader @long', async ({ swarm }) => {
  await swarm.open();
  await kill(swarm, 'node1');
  await swarm.advance(1);
  await expect(swarm.drawn('session', '[data-state="open"]')).toHaveCount(0);
  await swarm.advanceUntil('there is a leader', ({ quorum }) => quorum.leader !== null);
  const leader = await swarm.leader();
  await swarm.nextUntilDrawn(swarm.drawn('session', `[data-flight][data-to="${leader}"]`));
  await swarm.advance(15);
  await expect(openSessions(swarm, leader)).toHaveCount(3);
});

test('a join shows the token going in and the certificate coming back @long', async ({ swarm }) => {
  await swarm.open('./?start=blank');
  const { address } = (await swarm.snapshot()).machines.find(({ name }) => name === 'node1');
  const { screen } = await swarm.run('node1', `docker swarm init --advertise-addr ${address}`);
  const lineEnd = () =>
    swarm.stage.locator('[data-network-line]').evaluate((line) => line.getBoundingClientRect().right);
  await swarm.advance(1);
  expect(await lineEnd()).toBeLessThan((await swarm.card('node2').boundingBox()).x);
  const { now } = await swarm.snapshot();
  await swarm.run('node2', /docker swarm join --token.*?:2377/s.exec(screen)[0].replaceAll('\n', ''));
  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), now / 1e6);
  await swarm.painted();
  await swarm.nextUntilDrawn(swarm.drawn('session', '[data-from="node2"]').filter({ hasText: 'Join token' }));
  await swarm.nextUntilDrawn(swarm.drawn('session', '[data-to="node2"]').filter({ hasText: 'Certificate' }));
  await expect(openSessions(swarm, 'node1')).toHaveCount(0);
  await swarm.advance(2);
  await expect(openSessions(swarm, 'node1')).toHaveCount(1);
});

test('with reduced motion, a drain shows its stop order, and a Pending task each reason @long', async ({ swarm }) => {
  await swarm.page.emulateMedia({ reducedMotion: 'reduce' });
  await swarm.open();
  await swarm.run('node1', 'docker node update --availability drain node5');
  await swarm.nextUntilDrawn(swarm.drawn('assignment', '[data-flight][data-to="node5"]'));
  await swarm.advance(15);
  await swarm.run('node1', 'docker service create -d --name db --constraint node.labels.disk==ssd redis');
  await swarm.advance(1);
  await expect(swarm.drawn('ranking', '[data-verdict="rejected"]')).toHaveText([
    ...Array(4).fill('fails disk==ssd'),
    'Drain',
  ]);
  await expect(swarm.stage.getByRole('group', { name: '1 task without a node' })).toContainText('db.1');
});

test('an incident draws no sessions, and claims nothing about the Raft group @long', async ({ swarm }) => {
  await swarm.openRunning('./?lesson=incident-832477-hard');
  await expect(swarm.page.locator('[data-node="node1"] [data-look]').first()).toBeVisible();
  await expect(swarm.raftTitle).toHaveCount(0);
  await expect(swarm.stage).not.toContainText('Not in the Raft group', { timeout: 2000 });
  await expect(swarm.drawn('session')).toHaveCount(0);
});
