/** The Network view at its three depths. */
import type { Locator } from '@playwright/test';
import { MOMENTS } from '../../src/testing/gallery/moments.ts';
import { play } from '../gallery/reach.ts';
import { openBrowser } from '../support/browser-window.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { expect, test, type WarmPage } from './warm-page.ts';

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
  readonly #swarm: WarmPage;

  constructor(swarm: WarmPage) {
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

  static async open(swarm: WarmPage): Promise<Network> {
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

test('it opens with a background request, and a request that the user sends then stays', async ({ swarm }) => {
  await swarm.show();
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
  const { start, steps: commands } = MOMENTS['vxlan-encrypted'];
  await swarm.show({ start, view: 'Network' });
  await play(swarm, commands);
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

test('a request to a dead node fails, says why, and leads to its causes', async ({ swarm }) => {
  await swarm.show();
  const network = await Network.open(swarm);
  await swarm.fault('power-off', 'node4');
  await network.send('node4:80');
  await expect(network.title).toHaveText('node4:80 from outside, failed (Node unreachable)');
  await expect(network.view.getByRole('img', { name: 'The request stopped here' })).toBeVisible();
  await network.view.getByRole('button', { name: 'Why?' }).click();
  await expect(swarm.inspector).toContainText('Why did this request fail?');
});

test('the hop table is read by keyboard, and can be copied', async ({ swarm, page }) => {
  await swarm.show();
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

test('the table of networks shows load, failures and the gossip gap, and honours the filter', async ({
  swarm,
  page,
}) => {
  await swarm.show();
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
  await swarm.fault('power-off', 'node4');
  await swarm.advance(1);
  await expect(network.networks).toContainText(/4 nodes still send requests to a container of web\.\d that is gone\./);
  await swarm.advance(12);
  await expect(load).toContainText(/Total: \d+ sent, \d+ answered, 0 failed/);
  expect((await swarm.snapshot()).network.loads[0].slow).toBeGreaterThan(0);
  await swarm.fault('port-close', 'node5', 4789, 'udp');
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

test('nothing overlaps or is cut off with the voting app', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app' });
  const network = await Network.open(swarm);
  await network.send('node2:80');
  for (const size of [laptopSizes[0], phoneSize]) {
    await swarm.resize(size);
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
