/** The cards' real rectangles, which also depend on the caption, the sidebar and the time bar. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** Asserts that no card and no task changes its place from just after the action until `seconds` later. */
async function expectStill(swarm: SwarmPage, seconds: number): Promise<void> {
  const places = new Map<string, Set<string>>();
  await swarm.advance(0.1);
  for (let passed = 0; passed < seconds; passed += 1.5) {
    await swarm.painted();
    const found = await swarm.stage.locator('[data-node], [data-node] [data-tile]').evaluateAll((all) =>
      all.map((one): [string, string] => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [one.getAttribute('data-ref')!, [x, y, width, height].join()];
      }),
    );
    for (const [ref, place] of found) places.set(ref, (places.get(ref) ?? new Set<string>()).add(place));
    await swarm.advance(1.5);
  }
  expect(places.size).toBeGreaterThan(4);
  expect([...places].filter(([, seen]) => seen.size > 1)).toEqual([]);
}

for (const [start, node, tag] of [
  ['voting-app', 'node3', ''],
  ['voting-app', 'node1', ' @long'],
  ['blog', 'node2', ' @long'],
  ['microservices', 'node3', ' @long'],
  ['drupal', 'node1', ' @long'],
])
  test(`${start} holds still after ${node} is killed${tag}`, async ({ swarm }) => {
    await swarm.open(`./?start=${start}&visitors&paused`);
    await swarm.stage.getByRole('button', { name: `Kill ${node}`, exact: true }).click();
    await expect(swarm.stage).toContainText('Powered off');
    await expectStill(swarm, 60);
  });

test("the shop holds still during the manual's update @long", async ({ swarm }) => {
  await swarm.open('./?start=microservices&visitors&paused');
  await swarm.run('node1', 'docker service scale demo_customers=10');
  await swarm.run(
    'node1',
    'docker service update -d --update-delay 5s --image embair/swarm-demo:customers-v2 demo_customers',
  );
  await expectStill(swarm, 100);
});

for (const [width, height, tag] of [
  [1366, 650, ''],
  [1920, 950, ' @long'],
  [1024, 768, ' @long'],
] as const)
  test(`at ${width}x${height}, nothing that opens moves a node${tag}`, async ({ swarm, page }) => {
    const boxes = () =>
      swarm.stage.locator('[data-node]').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    const expectUnmoved = async (what: string): Promise<void> => {
      await swarm.painted();
      expect(await boxes(), what).toEqual(before);
    };
    await page.setViewportSize({ width, height });
    await swarm.open();
    const terminal = swarm.terminal('node1');
    await terminal.waitForPrompt();
    const before = await boxes();
    expect(before).toHaveLength(5);

    await terminal.enter('docker service ps web; docker node ls');
    await expect(swarm.dock).toHaveAttribute('data-dock', 'raised');
    await expectUnmoved('a table');
    await page.keyboard.press('Escape');
    for (const name of ['node5', 'node1']) {
      await swarm.clickOn(`machine:${name}`);
      await expect(swarm.selected).toHaveText(name);
      await expectUnmoved('a selection');
      const panel = (await swarm.inspector.boundingBox())!;
      const card = (await swarm.stage.getByRole('group', { name }).boundingBox())!;
      expect(panel.x + panel.width <= card.x || card.x + card.width <= panel.x, `beside ${name}`).toBe(true);
      await page.keyboard.press('Escape');
    }
    await swarm.openHistory();
    await expectUnmoved('History');
    await page.keyboard.press('Escape');
    await swarm.more('Problem list');
    await expect(page.getByText('No problems were found.')).toBeVisible();
    await expectUnmoved('the problems');
    await page.getByRole('button', { name: 'Close the problem list' }).click();
    await swarm.openBrowser();
    await expectUnmoved('the Browser');
    await swarm.hostButton.click();
    await terminal.enter('curl -s -o /dev/null node2');
    await page.getByRole('button', { name: 'Follow this request' }).click();
    await expect(page.getByRole('main').getByRole('button', { name: 'Back to now' })).toBeVisible();
    await expectUnmoved('a followed request');
  });
