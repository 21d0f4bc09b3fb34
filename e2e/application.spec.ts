/** The Application view: networks as areas or marks, real connections as arrows, and one request followed step by step. */
import { expect, type Locator } from '@playwright/test';
import { scenarioNamed } from '../src/content/scenarios/scenarios.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const view = (swarm: SwarmPage): Locator => swarm.page.getByRole('tabpanel', { name: 'The swarm' });
const button = (swarm: SwarmPage, name: string | RegExp): Locator => view(swarm).getByRole('button', { name });
const explanation = (swarm: SwarmPage): Locator => swarm.page.getByRole('dialog');
const box = (swarm: SwarmPage, service: string): Locator => view(swarm).locator(`[data-workload="${service}"]`);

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

const services = (swarm: SwarmPage): Locator => view(swarm).locator('button[data-ref^="service:"]');

const packet = (swarm: SwarmPage): Locator => view(swarm).locator('[data-followed-packet]');
const activeServices = (swarm: SwarmPage): Locator =>
  view(swarm).locator('[data-ref^="service:"][data-prominence=active]');

/** Pauses the followed request at a step, by a click on the time bar. */
async function showStep(swarm: SwarmPage, number: number): Promise<void> {
  await swarm.timeBar.getByTitle('Recap').waitFor();
  // The slider lies over the chapters and takes the click.
  await swarm.page
    .getByRole('list', { name: 'Steps' })
    .getByRole('listitem')
    .nth(number - 1)
    .click({ force: true });
  await expect(packet(swarm).locator('[data-step-number]')).toHaveText(String(number));
}

/** The packet's label may cover only what has receded. */
async function expectClearStep(swarm: SwarmPage, situation: string): Promise<void> {
  await expect(packet(swarm), situation).toBeInViewport({ ratio: 0.99 });
  const ignore = '[data-prominence=receded], [data-network][data-prominence=receded] + button, [data-earlier]';
  await expectCleanLayout(view(swarm), situation, { mayScroll: true, ignore });
}

/** The sizes that the page's layouts leave for the view. */
const viewSizes = [
  [1366, 385],
  [1366, 240],
  [997, 240],
  [1024, 290],
  [1920, 430],
  [911, 265],
  [911, 190],
  [390, 520],
  [390, 330],
] as const;

/** Resizes the window until the view has about this height. */
async function resizeView(swarm: SwarmPage, width: number, height: number): Promise<void> {
  await swarm.page.setViewportSize({ width, height: 800 });
  await swarm.painted();
  const around = 800 - (await view(swarm).boundingBox())!.height;
  await swarm.page.setViewportSize({ width, height: Math.round(height + around) });
  await swarm.painted();
}

test('one vote is followed from the client to result', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&lens=application');
  expect(await areasAround(swarm, 'vote')).toEqual(['frontend']);
  expect(await areasAround(swarm, 'worker')).toEqual(['backend', 'frontend']);
  await expect(box(swarm, 'db')).toContainText('Volume db-data');
  await expect(button(swarm, /worker has connected to redis/)).toBeVisible();
  await expect(button(swarm, /vote has connected to redis/), 'nobody has voted yet').toBeHidden();

  await button(swarm, 'Cast a vote').press('Enter');
  await showStep(swarm, 1);
  const place = await button(swarm, /^db,/).boundingBox();
  for (const [number, label, network] of [
    [5, /vote\.\d → redis\.1 RPUSH votes on frontend/, 'frontend'],
    [6, /redis\.1 → worker\.1 queued item on frontend/, 'frontend'],
    [9, /db\.1 → result\.1 new result on backend/, 'backend'],
  ] as const) {
    await showStep(swarm, number);
    await expect(packet(swarm)).toHaveText(label);
    await expect(activeServices(swarm)).toHaveCount(2);
    await expect(view(swarm).locator('[data-network][data-prominence=active]')).toHaveAttribute(
      'data-network',
      network,
    );
    expect(await button(swarm, /^db,/).boundingBox(), 'the diagram holds still').toEqual(place);
  }
  await swarm.page.getByText('Back to now').click();
  await button(swarm, /vote has connected to redis/).click();
  await expect(explanation(swarm)).toContainText('over the network frontend.1 request was answered.');
  await swarm.page.keyboard.press('Escape');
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
  await button(swarm, /worker cannot reach db/).click();
  await expect(explanation(swarm)).toContainText('The name db was not found, because the two share no network.');
  await swarm.page.keyboard.press('Escape');
  await swarm.page.evaluate((moment) => window.swarmscope.time.look(moment), before);
  await expect(button(swarm, /worker has connected to db/)).toHaveAttribute('data-status', 'ok');
});

test('requests move along the arrows only while time plays @long', async ({ swarm }) => {
  await swarm.openRunning('./?lens=application');
  const states = (): Promise<string[]> =>
    view(swarm)
      .locator('[data-marks]')
      .evaluate((layer) => layer.getAnimations({ subtree: true }).map(({ playState }) => playState));
  await expect.poll(states).toContain('running');
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(2);
  expect(await states()).not.toContain('running');
  await button(swarm, 'Follow a request').click();
  await showStep(swarm, 3);
  await expect(packet(swarm)).toHaveText(/Client → web\.\d GET \/ on ingress/);
  await expect(view(swarm).locator('[data-flight]')).toHaveCount(0);
  await swarm.run('node1', 'docker service rm web');
  await expect(view(swarm).getByText('No services yet')).toBeVisible();
});

test('nothing overlaps or is cut off at any size, with or without a followed vote @long', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&lens=application');
  await swarm.advance(2);
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.page.setViewportSize(size);
    await swarm.painted();
    await expectCleanLayout(view(swarm), `at rest at ${size.width}`, { mayScroll: size === phoneSize });
  }
  await button(swarm, 'Cast a vote').click();
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.page.setViewportSize(size);
    for (const step of [1, 5, 9]) {
      await showStep(swarm, step);
      await expectClearStep(swarm, `step ${step} at ${size.width}`);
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
  await expect(button(swarm, /_worker has connected to \w+_db/)).toHaveCount(4);
  await expectCleanLayout(view(swarm), 'four stacks');

  await button(swarm, 'Filter').click();
  await swarm.page.getByRole('dialog').locator('input').fill('stack=qa');
  await expect(view(swarm).getByRole('heading')).toHaveText(['Stack qa']);
  await expect(box(swarm, 'qa_db')).toContainText('Volume data');
});

for (const [name, address] of [
  ['the voting app', './?start=voting-app&lens=application'],
  ['the microservices', './?start=microservices&lens=application'],
] as const)
  test(`${name} can be read at every size of the view, and needs no scrolling above a phone's width @long`, async ({
    swarm,
  }) => {
    await swarm.open(address);
    await swarm.advance(10);
    for (const [width, height] of viewSizes) {
      await resizeView(swarm, width, height);
      await expectCleanLayout(view(swarm), `${width}x${height}`, { mayScroll: width === phoneSize.width });
    }
  });

test('14 services keep their whole names at every size of the view @long', async ({ swarm }) => {
  await swarm.open('./?lens=application');
  await deployRealStacks(swarm);
  const names = (await swarm.snapshot()).services.map(({ name }) => name.split('_')[1]!);
  await expect(services(swarm)).toHaveCount(14);
  for (const [width, height] of viewSizes) {
    await resizeView(swarm, width, height);
    await expectCleanLayout(view(swarm), `${width}x${height}`, { mayScroll: width < 1024 });
    expect((await view(swarm).innerText()).split(/\s+/)).toEqual(expect.arrayContaining(names));
  }
});

test('where areas do not fit, a network highlights the boxes that carry its mark @long', async ({ swarm }) => {
  await swarm.open('./?lens=application');
  await deployRealStacks(swarm);
  await resizeView(swarm, 1366, 240);
  const members = view(swarm).locator('[data-highlight="member"]');
  await expect(view(swarm).locator('[data-network]')).toHaveCount(0);

  await button(swarm, /_grafana-dashboards,/)
    .locator('[data-mark]')
    .hover();
  await expect(members).toHaveText([/grafana-dashboards/, /grafana-image-renderer/, /node-exporter/, /prometheus/]);
  await swarm.caption.hover();
  await expect(members).toHaveCount(0);

  await button(swarm, /^Network .*_edge\b/).press('Enter');
  await expect(swarm.selected).toContainText('edge');
  await expect(members).toHaveText([/ingress-gateway/]);
});

test('a dependency graph runs from left to right, and a request can be followed through it @long', async ({
  swarm,
}) => {
  await swarm.open('./?start=microservices&lens=application');
  await swarm.advance(10);
  await resizeView(swarm, 911, 265);
  await expect(button(swarm, /webapp has connected to demo_products/)).toBeVisible();
  expect(await areasAround(swarm, 'demo_products')).toEqual(['demo_default']);
  const path = ['api-gateway', 'webapp', 'products', 'products_db'];
  const lefts = await Promise.all(
    path.map(async (name) => (await button(swarm, new RegExp(`^demo_${name},`)).boundingBox())!.x),
  );
  expect(lefts).toEqual([...new Set(lefts)].sort((a, b) => a - b));

  await button(swarm, 'Follow a request').click();
  await swarm.page.getByRole('menuitem', { name: /api-gateway/ }).click();
  await showStep(swarm, 5);
  await expect(packet(swarm)).toContainText('webapp');
  await expectClearStep(swarm, 'following');
});

test('beyond 30 services, stacks are collapsed and the diagram can be zoomed @long', async ({ swarm }) => {
  await swarm.open('./?lens=application');
  await deployRealStacks(swarm);
  await expect(button(swarm, 'Zoom out')).toBeHidden();
  const jobs = Array.from({ length: 17 }, (_, index) => `  nightly-report-${index}: {image: nginx}`).join('\n');
  await swarm.run('node1', `cat > batch.yml <<'EOF'\nservices:\n${jobs}\nEOF`);
  await swarm.run('node1', 'docker stack deploy -d -c batch.yml batch');
  await swarm.advance(20);
  await expect(button(swarm, /^Stack production-webshop-search/)).toContainText('2 of 3 services up');
  await expect(services(swarm)).toHaveCount(0);

  const batch = button(swarm, /^Stack batch/);
  await batch.click();
  await expect(batch).toHaveAttribute('aria-expanded', 'true');
  await expect(services(swarm)).toHaveCount(17);
  await expectCleanLayout(view(swarm), 'one stack expanded', { mayScroll: true });

  const height = async (): Promise<number> => (await batch.boundingBox())!.height;
  const before = await height();
  await button(swarm, 'Zoom out').click();
  await expect.poll(height).toBeLessThan(before);
  await button(swarm, 'Zoom in').click();
  await expect.poll(height).toBe(before);
  await batch.click();
  await expect(services(swarm)).toHaveCount(0);

  await button(swarm, 'Zoom out').click();
  await button(swarm, 'Follow a request').click();
  await showStep(swarm, 3);
  await expect(activeServices(swarm), 'its stack opens').toBeInViewport();
  await expect(packet(swarm)).toBeInViewport({ ratio: 0.99 });
});

test('the graph shows a partition and a task that runs twice, and outlives the last manager', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&view=application');
  await swarm.page.evaluate(() => window.swarmscope.fault('partition', 'node4', ['node4']));
  await swarm.advance(2);
  await expect(view(swarm).locator('[data-break=partition]')).toHaveCount(1);
  await swarm.advance(40);
  await expect(box(swarm, 'redis').locator('[data-side]')).toHaveText(['B', 'A']);
  await expect(button(swarm, 'redis.1, Still running')).toContainText('node4');

  for (const node of ['node1', 'node2', 'node3'])
    await swarm.page.evaluate((name) => window.swarmscope.fault('power-off', name), node);
  await swarm.advance(2);
  await expect(services(swarm)).toHaveCount(5);
  expect(await areasAround(swarm, 'worker')).toEqual(['backend', 'frontend']);
});

test('on a phone, the list of network faults covers no service', async ({ swarm }) => {
  await swarm.page.setViewportSize(phoneSize);
  await swarm.open('./?start=voting-app&view=application');
  await swarm.page.evaluate(() => window.swarmscope.fault('partition', 'node4', ['node4']));
  await swarm.advance(2);
  const strip = swarm.page.getByRole('region', { name: 'Network faults' });
  const gap = async (): Promise<number> => {
    const { y, height } = (await box(swarm, 'result').boundingBox())!;
    return (await strip.boundingBox())!.y - y - height;
  };
  await expect.poll(gap).toBeGreaterThan(0);
  await expect(box(swarm, 'vote')).toBeInViewport({ ratio: 1 });
});

test('a service that is selected elsewhere comes into sight @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 911, height: 433 });
  await swarm.open();
  await deployRealStacks(swarm);
  await swarm.view('Application').click();
  const name = 'production-webshop-search_synonyms-database';
  await expect(view(swarm).locator('[data-scroll-cue]')).toBeInViewport();
  await expect(box(swarm, name)).toHaveAttribute('data-failing');
  await expect(box(swarm, name)).not.toBeInViewport();
  await button(swarm, new RegExp(`^${name},`)).dispatchEvent('click');
  await expect(swarm.selected).toContainText('synonyms-database');
  await expect(box(swarm, name)).toBeInViewport({ ratio: 0.9 });
});

test('a lesson draws a typed request and its backends, and lists all services @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(
    [
      '---\ntitle: Shop\nview: application\nstart: microservices\n---',
      '```setup\nclients 0\nwait 10\nnode1: curl -s localhost/api/customers\n```',
      '## Path',
      '```step\ndraw: [requests, backends demo_customers]\n```',
      'Look at the path.',
      '## List',
      '```step\nview: overview\npanels: [terminal]\ndraw: [slot]\n```',
      '```run\n!container-crash {{host:demo_viz}} demo_viz 137\nwait 20\n```',
      'Look at the services.',
    ].join('\n\n'),
  );
  await expect(button(swarm, /^Step \d/)).toHaveCount(3);
  await expect(view(swarm).getByRole('region', { name: /^Load balancer for demo_customers/ })).toBeVisible();
  await expect(button(swarm, 'Follow a request')).toBeHidden();
  await button(swarm, 'Step 3').click();
  await expect(explanation(swarm)).toContainText('customers_db');
  await swarm.page.keyboard.press('Escape');

  await lesson.next.click();
  const rows = view(swarm).getByRole('region', { name: 'Services' }).getByRole('listitem');
  await lesson.advanceUntil(() => rows.getByText('1 failed earlier').isVisible());
  await expect(rows.last()).toBeInViewport({ ratio: 1 });
});
