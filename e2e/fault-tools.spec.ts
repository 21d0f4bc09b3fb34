/** The expert tools: partitions, multiple selection, link quality, the context menu and the invariants. */
import { expect, type Page } from '@playwright/test';
import { type Spot, type SwarmPage, test } from './support/swarm-page.ts';

async function drag(page: Page, path: readonly Spot[], release = true): Promise<void> {
  const [first, ...rest] = path;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
  if (release) await page.mouse.up();
}

const hint = (page: Page) => page.getByRole('status', { name: 'Tool hint' });

async function chooseTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^(Partition|Link)/.test(name) ? 'Faults' : 'Tools', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

/** Returns a vertical line through the gap between two neighbouring nodes. */
async function lineBetween(swarm: SwarmPage, left: string, right: string): Promise<Spot[]> {
  const [{ box: a }, { box: b }] = [await swarm.locate(`machine:${left}`), await swarm.locate(`machine:${right}`)];
  const x = (a.x + a.w + b.x) / 2;
  return [
    { x, y: a.y + 2 },
    { x, y: a.y + a.h },
  ];
}

test('a line partitions the network, and says beforehand what each side can do', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=5%2B2');
  const line = await lineBetween(swarm, 'node2', 'node3');
  await chooseTool(page, 'Partition the network');
  await expect(hint(page)).toContainText('Drag a line between nodes');
  await drag(page, line, false);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(hint(page)).toBeHidden();
  expect((await swarm.snapshot()).links, 'Escape cancels').toEqual([]);

  await swarm.blur();
  await page.keyboard.press('Alt+x');
  await drag(page, line, false);
  await expect(hint(page).getByRole('listitem')).toHaveText([
    /^A\s*node1, node2.* 2 of 5 managers: no quorum$/,
    /^B\s*node3, node4, node5.* 3 of 5 managers: elects a new leader$/,
  ]);
  await page.mouse.up();
  await swarm.terminal('node1').expectText('Partitioned node1, node2 from the other nodes.');
  const strip = page.getByRole('region', { name: 'Network faults' });
  await expect(strip).toContainText('2 of 5 managers: no quorum');
  await swarm.advance(40);
  await expect(strip).toContainText('3 of 5 managers: led by node');
  expect(['node3', 'node4', 'node5']).toContain(await swarm.leader());

  await strip.getByRole('button', { name: 'Restore all links' }).click();
  await expect(strip).toBeHidden();
  expect((await swarm.snapshot()).links).toEqual([]);
});

test('the tools also work on the map of a large cluster and in the Raft view @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=50x200');
  const line = await lineBetween(swarm, 'node1', 'node2');
  await chooseTool(page, 'Partition the network');
  await drag(page, line);
  const strip = page.getByRole('region', { name: 'Network faults' });
  await expect(strip).toContainText('1 of 5 managers: no quorum');
  await swarm.painted();
  const [cutOff, other] = [await swarm.locate('machine:node1'), await swarm.locate('machine:node2')];
  expect(other.box.x - cutOff.box.x - cutOff.box.w, 'a rift parts the sides').toBeGreaterThan(30);
  await strip.getByRole('button', { name: 'Restore all links' }).click();
  await expect(strip).toBeHidden();

  await swarm.view('Raft').click();
  await swarm.painted();
  const { x, y, w, h } = (await swarm.locate('machine:node3')).box;
  const loop = [
    [0, 0],
    [w, 0],
    [w, h],
    [0, h],
    [0, 4],
  ].map(([dx, dy]) => ({ x: x + dx!, y: y + dy! }));
  await chooseTool(page, 'Partition the network');
  await drag(page, loop);
  await swarm.terminal('node1').expectText('Partitioned node3 from the other nodes.');
});

test('several nodes are selected by Shift-click, lasso or keys, and acted on together @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.keyboard.down('Shift');
  await swarm.clickOn('machine:node4');
  await swarm.painted();
  await swarm.clickOn('machine:node5');
  await page.keyboard.up('Shift');
  const bar = page.getByRole('group', { name: 'Selection' });
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Disconnect' }).click();
  await expect(bar.getByRole('button', { name: 'Reconnect' })).toBeVisible();
  expect([(await swarm.machine('node4')).cable, (await swarm.machine('node5')).cable]).toEqual([false, false]);
  await swarm.terminal('node1').expectText('docker-machine ssh node5 sudo ip link set eth0 down');
  await page.keyboard.press('Alt+c');
  await expect.poll(async () => (await swarm.machine('node5')).cable).toBe(true);
  await bar.getByRole('button', { name: 'Clear the selection' }).click();
  await expect(bar).toBeHidden();

  await swarm.painted();
  const [{ box: left }, { box: right }] = [await swarm.locate('machine:node4'), await swarm.locate('machine:node5')];
  await chooseTool(page, 'Select several');
  await drag(page, [
    { x: left.x + 10, y: left.y + 4 },
    { x: right.x + right.w - 10, y: right.y + 4 },
    { x: right.x + right.w - 10, y: right.y + right.h - 6 },
    { x: left.x + 10, y: left.y + left.h - 6 },
  ]);
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Drain' }).click();
  await expect
    .poll(async () => (await swarm.snapshot()).nodes.filter((node) => node.availability === 'drain').length)
    .toBe(2);
  await swarm.terminal('node1').expectText('docker node update --availability drain node5');

  await swarm.blur();
  for (const key of ['Escape', 'ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await expect(bar).toContainText('3 selected: node1, node2, node3');
});

test("sliders set a link's delay and loss, from the context menu or the Tools menu @long", async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node3', 'right');
  await page.getByRole('menuitem', { name: 'More faults' }).click();
  await page.getByRole('menuitem', { name: 'Link quality…' }).click();
  const panel = page.getByRole('region', { name: 'Link quality' });
  const delay = panel.getByRole('slider', { name: 'Delay' });
  await expect(delay).toBeFocused();
  await panel.getByRole('combobox', { name: 'Second node' }).selectOption('node1');
  for (let stops = 0; stops < 8; stops++) await delay.press('ArrowRight');
  const link = async () => (await swarm.snapshot()).links?.find(({ from, to }) => from === 'node3' && to === 'node1');
  await expect.poll(async () => (await link())?.delayMs).toBe(200);
  await expect(delay).toHaveAttribute('aria-valuetext', '200 ms');
  await swarm.terminal('node1').expectText('Link node3 ↔ node1: delay 200 ms');
  await panel.getByRole('slider', { name: 'Loss' }).press('End');
  await expect.poll(async () => (await link())?.loss).toBe(1);
  const direction = panel.getByRole('group', { name: 'From node3 to node1' });
  await direction.getByRole('button', { name: 'Cut' }).click();
  await expect(direction.getByRole('button', { name: 'Restore' })).toBeVisible();
  await panel.getByRole('button', { name: 'Reset' }).click();
  await expect.poll(async () => (await swarm.snapshot()).links).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();

  await chooseTool(page, 'Link quality…');
  await expect(delay).toBeFocused();
});

test('the context menu works by mouse and by keyboard @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const [web] = (await swarm.snapshot()).services;
  await swarm.clickOn(`service:${web!.id}`, 'right');
  await page.getByRole('menu', { name: 'web' }).getByRole('menuitem', { name: 'Scale up' }).click();
  await swarm.terminal('node1').expectText('docker service scale -d web=7');
  await swarm.advance(10);
  expect((await swarm.snapshot()).services[0]!.running).toBe(7);

  const node = swarm.selectButton('node4, Worker');
  await node.press('Shift+F10');
  await expect(page.getByRole('menu', { name: 'node4' })).toBeVisible();
  await page.keyboard.press('Alt+d');
  await expect.poll(async () => (await swarm.node('node4')).availability).toBe('drain');
  await expect(swarm.selectButton('node4')).toBeFocused();
});

test('the invariants open on demand, and by themselves when one is violated @long', async ({ swarm }) => {
  const { page } = swarm;
  // Fakes a snapshot with two leaders in one term, which the engine never produces.
  await page.addInitScript(() => {
    const Own = window.Worker;
    window.Worker = class extends Own {
      override set onmessage(listener: (event: MessageEvent) => void) {
        super.onmessage = (event: MessageEvent) => {
          const { checks } = event.data.delta ?? {};
          if (checks && 'breakIt' in window)
            event.data.delta.checks = checks.map((check: { id: string }) =>
              check.id === 'one-leader'
                ? { ...check, state: 'broken', told: 'term 2 has two: node1 and node3' }
                : check,
            );
          listener(event);
        };
      }
    } as typeof Worker;
  });
  await swarm.open();
  await swarm.advance(1);
  await chooseTool(page, 'Invariants: 7 of 7');
  const list = page.getByRole('dialog', { name: 'Invariants' });
  await expect(list.getByRole('img', { name: 'Holds' })).toHaveCount(7);
  await page.keyboard.press('Escape');
  await expect(list).toBeHidden();
  await expect(page.getByRole('button', { name: 'Tools' })).toBeFocused();

  await page.evaluate(() => Object.assign(window, { breakIt: true }));
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(30);
  await expect(list).toContainText('term 2 has two: node1 and node3');
  await expect(list.getByRole('img', { name: 'Violated' })).toHaveCount(1);
});
