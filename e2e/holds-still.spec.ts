/** The cards' real rectangles, which also depend on the caption, the sidebar and the time bar. */
import { expect } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** Asserts that no card changes its place from just after the action until `seconds` later. */
async function expectStill(swarm: SwarmPage, seconds: number): Promise<void> {
  const places = new Map<string, Set<string>>();
  await swarm.advance(0.1);
  for (let passed = 0; passed < seconds; passed += 1.5) {
    await swarm.painted();
    const found = await swarm.stage.locator('[data-node]').evaluateAll((all) =>
      all.map((one): [string, string] => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [one.getAttribute('data-ref')!, [x, y, width, height].join()];
      }),
    );
    for (const [ref, place] of found) places.set(ref, (places.get(ref) ?? new Set<string>()).add(place));
    await swarm.advance(1.5);
  }
  expect(places.size).toBe((await swarm.snapshot()).machines.length);
  expect([...places].filter(([, seen]) => seen.size > 1)).toEqual([]);
}

for (const [start, node, tag] of [
  ['voting-app', 'node3', ''],
  ['voting-app', 'node1', ' @long'],
  ['microservices', 'node3', ' @long'],
])
  test(`${start} holds still after ${node} is killed${tag}`, async ({ swarm }) => {
    await swarm.open(`./?start=${start}&visitors&paused`);
    await swarm.stage.getByRole('button', { name: `Kill ${node}`, exact: true }).click();
    await expect(swarm.stage).toContainText('Powered off');
    await expectStill(swarm, 60);
  });

/** Returns a function that asserts that every node still has the box that it has now. */
async function rememberNodes(swarm: SwarmPage): Promise<(what: string) => Promise<void>> {
  const boxes = async (): Promise<unknown[]> => {
    await swarm.painted();
    const nodes = swarm.stage.locator('[data-node]');
    return nodes.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  };
  const before = await boxes();
  expect(before).toHaveLength(5);
  return async (what) => expect(await boxes(), what).toEqual(before);
}

for (const [width, height, tag] of [
  [1366, 650, ''],
  [1920, 950, ' @long'],
  [1024, 768, ' @long'],
] as const)
  test(`at ${width}x${height}, nothing that opens moves a node${tag}`, async ({ swarm, page }) => {
    await page.setViewportSize({ width, height });
    await swarm.open();
    const terminal = swarm.terminal('node1');
    await terminal.waitForPrompt();
    const expectUnmoved = await rememberNodes(swarm);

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

const LESSON = `---
title: Still
about: Hints and panels
minutes: 1
cluster: { managers: 3, workers: 2 }
---

## A challenge

\`\`\`step
kind: challenge
\`\`\`

Kill the leader.

\`\`\`goals
- say: node2 leads
  check: { leader: node2 }
\`\`\`

\`\`\`hints
- say: The leader wears a crown, and its card has a button that powers it off.
- when: { held: { leader: node1 }, seconds: 20 }
  say: Waiting changes nothing for the managers, so the leader stays where it is.
\`\`\`

## The Browser

\`\`\`step
panels: [browser]
show: [views]
\`\`\`

Open a page.

## Only text

\`\`\`step
panels: []
show: [views]
\`\`\`

Read this.
`;

for (const [width, height, tag] of [
  [1366, 650, ''],
  [911, 433, ' @long'],
  [390, 844, ' @long'],
] as const)
  test(`at ${width}x${height}, a lesson's hint and a step's panels move no node${tag}`, async ({ swarm, page }) => {
    await page.setViewportSize({ width, height });
    const lesson = new LessonColumn(swarm);
    await lesson.openOwn(LESSON);
    await page.evaluate(() => window.swarmscope.time.pause());
    const stage = await swarm.stage.boundingBox();
    const expectUnmoved = await rememberNodes(swarm);
    await lesson.button('Hint').click();
    await expect(lesson.region).toContainText('wears a crown');
    await expectUnmoved('a clue');
    await lesson.advanceUntil(() => lesson.region.getByText('changes nothing').isVisible());
    await expectUnmoved('a hint');
    for (const [index, title] of ['The Browser', 'Only text'].entries()) {
      await swarm.openRunning(`./?lesson=own-sample&step=${index + 2}`);
      await expect(lesson.step).toHaveText(title);
      await expect.poll(() => swarm.stage.boundingBox(), { message: title }).toEqual(stage);
    }
  });

test('on a phone, the terminal and the panels open over the stage @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await swarm.open();
  const stage = await swarm.stage.boundingBox();
  const expectUnmoved = await rememberNodes(swarm);
  await page.getByRole('button', { name: 'Show the terminal' }).click();
  await swarm.terminal('node1').enter('docker node ls');
  await swarm.terminal('node1').expectText('Reachable');
  await expectUnmoved('the terminal');
  await page.getByRole('button', { name: 'Hide the terminal' }).click();
  await swarm.clickOn('machine:node1');
  await expect(swarm.selected).toHaveText('node1');
  await expectUnmoved('a selection');
  await page.keyboard.press('ArrowUp');
  await expect(swarm.selected).toHaveText('node5');
  await expect
    .poll(async () => {
      const card = (await swarm.card('node5').boundingBox())!;
      return (await swarm.inspector.boundingBox())!.y - card.y - card.height;
    }, 'a selected node scrolls out from under the panel')
    .toBeGreaterThanOrEqual(-1);
  expect((await swarm.stage.boundingBox())!.height).toBe(stage!.height);
});

test('the failure test opens over the stage @long', async ({ swarm, page }) => {
  await page.route('**/files/shop.yml', (route) => route.fulfill({ body: 'services: { a: { image: nginx:1.26 } }' }));
  await swarm.open('./?stack=./files/shop.yml&stack_name=shop');
  await swarm.advanceUntil('the stack', ({ services }) => services[0]?.name.endsWith('_a') ?? false);
  await swarm.advance(30);
  const stage = await swarm.stage.boundingBox();
  await page.getByRole('button', { name: 'Failure test' }).click();
  await expect(page.getByRole('region', { name: 'Failure test' })).toBeVisible();
  expect(await swarm.stage.boundingBox()).toEqual(stage);
});
