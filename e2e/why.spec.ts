/** The inspector: details, the questions about an object with their chains of causes, and the event log. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

/** The time at which the default cluster has formed, in seconds. Earlier moments cannot be shown. */
const FORMED = 4.95;

const question = ({ inspector }) => inspector.getByRole('heading', { level: 3 });
const chain = ({ inspector }) => inspector.getByRole('list', { name: 'Chain of causes' });
const tab = ({ inspector }, name) => inspector.getByRole('tab', { name, exact: true });
const fault = ({ page }, ...args) => page.evaluate((all) => window.swarmscope.fault(...all), args);

/** Asks a question from the Details tab. */
async function ask(swarm, words) {
  await tab(swarm, 'Details').click();
  await swarm.inspector.getByRole('region', { name: 'Questions' }).getByRole('button', { name: words }).click();
  await expect(question(swarm)).toHaveText(words);
}

/** Checks the steps of the chain and their order in time, and that the first time leads to its moment. */
async function expectChain(swarm, first, ...later) {
  await expect(chain(swarm).getByRole('listitem').first()).toContainText(first);
  for (const words of later) await expect(chain(swarm)).toContainText(words);
  const buttons = chain(swarm).getByRole('button', { name: /^Go to \d/ });
  const times = await buttons.allTextContents();
  expect(times.length).toBeGreaterThan(1);
  expect(times).toEqual([...times].sort());
  await buttons.first().click();
  const [minutes, seconds] = times[0].split(':').map(Number);
  const moment = Math.max(FORMED, minutes * 60 + seconds);
  await expect.poll(async () => Math.abs((await swarm.snapshot()).now / 1e6 - moment)).toBeLessThan(0.11);
  await swarm.page.evaluate(() => window.swarmscope.time.look('now'));
}

/** Selects a task through the links in the service's details. */
async function selectTask(swarm, task) {
  // The inspector may lie over the list of services.
  await swarm.object(`service:${task.serviceId}`).press('Enter');
  await tab(swarm, 'Details').click();
  await swarm.inspector.getByRole('button', { name: `${task.serviceName}.${task.slot}`, exact: true }).click();
}

test('details come first, and their links lead from a task to its service, network and node @long', async ({
  swarm,
}) => {
  const { inspector, selected } = swarm;
  await swarm.open();
  const [task] = await swarm.desiredTasks();
  await swarm.clickOn(`task:${task.id}`);
  await expect(tab(swarm, 'Details')).toHaveAttribute('aria-selected', 'true');
  await expect(inspector).toContainText(`Running on ${task.machine}`);
  await inspector.getByRole('button', { name: 'web', exact: true }).click();
  await expect(inspector).toContainText('6 of 6 running');
  await inspector.getByRole('button', { name: 'ingress', exact: true }).press('Enter');
  await expect(selected).toHaveText('ingress');
  await expect(selected).toBeFocused();
  await expect(inspector).toContainText('10.0.0.0/24');
  await expect(inspector.getByRole('button', { name: /^web\.\d \(10\.0\.0\.\d+\)$/ })).toHaveCount(6);
  await tab(swarm, 'JSON').click();
  await expect(inspector).toContainText('"Ingress": true');
  await tab(swarm, 'Details').click();
  await inspector.getByRole('button', { name: 'node5', exact: true }).click();
  await ask(swarm, /^Why does node5 have the address 10\.0\.0\.6\?$/);
  await expectChain(swarm, /node5 was asked to join the swarm/, /node5 has the overlay IP address 10\.0\.0\.6/);
});

test('a task replaced one that crashed', async ({ swarm }) => {
  await swarm.open();
  const lost = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await fault(swarm, 'container-crash', 'node5', lost.containerId, 3);
  await swarm.advance(12);
  const { successor } = (await swarm.snapshot()).tasks.find(({ id }) => id === lost.id);
  await swarm.clickOn(`task:${successor}`);
  await tab(swarm, 'Why').click();
  await expect(question(swarm)).toHaveText(/^Why is web\.\d on node\d\?$/);
  await swarm.inspector.getByRole('region', { name: 'Other questions' }).getByRole('button').click();
  await expect(question(swarm)).toHaveText(/^Why did web\.\d replace an earlier task\?$/);
  await expectChain(swarm, /You crashed the container of web\.\d/, /Exit code: 3/, /It replaces the previous task/);
});

test('a task stays New because its subnet is full, and another Pending because no node is eligible @long', async ({
  swarm,
}) => {
  await swarm.open();
  await swarm.run('node1', 'docker network create -d overlay --subnet 10.9.0.0/29 tiny');
  await swarm.run('node1', 'docker service create -d --name api --network tiny --replicas 6 nginx:1.26');
  await swarm.run('node1', 'docker service create -d --name big --constraint node.labels.zone==b nginx:1.26');
  await swarm.advance(3);
  const { tasks } = await swarm.snapshot();
  await selectTask(
    swarm,
    tasks.find(({ state }) => state === 'new'),
  );
  await expect(swarm.inspector).toContainText('The subnet of tiny (10.9.0.0/29) has no free IP address.');
  await ask(swarm, /^Why is api\.\d still New\?/);
  await expect(swarm.inspector).toContainText('larger subnet');
  await selectTask(
    swarm,
    tasks.find(({ serviceName }) => serviceName === 'big'),
  );
  await ask(swarm, /^Why is big\.1 not assigned to a node\?/);
  await expectChain(swarm, /A new service was requested/, /scheduling constraints not satisfied on 5 nodes/);
});

test('a request failed @long', async ({ swarm }) => {
  const { inspector } = swarm;
  await swarm.open();
  await fault(swarm, 'port-close', 'node4', 4789, 'udp');
  for (let turn = 0; turn < 6; turn++) {
    await swarm.run('node2', 'curl -s -m 2 localhost');
    if ((await swarm.snapshot()).network.flows.some(({ state }) => state === 'failed')) break;
  }
  await swarm.openHistory();
  await inspector
    .getByRole('button', { name: /The request failed/ })
    .first()
    .click();
  await expect(question(swarm)).toHaveText('Why did this request fail?');
  await expectChain(swarm, /You blocked port 4789\/udp on node4/, /The request failed/);
});

test("a manager's log is behind, a vote was refused, and there is no leader @long", async ({ swarm }) => {
  const { inspector } = swarm;
  await swarm.open();
  await fault(swarm, 'cable-cut', 'node3');
  await swarm.advance(20);
  await swarm.clickOn('machine:node3');
  await ask(swarm, /^Why is the Raft log of node3 behind\?$/);
  await expect(inspector).toContainText(/The commit index of node3 is \d+, and the leader's is \d+/);
  await fault(swarm, 'cable-mend', 'node3');
  await swarm.openHistory();
  await inspector.getByRole('searchbox').fill('refused to vote for node3');
  // TCP reconnects at its next retransmission, which can take as long as the outage did.
  await swarm.advance(60);
  await inspector
    .getByRole('button', { name: /refused to vote for node3/ })
    .first()
    .click();
  await expect(question(swarm)).toHaveText(/^Why did node[12] refuse to vote for node3\?$/);
  await expect(chain(swarm)).toContainText("The candidate's log is behind");
  await expect(chain(swarm)).toContainText('You disconnected node3 from the network');

  await fault(swarm, 'power-off', 'node1');
  await fault(swarm, 'power-off', 'node2');
  await swarm.advance(25);
  await swarm.more('Quorum and swarm settings');
  await ask(swarm, /^Why is there no leader\?$/);
  await expect(inspector).toContainText('Managers in contact: 1 of 3, and changes need 2.');
  await expect(chain(swarm)).toContainText('You powered off node1');
  await expect(chain(swarm)).toContainText('You powered off node2');
});

test('an update is paused, and a service without tasks refuses requests @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service update -d --image nosuch:1 web');
  await swarm.advance(30);
  const { services } = await swarm.snapshot();
  await swarm.clickOn(`service:${services[0].id}`);
  await ask(swarm, /^Why is the update of web paused\?/);
  await expectChain(
    swarm,
    /The swarm was asked to update the service web/,
    /is Rejected on node\d\. Error: No such image: nosuch:1/,
    /is paused/,
  );
  await swarm.run('node1', 'docker service scale -d web=0');
  await swarm.advance(15);
  await ask(swarm, /^Why does web refuse requests\?/);
  await expect(swarm.inspector).toContainText('its virtual IP 10.0.0.7 has no backend');
});

test('a node is Down, and client traffic does not push that out of the event log @long', async ({ swarm }) => {
  const { inspector } = swarm;
  await swarm.open();
  await fault(swarm, 'power-off', 'node4');
  await swarm.advance(120);
  expect((await swarm.snapshot()).network.loads[0].sent).toBeGreaterThan(100);
  await swarm.openHistory();
  await inspector.getByRole('button', { name: /^Node fails/ }).click();
  await expect(inspector).toContainText('You powered off node4');
  await inspector.getByRole('button', { name: /^Tasks rescheduled/ }).click();
  await expect(inspector).toContainText(/web\.\d is Running/);
  await inspector.getByRole('checkbox', { name: 'Show routine events' }).check();
  await expect(inspector).toContainText(/\d nodes learned the IP of web\.\d on ingress/);
  await swarm.clickOn('machine:node4');
  await ask(swarm, /^Why is node4 Down\?/);
  await expectChain(swarm, /You powered off node4/, /No heartbeat from node4 for 1\d/, /marked node4 as Down/);
});

for (const size of [{ width: 1280, height: 600 }, phoneSize])
  test(`no tab overlaps, cuts off text or fails axe at ${size.width} px @long`, async ({ swarm }) => {
    const { page, inspector } = swarm;
    await page.setViewportSize(size);
    await swarm.open();
    const [task] = await swarm.desiredTasks();
    await swarm.clickOn(`task:${task.id}`);
    await inspector.getByText('More details').click();
    for (const [name, content] of [
      ['Details', 'Task ID'],
      ['Why', 'How Swarm works'],
      ['Events', 'is Running'],
    ]) {
      await tab(swarm, name).click();
      await expect(inspector).toContainText(content);
      await expectCleanLayout(inspector.locator('[data-selection]'), name, {
        mayScroll: true,
        ignore: 'input[type=checkbox]',
      });
      const { violations } = await new AxeBuilder({ page }).include('[data-selection]').analyze();
      expect(violations.map(({ id }) => id)).toEqual([]);
    }
  });

test('the quorum keeps its findings while no manager runs @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.more('Quorum and swarm settings');
  for (const manager of ['node1', 'node2', 'node3']) await fault(swarm, 'power-off', manager);
  await swarm.advance(5);
  await expect(swarm.inspector).toContainText('No manager is running.');
  await expect(swarm.inspector.getByRole('list', { name: 'Its problems' })).toContainText('The swarm has no quorum');
});
