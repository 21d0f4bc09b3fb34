/** The Application view: networks as areas or marks, connections as arrows, and a followed request. */
import type { Locator } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { deployRealStacks } from '../support/real-stacks.ts';
import { expect, test, type WarmPage } from './warm-page.ts';

const control = (swarm: WarmPage, name: string | RegExp): Locator => swarm.stage.getByRole('button', { name });

const explanation = (swarm: WarmPage): Locator => swarm.page.getByRole('dialog');

const box = (swarm: WarmPage, service: string): Locator => swarm.stage.locator(`[data-workload="${service}"]`);

/** Returns the names of the networks whose areas contain a service's box. */
function areasAround(swarm: WarmPage, service: string): Promise<string[]> {
  return control(swarm, new RegExp(`^${service},`)).evaluate((element) => {
    const box = element.getBoundingClientRect();
    const around = [...document.querySelectorAll<HTMLElement>('[data-network]')].filter((area) => {
      const { left, right, top, bottom } = area.getBoundingClientRect();
      return left < box.left && box.right < right && top < box.top && box.bottom < bottom;
    });
    return around.map(({ dataset }) => dataset.network!).sort();
  });
}

const services = (swarm: WarmPage): Locator => swarm.stage.locator('button[data-ref^="service:"]');

const packet = (swarm: WarmPage): Locator => swarm.stage.locator('[data-followed-packet]');

const activeServices = (swarm: WarmPage): Locator =>
  swarm.stage.locator('[data-ref^="service:"][data-prominence=active]');

/** Pauses the followed request at a step, by a click on the time bar. */
async function showStep(swarm: WarmPage, number: number): Promise<void> {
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
async function expectClearStep(swarm: WarmPage, situation: string): Promise<void> {
  await expect(packet(swarm), situation).toBeInViewport({ ratio: 0.99 });
  const ignore = '[data-prominence=receded], [data-network][data-prominence=receded] + button, [data-earlier]';
  await expectCleanLayout(swarm.stage, situation, { mayScroll: true, ignore });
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
async function resizeView(swarm: WarmPage, width: number, height: number): Promise<void> {
  await swarm.resize({ width, height: 800 });
  const around = 800 - (await swarm.stage.boundingBox())!.height;
  await swarm.resize({ width, height: Math.round(height + around) });
}

test('one vote is followed from the client to result', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', view: 'Application' });
  expect(await areasAround(swarm, 'vote')).toEqual(['frontend']);
  expect(await areasAround(swarm, 'worker')).toEqual(['backend', 'frontend']);
  await expect(box(swarm, 'db')).toContainText('Volume db-data');
  await expect(control(swarm, /worker has connected to redis/)).toBeVisible();
  await expect(control(swarm, /vote has connected to redis/), 'nobody has voted yet').toBeHidden();

  await control(swarm, 'Cast a vote').press('Enter');
  await showStep(swarm, 1);
  const place = await control(swarm, /^db,/).boundingBox();
  for (const [number, label, network] of [
    [5, /vote\.\d → redis\.1 RPUSH votes on frontend/, 'frontend'],
    [6, /redis\.1 → worker\.1 queued item on frontend/, 'frontend'],
    [9, /db\.1 → result\.1 new result on backend/, 'backend'],
  ] as const) {
    await showStep(swarm, number);
    await expect(packet(swarm)).toHaveText(label);
    await expect(activeServices(swarm)).toHaveCount(2);
    await expect(swarm.stage.locator('[data-network][data-prominence=active]')).toHaveAttribute(
      'data-network',
      network,
    );
    expect(await control(swarm, /^db,/).boundingBox(), 'the diagram holds still').toEqual(place);
  }
  await swarm.page.getByText('Back to now').click();
  await control(swarm, /vote has connected to redis/).click();
  await expect(explanation(swarm)).toContainText('over the network frontend.1 request was answered.');
  await swarm.page.keyboard.press('Escape');
  expect((await swarm.run('node1', 'curl -s localhost:5001')).screen).toContain('1 vote');

  await control(swarm, /^db,/).click();
  await expect(swarm.selected).toHaveText(/^db/);
});

test('a failing connection is marked and explained, but not at an earlier moment', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', view: 'Application' });
  const before = await swarm.page.evaluate(() => window.swarmscope.time.now());
  await swarm.run('node1', 'docker service update -d --network-rm backend worker');
  await swarm.advance(25);
  expect(await areasAround(swarm, 'worker')).toEqual(['frontend']);
  await expect(control(swarm, /worker cannot reach db/)).toHaveAttribute('data-status', 'failing');
  await control(swarm, /worker cannot reach db/).click();
  await expect(explanation(swarm)).toContainText('The name db was not found, because the two share no network.');
  await swarm.page.keyboard.press('Escape');
  await swarm.page.evaluate((moment) => window.swarmscope.time.look(moment), before);
  await expect(control(swarm, /worker has connected to db/)).toHaveAttribute('data-status', 'ok');
});

test('nothing overlaps or is cut off at any size, with or without a followed vote', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', view: 'Application' });
  await swarm.advance(2);
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.resize(size);
    await expectCleanLayout(swarm.stage, `at rest at ${size.width}`, { mayScroll: size === phoneSize });
  }
  await control(swarm, 'Cast a vote').click();
  for (const size of [laptopSizes[0], phoneSize]) {
    await swarm.resize(size);
    for (const step of [1, 5, 9]) {
      await showStep(swarm, step);
      await expectClearStep(swarm, `step ${step} at ${size.width}`);
    }
  }
});

test('14 services keep their whole names at every size, and beyond 30 their stacks are collapsed', async ({
  swarm,
}) => {
  await swarm.show({ view: 'Application' });
  await deployRealStacks(swarm);
  const names = (await swarm.snapshot()).services.map(({ name }) => name.split('_')[1]!);
  await expect(services(swarm)).toHaveCount(14);
  for (const [width, height] of viewSizes) {
    await resizeView(swarm, width, height);
    await expectCleanLayout(swarm.stage, `${width}x${height}`, { mayScroll: width < 1024 });
    expect((await swarm.stage.innerText()).split(/\s+/)).toEqual(expect.arrayContaining(names));
  }

  await test.step('where areas do not fit, a network highlights the boxes that carry its mark', async () => {
    await resizeView(swarm, 1366, 240);
    const members = swarm.stage.locator('[data-highlight="member"]');
    await expect(swarm.stage.locator('[data-network]')).toHaveCount(0);
    await control(swarm, /_grafana-dashboards,/)
      .locator('[data-mark]')
      .hover();
    await expect(members).toHaveText([/grafana-dashboards/, /grafana-image-renderer/, /node-exporter/, /prometheus/]);
    await swarm.caption.hover();
    await expect(members).toHaveCount(0);
  });

  await swarm.resize({ width: 1440, height: 900 });
  await expect(control(swarm, 'Zoom out')).toBeHidden();
  const jobs = Array.from({ length: 17 }, (_, index) => `  nightly-report-${index}: {image: nginx}`).join('\n');
  await swarm.run('node1', `cat > batch.yml <<'EOF'\nservices:\n${jobs}\nEOF`);
  await swarm.run('node1', 'docker stack deploy -d -c batch.yml batch');
  await swarm.advance(20);
  await expect(control(swarm, /^Stack production-webshop-search/)).toContainText('2 of 3 services up');
  await expect(services(swarm)).toHaveCount(0);
  const batch = control(swarm, /^Stack batch/);
  await batch.click();
  await expect(services(swarm)).toHaveCount(17);
  await expectCleanLayout(swarm.stage, 'one stack expanded', { mayScroll: true });
  const height = async (): Promise<number> => (await batch.boundingBox())!.height;
  const before = await height();
  await control(swarm, 'Zoom out').click();
  await expect.poll(height).toBeLessThan(before);
});

test('the graph shows a partition and a task that runs twice, and outlives the last manager', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', view: 'Application' });
  await swarm.fault('partition', 'node4', ['node4']);
  await swarm.advance(2);
  await expect(swarm.stage.locator('[data-break=partition]')).toHaveCount(1);
  await swarm.advance(40);
  await expect(box(swarm, 'redis').locator('[data-side]')).toHaveText(['B', 'A']);
  await expect(control(swarm, 'redis.1, Still running')).toContainText('node4');

  for (const node of ['node1', 'node2', 'node3']) await swarm.fault('power-off', node);
  await swarm.advance(2);
  await expect(services(swarm)).toHaveCount(5);
  expect(await areasAround(swarm, 'worker')).toEqual(['backend', 'frontend']);
});

test('on a phone, the list of network faults covers no service', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', view: 'Application', size: phoneSize });
  await swarm.fault('partition', 'node4', ['node4']);
  await swarm.advance(2);
  const strip = swarm.page.getByRole('region', { name: 'Network faults' });
  const gap = async (): Promise<number> => {
    const { y, height } = (await box(swarm, 'result').boundingBox())!;
    return (await strip.boundingBox())!.y - y - height;
  };
  await expect.poll(gap).toBeGreaterThan(0);
  await expect(box(swarm, 'vote')).toBeInViewport({ ratio: 1 });
});
