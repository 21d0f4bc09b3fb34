/** The Application view: networks as areas, real connections as arrows, and one request followed step by step. */
import { expect, type Locator } from '@playwright/test';
import { scenarioNamed } from '../src/content/scenarios/scenarios.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const view = (swarm: SwarmPage): Locator => swarm.page.getByRole('tabpanel', { name: 'The swarm' });
const button = (swarm: SwarmPage, name: string | RegExp): Locator => view(swarm).getByRole('button', { name });
const explanation = (swarm: SwarmPage): Locator => view(swarm).getByRole('status');

/** Returns the names of the networks whose areas contain a service's box. */
function areasAround(swarm: SwarmPage, service: string): Promise<string[]> {
  return button(swarm, new RegExp(`^${service},`)).evaluate((element) => {
    const box = element.getBoundingClientRect();
    const around = [...document.querySelectorAll<HTMLElement>('[data-network]')].filter((area) => {
      const { left, right, top, bottom } = area.getBoundingClientRect();
      return left < box.left && box.right < right && top < box.top && box.bottom < bottom;
    });
    return around.map(({ dataset }) => dataset.network!).sort();
  });
}

test('one vote is followed from the client to result', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&lens=application');
  expect(await areasAround(swarm, 'vote')).toEqual(['frontend']);
  expect(await areasAround(swarm, 'worker')).toEqual(['backend', 'frontend']);
  await expect(button(swarm, /^db,/)).toContainText('Volume db-data');
  await expect(button(swarm, /worker connects to redis/)).toBeVisible();
  await expect(button(swarm, /vote connects to redis/), 'nobody has voted yet').toBeHidden();
  await expect(explanation(swarm)).toContainText('No arrow leaves vote yet');

  await button(swarm, 'Cast a vote').press('Enter');
  const steps = [
    /sends its vote to port 80 on node1\. It reaches vote\.\d on node\d\.POST \/ vote=a → 200/,
    /puts the vote into a queue in redis\.1 on node\d\.RPUSH/,
    /worker\.1 on node\d was waiting for a vote, and takes it from redis\.1\.BLPOP/,
    /worker\.1 stores the vote in db\.1 on node\d\.INSERT/,
    /result\.1 on node\d keeps asking db\.1 for the totals.*\["a",1\]/,
  ];
  for (const [index, step] of steps.entries()) {
    await expect(explanation(swarm)).toHaveText(step);
    await expect(button(swarm, `Step ${index + 1}`)).toHaveAttribute('aria-current', 'step');
    await button(swarm, 'Next step').press('Enter');
  }
  await button(swarm, 'Stop following').click();
  await button(swarm, /vote connects to redis/).click();
  await expect(explanation(swarm)).toContainText('over the network frontend.1 request was answered.');
  expect((await swarm.run('node1', 'curl -s localhost:5001')).screen).toContain('1 vote');

  await button(swarm, /^db,/).click();
  await expect(swarm.selected).toHaveText(/^db/);
});

test('a failing connection is marked and explained, but not at an earlier moment @long', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&lens=application');
  const before = await swarm.page.evaluate(() => window.swarmscope.time.now());
  await swarm.run('node1', 'docker service update -d --network-rm backend worker');
  await swarm.advance(25);
  expect(await areasAround(swarm, 'worker')).toEqual(['frontend']);
  await expect(button(swarm, /worker cannot reach db/)).toHaveAttribute('data-status', 'failing');
  await expect(explanation(swarm)).toContainText('The name db was not found, because the two share no network.');
  await swarm.page.evaluate((moment) => window.swarmscope.time.look(moment), before);
  await expect(button(swarm, /worker connects to db/)).toHaveAttribute('data-status', 'ok');
});

test('requests move along the arrows only while time plays @long', async ({ swarm }) => {
  await swarm.openRunning('./?lens=application');
  const states = (): Promise<string[]> =>
    view(swarm)
      .locator('[data-transient]')
      .evaluate((layer) => layer.getAnimations({ subtree: true }).map(({ playState }) => playState));
  await expect.poll(states).toContain('running');
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(2);
  expect(await states()).not.toContain('running');
  await button(swarm, 'Follow a request').click();
  await expect(explanation(swarm)).toHaveText(/A client calls port 80 on node1\. It reaches web\.\d.*GET \/ → 200/);
  await swarm.run('node1', 'docker service rm web');
  await expect(view(swarm).getByText('No services yet')).toBeVisible();
});

test('nothing overlaps or is cut off at any size, with or without a followed vote @long', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&lens=application');
  await swarm.advance(2);
  for (const state of ['at rest', 'following']) {
    if (state === 'following') {
      await button(swarm, 'Cast a vote').click();
      await button(swarm, 'Step 2').click();
    }
    for (const size of [...laptopSizes, phoneSize]) {
      await swarm.page.setViewportSize(size);
      await swarm.painted();
      await expectCleanLayout(view(swarm), `${state} at ${size.width}`, { mayScroll: size === phoneSize });
    }
  }
});

test('20 services in 4 stacks fit a laptop, and the filter enlarges one stack @long', async ({ swarm }) => {
  const stacks = ['production', 'staging', 'qa', 'demo'];
  const file = `services:
  vote: {image: bretfisher/examplevotingapp_vote, ports: ["80"], networks: [frontend]}
  redis: {image: redis, networks: [frontend]}
  worker: {image: "bretfisher/examplevotingapp_worker:java", networks: [frontend, backend]}
  db: {image: postgres, environment: {POSTGRES_HOST_AUTH_METHOD: trust}, volumes: ["data:/data"], networks: [backend]}
  result: {image: bretfisher/examplevotingapp_result, ports: ["80"], networks: [backend]}
networks: {frontend: {}, backend: {}}
volumes: {data: {}}
`;
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open('./?lens=application');
  await swarm.page.evaluate((start) => window.swarmscope.load(start), {
    ...scenarioNamed('3+2')!,
    files: { 'app.yml': file },
  });
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  for (const stack of stacks) await swarm.run('node1', `docker stack deploy -c app.yml ${stack}`);
  await swarm.advance(30);
  await expect(view(swarm).getByRole('heading')).toHaveText(stacks.map((stack) => `Stack ${stack}`));
  await expect(view(swarm).locator('[data-ref^="service:"]')).toHaveCount(20);
  await expect(button(swarm, /_worker connects to \w+_db/)).toHaveCount(4);
  await expectCleanLayout(view(swarm), 'four stacks');

  await button(swarm, 'Filter').click();
  await swarm.page.getByRole('dialog').locator('input').fill('stack=qa');
  await expect(view(swarm).getByRole('heading')).toHaveText(['Stack qa']);
  await expect(button(swarm, /^qa_db,/)).toContainText('Volume data');
});
