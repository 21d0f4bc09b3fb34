/** The Overview and its sidebar with real stacks and real fonts. `always-fits.test.ts` covers the layout's geometry. */
import { expect, type Locator } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const LAPTOP = { width: 1366, height: 650 };
const WINDOWS = [{ width: 1920, height: 950 }, { width: 1024, height: 768 }, phoneSize, LAPTOP];

test.use({ viewport: LAPTOP });

const picture = (swarm: SwarmPage): Locator => swarm.stage.locator('.wired');
const services = (swarm: SwarmPage): Locator => swarm.stage.getByRole('region', { name: 'Services' });

/** Asserts that the picture needs no scrolling in any window. The list of services may. */
async function expectWhole(swarm: SwarmPage): Promise<void> {
  for (const size of WINDOWS) {
    await swarm.page.setViewportSize(size);
    await swarm.painted();
    await expectCleanLayout(picture(swarm), `the picture at ${size.width}x${size.height}`);
    await expectCleanLayout(swarm.stage, `the view at ${size.width}x${size.height}`, { mayScroll: true });
  }
}

test('a new service on a new network moves no button @long', async ({ swarm }) => {
  await swarm.open();
  await expectCleanLayout(swarm.stage, 'the default cluster');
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
  await expectWhole(swarm);
  await expect(services(swarm).getByRole('heading', { level: 3 })).toHaveText(['Stack demo']);
  await expect(swarm.stage).not.toContainText('demo_');
});

test('14 services with long names look distinct, and the failing ones stay in their stacks @long', async ({
  swarm,
}) => {
  await swarm.open('./?paused');
  await deployRealStacks(swarm);
  await expect(services(swarm).getByRole('heading', { level: 3 })).toHaveText([
    'Stack production-monitoring',
    'Stack production-webshop-europe',
    'Stack production-webshop-search',
  ]);
  await expect(picture(swarm).locator('[data-ref^="network:"]')).toHaveCount(5);
  await expect(picture(swarm)).not.toContainText('production');

  const looks = (all: Locator) =>
    all.evaluateAll((elements) =>
      elements.map((one) => {
        const colour = one.matches('[data-size="square"]') ? '--surface' : '--chip';
        return [colour, '--mark'].map((name) => getComputedStyle(one).getPropertyValue(name)).join();
      }),
    );
  const swatches = await looks(services(swarm).locator('[data-ref^="service:"] .task-icon'));
  expect(new Set(swatches).size).toBe(14);
  const tiles = new Set(await looks(picture(swarm).locator('[data-look="running"]')));
  expect(tiles.size).toBeGreaterThanOrEqual(12);
  expect(swatches).toEqual(expect.arrayContaining([...tiles]));

  await expectWhole(swarm);
  // The failing service's latest task has yet to leave the leader.
  await swarm.advance(1);
  await expect(swarm.stage.getByRole('group', { name: '1 task without a node' })).toContainText('synonyms-database.1');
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

    await ingress.focus();
    for (let press = 0; press < 10 && !(await swarm.raftTitle.evaluate((one) => one.matches(':focus'))); press++)
      await page.keyboard.press('Tab');
    await expect(tooltip).toContainText('the quorum');
  });
});

test("on a phone, the scheduler's decision for the last of twelve nodes is in sight @long", async ({ swarm }) => {
  await swarm.page.setViewportSize(phoneSize);
  await swarm.open('./?paused&start=3+9');
  await swarm.run('node1', 'docker service create -d --name web --constraint node.hostname==node12 nginx');
  const decision = swarm.stage.getByRole('img', { name: /^The scheduler chose node12/ });
  await swarm.nextUntilDrawn(decision);
  await expect(decision).toContainText('web.1');
  await expect(decision).toBeInViewport({ ratio: 1 });
});
