/** The drawings in and around the Overview's cards agree with the engine's state. */
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const DATABASE =
  'docker service create -d --name db -e POSTGRES_PASSWORD=example --constraint node.role==worker --mount src=data,dst=/var/lib/postgresql/data';
const RACKS = 'for i in 1 2 3 4; do docker node update --label-add rack=r$((i % 2)) node$i; done';

const on = (swarm, node, name) => swarm.card(node).locator(`[data-drawing="${name}"]`);
const hostOf = async (swarm, service) => (await swarm.desiredTasks(service))[0].machine;
const openLeader = (swarm) => swarm.stage.getByRole('button', { name: 'Look inside the leader' }).press('Enter');

async function chooseTool(page, name) {
  await page.getByRole('button', { name: 'Tools' }).click();
  await page.getByRole('menuitemcheckbox', { name }).press('Enter');
}

test('a full volume stays behind, and a secret comes and goes with its task @long', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await swarm.run('node1', `echo x | docker secret create pass -; ${DATABASE} --secret pass postgres:15`);
  await swarm.nextUntilDrawn(swarm.drawn('assignment', '[data-secret]'));
  await swarm.advance(20);
  const first = await hostOf(swarm, 'db');
  await expect(swarm.drawn('secret')).toHaveCount(1);
  await expect(on(swarm, first, 'secret')).toHaveText('pass');
  const sql = "create table a (b text); insert into a values ('x'), ('y')";
  await swarm.run(first, `docker exec $(docker ps -qf name=db) psql -U postgres -c "${sql}"`);
  await swarm.advance(1);
  const before = (await swarm.snapshot()).now / 1e6 - 0.5;

  await swarm.run('node1', `docker node update --availability drain ${first}`);
  await swarm.stepUntilDrawn(swarm.drawn('secret', '[data-state="gone"]'));
  await swarm.advance(20);
  const second = await hostOf(swarm, 'db');
  await expect(on(swarm, first, 'secret')).toHaveCount(0);
  await expect(on(swarm, first, 'volume')).toHaveAttribute('data-fill', 'full');
  await expect(on(swarm, first, 'volume')).toContainText('left behind, 2 rows');
  await expect(on(swarm, second, 'volume')).toHaveAttribute('data-fill', 'none');
  await page.evaluate((seconds) => window.swarmscope.time.look(seconds), before);
  await expect(swarm.drawn('volume')).toHaveText(['data2 rows']);
});

test('failed health checks add up on the task, except in its start period @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  const check = '--health-cmd false --health-interval 2s --health-start-period 6s --restart-condition none';
  await swarm.run('node1', `docker service create -d --name api ${check} nginx:1.26`);
  await swarm.stepUntilDrawn(swarm.drawn('probe', ' [data-result="ignored"]'));
  const host = await hostOf(swarm, 'api');
  await swarm.stepUntilDrawn(swarm.drawn('probe', ' [data-result="failed"]'));
  await expect(on(swarm, host, 'probe')).toHaveAccessibleName(
    'Latest health checks: failed in the start period, failed',
  );
  await swarm.advanceUntil('it is stopped', ({ tasks }) => tasks.some(({ state }) => state === 'complete'));
  await expect(swarm.drawn('probe', ' [data-result="failed"]')).toHaveCount(3);
});

test('a CA rotation reaches a node with its certificate, and waits for one that is off @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  await swarm.stage.getByRole('button', { name: 'Kill node5' }).click();
  await swarm.run('node1', 'docker swarm ca --rotate -d');
  const certificate = swarm.drawn('certificate', '[data-flight]').filter({ hasText: 'Certificate' });
  await swarm.nextUntilDrawn(certificate);
  await expect(on(swarm, await certificate.first().getAttribute('data-to'), 'certificate')).toHaveText('Old CA');
  await swarm.advance(5);
  await expect(swarm.stage.locator('[data-seal="new"]')).toHaveCount(4);
  expect((await swarm.snapshot()).cluster.rootRotation.left).toBe(1);
  await expect(on(swarm, 'node5', 'certificate')).toHaveText('Old CA');
});

test('a task passes through the open leader, or stays with its scheduler @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  await openLeader(swarm);
  await swarm.run('node1', 'docker service scale -d web=7');
  await swarm.nextUntilDrawn(swarm.stage.locator('[data-flight="passage"]'));
  await expect(swarm.drawn('assignment', '[data-flight]')).toHaveCount(0);
  await swarm.nextUntilDrawn(swarm.drawn('assignment', '[data-flight]'));
  await swarm.advance(1);
  const { machine } = (await swarm.desiredTasks()).find(({ slot }) => slot === 7);
  await expect(swarm.drawn('leader', ' li')).toContainText([
    'created web.7',
    '10.0.0.',
    `chose ${machine}`,
    `sent to ${machine}`,
  ]);
  await swarm.run('node1', 'docker service create -d --name big --reserve-memory 500G nginx');
  await swarm.advance(20);
  await expect(swarm.drawn('leader', ' [data-state="stuck"]')).toContainText('Scheduler');
});

test('a label frames its nodes, and one button kills a frame @long', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await swarm.run('node1', RACKS);
  await chooseTool(page, 'Frame the nodes by rack');
  await expect(swarm.drawn('zone')).toContainText(['rack=r02 nodes, 2 tasks', 'rack=r12 nodes, 3 tasks']);
  const off = async () => (await swarm.snapshot()).machines.filter(({ power }) => !power).map(({ name }) => name);
  await page.getByRole('button', { name: 'Kill all nodes with rack=r0' }).click();
  await expect.poll(off).toEqual(['node2', 'node4']);
  await expect(swarm.drawn('zone').first()).toContainText('0 of 2 up, 0 tasks');
  await page.getByRole('button', { name: 'Start all nodes with rack=r0' }).click();
  await expect.poll(off).toEqual([]);
});

test('all of them at once keep the layout clean @long', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await swarm.run('node1', `${RACKS}; ${DATABASE} --health-cmd true --health-interval 2s postgres:15`);
  await swarm.advance(20);
  await chooseTool(page, 'Frame the nodes by rack');
  await chooseTool(page, 'Show certificates');
  await chooseTool(page, 'Look inside the leader');
  for (const size of [...laptopSizes, phoneSize]) {
    await page.setViewportSize(size);
    await swarm.painted();
    await expect(swarm.drawn('certificate')).toHaveCount(5);
    await expectCleanLayout(swarm.stage, `${size.width} wide`, { mayScroll: true });
  }
});
