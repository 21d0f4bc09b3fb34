/** The Network view at its three depths, and the voting app through the Browser tab while nodes fail. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Locator } from '@playwright/test';
import { MOMENTS } from '../src/testing/gallery/moments.ts';
import { reach } from './gallery/reach.ts';
import { openBrowser } from './support/browser-window.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { lowStages, resizeStage } from './support/low-stages.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const depths = ['Client, node, task', 'VIP, DNS, VXLAN', 'Hop table'] as const;

class Network {
  readonly view: Locator;
  readonly title: Locator;
  readonly steps: Locator;
  readonly table: Locator;
  readonly hops: Locator;
  readonly details: Locator;
  readonly networks: Locator;
  readonly #back: Locator;
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    this.#swarm = swarm;
    this.#back = swarm.page.locator('[data-caption]').getByRole('button', { name: 'Back to now' });
    this.view = swarm.page.getByRole('region', { name: 'Network', exact: true });
    this.title = this.view.getByTestId('shown-request');
    this.steps = this.view.getByRole('region', { name: 'Steps of the request' });
    this.table = this.view.getByRole('region', { name: /^Hops of/ });
    this.hops = this.table.getByRole('row');
    this.details = this.view.getByRole('region', { name: 'Current hop' });
    this.networks = this.view.getByRole('region', { name: 'Overlay networks' });
  }

  static async open(swarm: SwarmPage): Promise<Network> {
    await swarm.view('Network').click();
    const network = new Network(swarm);
    await expect(network.view).toBeVisible();
    return network;
  }

  async depth(name: (typeof depths)[number]): Promise<void> {
    await this.view.getByRole('tab', { name }).click();
  }

  async showNetworks(): Promise<void> {
    await this.depth('VIP, DNS, VXLAN');
    if (!(await this.networks.isVisible())) await this.view.getByRole('button', { name: 'Show all networks' }).click();
  }

  /** Pauses the story at the step with this number. */
  async step(number: number): Promise<void> {
    const { timeBar } = this.#swarm;
    await expect(this.#back).toBeVisible();
    const playhead = timeBar.getByRole('slider', { name: 'Playhead' });
    for (let next = 1; next <= number; next++) {
      await playhead.press(next === 1 ? 'Home' : 'ArrowRight');
      await expect(playhead).toHaveAttribute('aria-valuenow', String(next));
    }
  }

  async stopFollowing(): Promise<void> {
    await this.#back.click();
    await expect(this.#back).toBeHidden();
  }

  /** Sends a request, and leaves its story. */
  async send(address: string): Promise<void> {
    await this.view.getByRole('button', { name: new RegExp(`^Send a request to ${address}(;|$)`) }).click();
    await this.stopFollowing();
  }
}

const machineOf = async (swarm: SwarmPage, service: string): Promise<string> =>
  (await swarm.desiredTasks(service)).find(({ state }) => state === 'running')!.machine!;

test('it opens with a background request, and a request that the user sends then stays @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.advance(1);
  const network = await Network.open(swarm);
  await expect(network.view.getByRole('tab', { name: depths[0] })).toHaveAttribute('aria-selected', 'true');
  await expect(network.title).toContainText(/from outside, answered by web\.\d/);
  await expect(network.view.getByRole('button', { name: 'Background traffic' })).toBeVisible();

  await network.view.getByRole('button', { name: 'to node1:80', exact: true }).click();
  await swarm.page.getByRole('menuitemradio', { name: 'node4' }).click();
  await network.stopFollowing();
  await expect(swarm.caption).toContainText('node4 received the request on port 80');
  const sentence = (await network.title.textContent())!;
  await expect(network.view.locator('[data-highlight="subject"]')).toContainText(/web\.\d/.exec(sentence)![0]);
  await swarm.advance(10);
  await expect(network.title).toHaveText(sentence);

  await network.depth('VIP, DNS, VXLAN');
  await expect(network.steps).toContainText(/DNS.*172\.18\.0\.2:80.*Load balancer.*(VXLAN|Local bridge)/);
});

test('each depth shows the step of a followed request, and nothing later', async ({ swarm }) => {
  await reach(swarm, MOMENTS['vxlan-encrypted']);
  const network = new Network(swarm);
  const { steps } = network;
  const outer = steps.locator('[data-packet=outer]');
  await expect(outer).toContainText(/192\.168\.99\.101.*192\.168\.99\.102.*ESP.*UDP 4789, VNI 4097.*10\.0\.1\.\d+:80/);
  await swarm.page.getByRole('button', { name: 'Follow this request' }).click();
  await network.step(2);
  await expect(steps.locator('[aria-current=step]')).toContainText('Load balancer');
  await expect(outer).toHaveCount(0);
  await network.depth('Hop table');
  await expect(network.table.locator('[data-in-step]').filter({ hasText: 'IPVS chooses api.1' })).toBeVisible();
  await expect(network.hops.filter({ hasText: 'DNS lookup' })).not.toHaveAttribute('data-in-step');
  await expect(network.table).not.toContainText('VXLAN');

  await network.step(4);
  await network.depth('VIP, DNS, VXLAN');
  await expect(network.title).toContainText('api.1 → app.1');
  await expect(outer).toContainText(/192\.168\.99\.102.*192\.168\.99\.101/);
  await network.depth('Client, node, task');
  await expect(network.view.locator('[data-followed-packet]')).toContainText(/api\.1 → app\.1.*on back/);
});

test('a followed packet is wrapped on one host, crosses the wire and is unwrapped on the other @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await reach(swarm, MOMENTS['vxlan-encrypted']);
  const network = new Network(swarm);
  await page.getByRole('button', { name: 'Follow this request' }).click();
  await network.step(3);
  const chapter = swarm.timeBar.getByRole('list', { name: 'Steps' }).getByRole('listitem').nth(2);
  await swarm.painted();
  const { x, y, width, height } = (await chapter.boundingBox())!;
  await page.mouse.move(x - 20, y + height / 2);
  await page.mouse.down();
  for (const [place, share] of Object.entries({ near: 0.1, wire: 0.5, far: 0.9 })) {
    await page.mouse.move(x + width * share, y + height / 2);
    await expect(network.steps.locator(`[data-place=${place}] [data-packet=outer]`)).toBeVisible();
    await expectCleanLayout(network.steps, place);
  }
});

test('a request that is typed in paused time is shown too @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  const network = await Network.open(swarm);
  await network.depth('Hop table');
  await swarm.terminal('node1').enter('curl -sI node3');
  await expect(network.title).toContainText('node3:80 from node1, answered by web');
  await expect(network.table).toContainText('Arrives at node3');
});

test('a request to a dead node fails, says why, and leads to its causes @long', async ({ swarm }) => {
  await swarm.open();
  const network = await Network.open(swarm);
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await network.send('node4:80');
  await expect(network.title).toHaveText('node4:80 from outside, failed (Node unreachable)');
  await expect(network.view.getByRole('img', { name: 'The request stopped here' })).toBeVisible();
  await network.view.getByRole('button', { name: 'Why?' }).click();
  await expect(swarm.inspector).toContainText('Why did this request fail?');
});

test("with 4789/udp blocked, only requests to that node's tasks time out @long", async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  // A cluster loaded by script has no background clients, which would move the round robin on.
  await page.evaluate(() => window.swarmscope.load('first-swarm'));
  await page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(1);
  const network = await Network.open(swarm);
  await expect(network.title).toContainText('Every node accepts port 80 for web.');
  const tasks = await swarm.desiredTasks('web');
  const victim = tasks.find(({ machine }) => machine !== 'node1')!.machine!;
  const remote = tasks.filter(({ machine }) => machine === victim).length;
  await page.evaluate((name) => window.swarmscope.fault('port-close', name, 4789, 'udp'), victim);
  await swarm.run('node1', 'for i in 1 2 3 4 5 6; do curl -s -m 4 -o /dev/null localhost; done');
  await network.view.getByRole('button', { name: /^Request at/ }).click();
  const requests = page.getByRole('menuitemradio');
  await expect(requests.filter({ hasText: 'answered by' })).toHaveCount(6 - remote);
  await requests.filter({ hasText: 'failed' }).first().click();
  await network.step(3);
  await expect(swarm.caption).toContainText(`A firewall blocks port 4789/udp on ${victim}.`);
  await network.view.getByRole('button', { name: /^Request at/ }).click();
  await expect(requests, 'the picker still lists the later requests').toHaveCount(6);
  await page.keyboard.press('Escape');
  await network.stopFollowing();
  await network.depth('Hop table');
  await expect(network.hops.filter({ hasText: 'Retransmitted' })).toHaveCount(2);
  await expect(network.table.getByRole('cell', { name: victim, exact: true })).toHaveCount(0);

  // Each node's load balancer counts only its own connections.
  await network.showNetworks();
  for (const [node, count] of [
    ['node1', 6],
    ['node5', 0],
  ] as const) {
    await network.networks.getByRole('row', { name: node }).getByRole('button', { name: 'web VIP: 6 tasks' }).click();
    await expect(page.getByRole('dialog', { name: `Load balancer for web on ${node}` })).toContainText(
      `${count} connections`,
    );
    await page.keyboard.press('Escape');
  }
});

test('the hop table is read by keyboard, and can be copied @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const network = await Network.open(swarm);
  await swarm.run('node1', 'curl -s localhost:80 > /dev/null');
  await network.depth('Hop table');
  await network.table.press('Home');
  await expect(network.details).toContainText('The client sends the request');
  for (let hop = 2; hop <= 7; hop++) await page.keyboard.press('ArrowDown');
  await expect(network.details).toContainText("The client's address is lost here.");
  await expect(network.details.locator('del')).toContainText('127.0.0.1');
  await page.keyboard.press('End');
  await expect(network.table.locator('[aria-current="step"]')).toContainText('The reply reaches the client');

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Copy the hop table as text' }).click();
  await expect(network.details).toContainText('Copied');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^localhost:80 from node1, answered by web\.\d\n/,
  );
});

test("an example shows that host mode keeps the client's address and ingress does not @long", async ({ swarm }) => {
  await swarm.open();
  const network = await Network.open(swarm);
  await network.depth('Hop table');
  await network.view.getByRole('button', { name: 'Try…' }).click();
  await swarm.page.getByRole('menuitem', { name: 'Ingress or host mode' }).click();
  const run = (step: number) => network.view.getByRole('button', { name: `Run step ${step} of 4` }).click();
  for (const step of [1, 2]) {
    await run(step);
    await swarm.advance(20);
  }
  // In paused time, a request is answered on a copy of the moment.
  await run(3);
  await expect(network.title).toContainText(':8080');
  await expect(network.hops.filter({ hasText: 'SNAT' })).toHaveCount(2);
  await run(4);
  await expect(swarm.caption).toContainText('Port 8081 of node1 leads straight to that container');
  await expect(network.hops.filter({ hasText: /SNAT|vxlan0/ })).toHaveCount(0);
  await expect(network.view.getByRole('region', { name: 'Try it' })).toContainText('Host mode keeps it');
});

test('the table of networks shows load, failures and the gossip gap, and honours the filter @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.advance(2);
  const { load } = await openBrowser(swarm);
  const network = await Network.open(swarm);
  await network.showNetworks();
  await expect(network.networks).toContainText('ingress10.0.0.0/24, VNI 4096');
  await expect(network.networks).toContainText('5 nodes take part, and none suspects another.');
  await load.getByRole('spinbutton', { name: 'Requests per second' }).fill('60');
  await load.getByRole('button', { name: 'Start load' }).click();
  await expect(load.getByRole('button', { name: 'Stop' })).toBeVisible();
  await swarm.advance(1);
  await swarm.advance(1);
  await expect(network.networks.getByRole('button', { name: /^web\.1 / })).toContainText(/1\d\/s/);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await swarm.advance(1);
  await expect(network.networks).toContainText(/4 nodes still send requests to a container of web\.\d that is gone\./);
  await swarm.advance(12);
  await expect(load).toContainText(/Total: \d+ sent, \d+ answered, 0 failed/);
  expect((await swarm.snapshot()).network.loads[0].slow).toBeGreaterThan(0);
  await page.evaluate(() => window.swarmscope.fault('port-close', 'node5', 4789, 'udp'));
  await swarm.advance(12);
  await expect(load).toContainText('4789/udp on node5');
  await expect(network.networks.getByRole('row', { name: 'node1' })).toContainText(/\d+ requests failed/);

  await network.view.getByRole('button', { name: 'Filter' }).click();
  await page.getByRole('textbox', { name: 'Filter by name' }).fill('node3');
  await page.keyboard.press('Enter');
  await expect(network.view.getByRole('button', { name: 'Filter: node3' })).toBeFocused();
  await expect(network.networks.getByRole('rowheader')).toHaveText([/^node3/]);
  await network.networks.getByRole('button', { name: 'node3' }).press('Enter');
  await expect(swarm.selected).toHaveText(/^node3/);
});

for (const start of ['first-swarm', 'voting-app', '10x40'])
  test(`nothing overlaps or is cut off with ${start} @long`, async ({ swarm }) => {
    test.slow();
    const { page } = swarm;
    await swarm.open(`./?start=${start}`);
    const { services } = await swarm.snapshot();
    if (!services.some(({ ports }) => ports.length > 0)) {
      const publish = services.length > 0 ? 'update -d --publish-add 80:80 web' : 'create -d --name web -p 80:80 nginx';
      await swarm.run('node1', `docker service ${publish} ${services.length > 0 ? '--update-parallelism 0' : ''}`);
      await swarm.advance(30);
    }
    const network = await Network.open(swarm);
    await network.send('node2:80');
    for (const size of [...laptopSizes, phoneSize]) {
      await page.setViewportSize(size);
      for (const depth of depths) {
        await network.depth(depth);
        // Tables scroll, under a header that stays in place.
        const hasTable = depth === 'Hop table' || (await network.networks.isVisible());
        const rules = { mayScroll: size === phoneSize || hasTable, ignore: 'thead' };
        await expectCleanLayout(network.view, `${depth} at ${size.width} px`, rules);
      }
      await network.showNetworks();
      await expectCleanLayout(network.view, `networks at ${size.width} px`, { mayScroll: true, ignore: 'thead' });
      const back = network.view.getByRole('button', { name: 'Show this request' });
      if (await back.isVisible()) await back.click();
    }
  });

for (const start of ['first-swarm', 'real stacks'])
  test(`a low view shows the whole route with ${start} @long`, async ({ swarm }) => {
    test.slow();
    const { page } = swarm;
    await swarm.open(start === 'real stacks' ? './' : `./?start=${start}`);
    if (start === 'real stacks') await deployRealStacks(swarm);
    const network = await Network.open(swarm);
    await network.send(start === 'real stacks' ? 'node1:8080' : 'node1:80');
    for (const { mayScroll, ...size } of lowStages) {
      const name = await resizeStage(page, size);
      await network.depth('Client, node, task');
      await expectCleanLayout(network.view, `the route at ${name}`, { mayScroll });
      // The layout check reads font sizes, and would not notice a picture that is scaled down.
      const port = await network.view
        .getByRole('button', { name: /^Send a request to node1/ })
        .first()
        .evaluate(scaleOf);
      expect(port, `the scale at ${name}`).toBeGreaterThan(0.98);
      await network.depth('VIP, DNS, VXLAN');
      await expectCleanLayout(network.steps, `the steps at ${name}`, { mayScroll });
      await network.showNetworks();
      await expectCleanLayout(network.view, `the networks at ${name}`, { mayScroll: true, ignore: 'thead' });
      const back = network.view.getByRole('button', { name: 'Show this request' });
      if (await back.isVisible()) await back.click();
      await network.depth('Hop table');
      await expectCleanLayout(network.view, `the hops at ${name}`, { mayScroll: true, ignore: 'thead' });
    }
  });

const scaleOf = (element: HTMLElement): number => element.getBoundingClientRect().width / element.offsetWidth;

test('a low view names both ends of a request between services with long names @long', async ({ swarm }) => {
  await swarm.open();
  await deployRealStacks(swarm);
  const network = await Network.open(swarm);
  const client = 'production-webshop-europe_recommendation-engine';
  const inside = `docker exec $(docker ps -q -f name=${client})`;
  await swarm.run(await machineOf(swarm, client), `${inside} curl -s -m 3 storefront-frontend`);
  for (const { mayScroll, ...size } of lowStages) {
    const name = await resizeStage(swarm.page, size);
    await expectCleanLayout(network.view, name, { mayScroll });
    if (size.width < 1366) continue;
    for (const text of [/^recommendation-\s?engine\.1$/, /^storefront-\s?frontend\.\d$/, 'services'])
      await expect(network.view.getByText(text, { exact: true }).last()).toBeVisible();
  }
});

async function seriousFindings({ page }: SwarmPage): Promise<string[]> {
  const axe = new AxeBuilder({ page }).include('#stage');
  // The dark theme differs from the light one only in its colours.
  if (await page.evaluate(() => document.documentElement.dataset.theme === 'dark')) axe.withRules('color-contrast');
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
}

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`axe, ${colorScheme}`, () => {
    test.use({ colorScheme });
    test('finds nothing serious at any depth @long', async ({ swarm }) => {
      test.slow();
      await swarm.open();
      const network = await Network.open(swarm);
      await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
      await network.send('node4:80');
      expect(await seriousFindings(swarm), 'a failed request').toEqual([]);
      await network.send('node1:80');
      for (const depth of depths) {
        await network.depth(depth);
        expect(await seriousFindings(swarm), depth).toEqual([]);
      }
      await network.view.getByRole('button', { name: 'Send a request', exact: true }).click();
      await network.step(3);
      for (const depth of depths) {
        await network.depth(depth);
        expect(await seriousFindings(swarm), `${depth}, followed`).toEqual([]);
      }
    });
  });
}

test('on a phone, a node that is cut off is drawn off the mesh, with its old container @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const network = await Network.open(swarm);
  await page.setViewportSize(phoneSize);
  await expect(network.view.locator('[data-broken]')).toHaveCount(0);
  for (const manager of ['node1', 'node2', 'node3'])
    await page.evaluate((to) => window.swarmscope.fault('link-cut', 'node4', to), manager);
  await swarm.advance(60);
  await expect(network.view.getByRole('group', { name: 'node4' })).toContainText('links cut');
  await expect(network.view.locator('[data-tile][data-look=stranded]')).toHaveCount(1);
  await expect(network.view.locator('[data-broken]')).toHaveCount(1);
});
