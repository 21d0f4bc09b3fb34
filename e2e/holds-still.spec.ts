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
