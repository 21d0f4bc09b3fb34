/** The questions one asks of a swarm, each answered by a chain of short sentences with times, each a link to its moment. */
import { expect, type Locator } from '@playwright/test';
import type { ObjectRef } from '../src/protocol/events.ts';
import { type SwarmPage, test } from './swarm-page.ts';

/** When the page's own start is ready, in seconds. */
const FORMED = 4.95;

const question = ({ inspector }: SwarmPage): Locator => inspector.getByRole('heading', { level: 3 }).first();
const chain = ({ inspector }: SwarmPage): Locator => inspector.locator('.why-chain');

/** Asks another of the questions that are offered. */
async function ask(swarm: SwarmPage, words: RegExp): Promise<void> {
  await swarm.inspector.getByRole('region', { name: 'Other questions' }).getByRole('button', { name: words }).click();
  await expect(question(swarm)).toHaveText(words);
}

/** Sentences in the order of their times, with this at the beginning; each leads to its moment. */
async function expectChain(swarm: SwarmPage, first: RegExp, ...told: RegExp[]): Promise<void> {
  const steps = chain(swarm).getByRole('listitem');
  await expect(steps.first()).toContainText(first);
  for (const words of told) await expect(chain(swarm)).toContainText(words);
  const times = await chain(swarm)
    .getByRole('button', { name: /^Show the moment/ })
    .allTextContents();
  expect(times.length).toBeGreaterThan(1);
  expect(times).toEqual([...times].sort());
  await chain(swarm)
    .getByRole('button', { name: /^Show the moment/ })
    .first()
    .click();
  const [minutes = 0, seconds = 0] = (times[0] ?? '').split(':').map(Number);
  // The swarm was formed before anybody looked: of that the events are known, and its last moment is the first to be shown.
  const moment = Math.max(FORMED, minutes * 60 + seconds);
  await expect.poll(async () => (await swarm.snapshot()).now / 1e6).toBeCloseTo(moment, 1);
}

const select = (swarm: SwarmPage, ref: ObjectRef) => swarm.clickOn(ref);
const fault = ({ page }: SwarmPage, kind: string, host: string, ...rest: (string | number)[]) =>
  page.evaluate(
    ([name, on, more]) => window.swarmscope.fault(name as 'power-off', on as string, ...(more as string[])),
    [kind, host, rest] as const,
  );

test('this task is here; it was started anew', async ({ swarm }) => {
  await swarm.open();
  const lost = (await swarm.wantedTasks()).find(({ machine }) => machine === 'node5')!;
  await fault(swarm, 'container-crash', 'node5', lost.containerId!, 3);
  await swarm.advance(12);
  const { successor } = (await swarm.snapshot()).tasks.find(({ id }) => id === lost.id)!;
  await select(swarm, `task:${successor!}`);
  await expect(question(swarm)).toHaveText(/^Why is web\.\d on node\d\?$/);
  await ask(swarm, /^Why was web\.\d started anew\?$/);
  await expectChain(swarm, /You crash a container on node5/, /Exit code 3/, /is created. It replaces the one before/);
});

test('a task is pending', async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service create -d --name big --constraint node.labels.zone==b nginx:1.26');
  await swarm.advance(3);
  const [waiting] = (await swarm.snapshot()).tasks.filter(({ serviceName }) => serviceName === 'big');
  await select(swarm, `task:${waiting!.id}`);
  await expect(question(swarm)).toHaveText('Why is big.1 on no node yet?');
  await expectChain(swarm, /You create a service/, /scheduling constraints not satisfied on 5 nodes/);
});

test('a request failed', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await fault(swarm, 'port-close', 'node4', 4789, 'udp');
  const onNode4 = (await swarm.wantedTasks()).filter(({ machine }) => machine === 'node4').length;
  expect(onNode4).toBeGreaterThan(0);
  for (let turn = 0; turn < 6; turn++) await swarm.run('node2', 'curl -s -m 2 localhost');
  const failed = (await swarm.snapshot()).network!.flows.findLast(({ state }) => state === 'failed')!;
  await page.keyboard.press('3');
  await page.evaluate(() => window.swarmscope.painted());
  await page
    .getByRole('combobox', { name: /request|flow/i })
    .first()
    .selectOption(String(failed.id))
    .catch(() => {});
  await expect(swarm.inspector.getByRole('heading', { name: 'Why did this request fail?' })).toBeVisible();
  await expectChain(swarm, /You close port 4789\/udp of node4/, /The request fails/);
});

test('there is no leader; a manager is behind; a vote was refused', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await fault(swarm, 'cable-cut', 'node3');
  await swarm.advance(20);
  await select(swarm, 'machine:node3');
  if ((await question(swarm).textContent()) !== 'Why is node3 behind?') await ask(swarm, /^Why is node3 behind\?$/);
  await expect(swarm.inspector).toContainText(
    /node3 knows entries up to \d+ as committed, node1 up to \d+: \d+ are missing/,
  );
  await page.evaluate(() => window.swarmscope.time.look('now'));
  await fault(swarm, 'cable-mend', 'node3');
  await page.keyboard.press('Escape');
  await page.getByRole('searchbox').fill('says no to node3');
  const refusal = page.getByRole('button', { name: /says no to node3/ }).first();
  // Its connections go on when TCP tries again: that takes up to as long as the silence was.
  for (let tries = 0; tries < 15 && (await refusal.count()) === 0; tries++) await swarm.advance(5);
  await refusal.click();
  await expect(question(swarm)).toHaveText(/^Why did node[12] refuse its vote to node3\?$/);
  await expect(chain(swarm)).toContainText(/Log behind: \(2,\d+\) < \(2,\d+\)/);
  await expect(chain(swarm)).toContainText('You cut the cable of node3');

  await fault(swarm, 'power-off', 'node1');
  await fault(swarm, 'power-off', 'node2');
  await swarm.advance(25);
  await page.getByRole('button', { name: '1 of 3 managers: nothing can change' }).click();
  await expect(question(swarm)).toHaveText('Why is there no leader?');
  await expect(swarm.inspector).toContainText('1 of 3 managers can be reached, 2 are needed: nobody can win.');
  await expectChain(swarm, /./, /You cut the power of node1/, /You cut the power of node2/);
});

test('a node is Down', async ({ swarm }) => {
  await swarm.open();
  await fault(swarm, 'power-off', 'node4');
  await swarm.advance(25);
  await select(swarm, 'machine:node4');
  await expect(question(swarm)).toHaveText('Why is node4 Down?');
  await expectChain(swarm, /You cut the power of node4/, /silent for three beats/, /node4 is Down/);
});

test('an update is paused', async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service update -d --image nosuch:1 web');
  await swarm.advance(60);
  const { services } = await swarm.snapshot();
  await select(swarm, `service:${services[0]!.id}`);
  await expect(question(swarm)).toHaveText('Why is the update of web paused?');
  await expectChain(swarm, /You change web/, /is Rejected on node\d. No such image: nosuch:1/, /is paused/);
});

test('a node has its address; a virtual address has no backends', async ({ swarm }) => {
  await swarm.open();
  await select(swarm, 'machine:node5');
  await ask(swarm, /^Why does node5 have the address 10\.0\.0\.6\?$/);
  await expectChain(swarm, /You let node5 join the swarm/, /node5 gets an address. 10\.0\.0\.6\/24/);
  await swarm.page.evaluate(() => window.swarmscope.time.look('now'));
  await swarm.run('node1', 'docker service scale -d web=0');
  await swarm.advance(15);
  const { services } = await swarm.snapshot();
  await select(swarm, `service:${services[0]!.id}`);
  await expect(question(swarm)).toHaveText('Why does the VIP of web have no backends?');
  await expect(swarm.inspector).toContainText('10.0.0.7 has no backend on any machine');
  await expectChain(swarm, /You change web/);
});
