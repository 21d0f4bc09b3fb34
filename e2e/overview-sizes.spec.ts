/** The Overview in a low picture and with real stacks: every node stays in sight, and no name is cut. */
import { expect, type Locator } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

type Size = readonly [width: number, height: number];

const WATCH: Size = [1366, 385];
const WORK: Size = [1366, 240];
const otherSizes: Size[] = [
  [997, 240],
  [1024, 290],
  [1920, 430],
  [911, 265],
  [911, 190],
];

const picture = (swarm: SwarmPage): Locator => swarm.stage.locator('[data-density]');
const services = (swarm: SwarmPage): Locator => swarm.stage.getByRole('region', { name: 'Services' });

/** Gives the view an exact size, whatever the page around it takes. */
async function resizeView(swarm: SwarmPage, [width, height]: Size): Promise<void> {
  await swarm.page.setViewportSize({ width, height: 1000 });
  await swarm.stage.evaluate((stage, pixels) => stage.style.setProperty('height', `${pixels}px`), height);
  await swarm.painted();
}

/** Asserts that the picture needs no scrolling. The list of services may. */
async function expectWhole(swarm: SwarmPage, size: Size): Promise<void> {
  await resizeView(swarm, size);
  await expectCleanLayout(picture(swarm), `the picture at ${size.join('x')}`);
  await expectCleanLayout(swarm.stage, `the view at ${size.join('x')}`, { mayScroll: true });
  expect((await picture(swarm).boundingBox())!.height).toBeLessThanOrEqual(size[1]);
}

test('the default cluster is whole at every size, and a new service moves no button of a low picture @long', async ({
  swarm,
}) => {
  await swarm.open();
  for (const size of [WATCH, ...otherSizes, WORK]) {
    await expectWhole(swarm, size);
    await expectCleanLayout(swarm.stage, `the sidebar at ${size.join('x')}`);
  }
  const buttons = swarm.stage.getByRole('button', { name: /^(Kill node|Add |Scale up web)/ });
  const places = () => buttons.evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  const before = await places();
  await swarm.run('node1', 'docker network create -d overlay backend');
  await swarm.run('node1', 'docker service create -d --name session-cache --replicas 5 --network backend redis');
  await swarm.advance(20);
  await expect(services(swarm)).toContainText('5/5');
  expect(await places()).toEqual(before);
});

test('the microservices example is whole, and writes its prefix once @long', async ({ swarm }) => {
  await swarm.open('./?start=microservices');
  for (const size of [WATCH, WORK, ...otherSizes]) await expectWhole(swarm, size);
  await expect(services(swarm).getByRole('heading', { level: 3 })).toHaveText(['Stack demo']);
  await expect(swarm.stage).not.toContainText('demo_');
});

test('14 services with long names keep every node in sight, and the failing ones stay in their stacks @long', async ({
  swarm,
}) => {
  await swarm.open('./?paused');
  await deployRealStacks(swarm);
  for (const size of [WATCH, WORK]) await expectWhole(swarm, size);
  await expect(services(swarm).getByRole('heading', { level: 3 })).toHaveText([
    'Stack production-monitoring',
    'Stack production-webshop-europe',
    'Stack production-webshop-search',
  ]);
  await expect(picture(swarm).locator('[data-ref^="network:"]')).toHaveCount(5);
  await expect(picture(swarm)).not.toContainText('production');

  const looks = (all: Locator) =>
    all.evaluateAll((elements) =>
      elements.map(
        (one) => `${getComputedStyle(one).backgroundColor} ${getComputedStyle(one).getPropertyValue('--mark')}`,
      ),
    );
  const swatches = await looks(services(swarm).locator('.overview-marked'));
  expect(new Set(swatches).size).toBe(14);
  const tiles = new Set(await looks(picture(swarm).locator('[data-look="running"]')));
  expect(tiles.size).toBeGreaterThanOrEqual(12);
  expect(swatches).toEqual(expect.arrayContaining([...tiles]));

  for (const size of otherSizes) {
    await resizeView(swarm, size);
    await expectCleanLayout(swarm.stage, size.join('x'), { mayScroll: true });
    await expect(picture(swarm), 'the nodes share one row').not.toHaveAttribute('data-wrapped');
  }
  await resizeView(swarm, [phoneSize.width, 520]);
  await expectCleanLayout(swarm.stage, 'on a phone', { mayScroll: true });
  // The failing service's latest task has yet to leave the leader.
  await swarm.advance(1);
  await expect(swarm.stage.getByRole('group', { name: '1 task without a node' })).toContainText('synonyms-database.1');
});

test('14 services still fit Work with two nodes down, and a picture that scrolls says so @long', async ({ swarm }) => {
  const cue = swarm.stage.locator('[data-scroll-cue]');
  await swarm.open();
  await deployRealStacks(swarm);
  for (const node of ['node4', 'node5']) await swarm.run('node1', `docker-machine kill ${node}`);
  await swarm.advance(40);
  await expectWhole(swarm, WORK);
  await expect(cue).toBeHidden();

  await resizeView(swarm, [911, 190]);
  await expect(cue).toBeInViewport();
  await picture(swarm).evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await expect(cue).toBeHidden();
});

test('on a phone, Work shows the tasks of three nodes of a real swarm @long', async ({ swarm }) => {
  await swarm.page.setViewportSize(phoneSize);
  await swarm.open();
  await deployRealStacks(swarm);
  await swarm.page.getByRole('button', { name: 'Show the terminal' }).click();
  for (const node of ['node1', 'node2', 'node3'])
    await expect(picture(swarm).locator(`[data-node=${node}] .overview-tile`).nth(3)).toBeInViewport({ ratio: 0.99 });
  await expect(swarm.stage.locator('[data-scroll-cue]')).toBeInViewport();
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  test('quorum, term and ingress are explained on a tap and on keyboard focus @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    const tooltip = page.getByRole('tooltip');
    const ingress = picture(swarm).getByText('ingress', { exact: true });
    await swarm.raftTitle.tap();
    await expect(tooltip).toContainText(/the quorum.*a new term/);
    await ingress.tap();
    await expect(tooltip).toHaveText([/^The routing mesh/]);
    await ingress.tap();
    await expect(swarm.selected, 'a second tap selects the network').toContainText('ingress');

    await swarm.selectButton('node1, Leader').focus();
    await page.keyboard.press('Shift+Tab');
    await expect(tooltip).toContainText('the quorum');
  });
});

test('on a phone, a step brings the row of its decision into sight @long', async ({ swarm }) => {
  await swarm.page.setViewportSize(phoneSize);
  await swarm.open('./?paused&start=3+9');
  await swarm.run('node1', 'docker service create -d --name web --constraint node.hostname==node12 nginx');
  const decision = swarm.stage.getByText('The scheduler picks node12 for web.1');
  await swarm.nextUntilDrawn(decision);
  await expect(decision).toBeInViewport({ ratio: 1 });
});

const SHOP = 'docker stack deploy -d -c ~/examples/microservices/*.y*ml demo';
const webOf = (replicas: number): string =>
  `docker service create -d --name web --replicas ${replicas} -p 8080:80 nginx:1.26`;

for (const [name, start, command, fault, size] of [
  ['twelve nodes without their leader', '3%2B9', webOf(18), ['power-off', 'node1'], [997, 240]],
  ['the shop on twelve split nodes', '3%2B9', SHOP, ['partition', 'node2', 'node4', 'node5'], WORK],
  ['ten split nodes', '5%2B5', webOf(12), ['partition', 'node2', 'node4', 'node7'], [997, 260]],
] as const)
  test(`a low picture shows all of ${name} @long`, async ({ swarm }) => {
    await swarm.open(`./?start=${start}&paused`);
    await swarm.run('node1', command);
    await swarm.advance(60);
    await swarm.page.evaluate(([kind, ...hosts]) => window.swarmscope.fault(kind, ...hosts), fault);
    await swarm.advance(75);
    await expectWhole(swarm, size);
  });
