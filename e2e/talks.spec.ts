/** Talks on a projector of 1024x768. Each walk leaves a screenshot of every position in its folder of `test-results`. */

import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { plainText } from '../src/course/format/blocks.ts';
import { correctAnswers } from '../src/course/format/lesson.ts';
import { readInline } from '../src/course/format/markdown/read-inline.ts';
import { readTalk } from '../src/course/talks/read-talk.ts';
import { sceneView } from '../src/course/talks/scene.ts';
import { positionsOf, questionAt, sceneStop, type Talk } from '../src/course/talks/talk.ts';
import { shippedScenes, shippedTalks } from '../src/testing/talks/shipped.ts';
import { openFile } from './support/open.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1024, height: 768 } });

/** In pixels of the screen. At 35 %, which is about what the back row sees, smaller type cannot be read. */
const LEAST_TYPE = { sentence: 22, command: 18, table: 15, name: 20 };

const smallestType = (elements: Locator): Promise<number> =>
  elements.evaluateAll((all) =>
    Math.min(...all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom)),
  );

async function expectReadable(swarm: SwarmPage, presenter: PresenterBar, talk: Talk, index: number): Promise<void> {
  const { band, slide, terminalRows } = presenter;
  const position = positionsOf(talk)[index]!;
  const stop = talk.stops[position.stop]!;
  const predict = questionAt(talk, position);
  const area = stop.kind === 'scene' ? band : slide;
  const where = `${stop.title}, position ${index + 1}`;
  const said = !predict
    ? [stop.kind === 'scene' ? stop.scene.steps[position.step]!.title : stop.title]
    : position.phase === 'before'
      ? [predict.question, ...predict.answers]
      : [predict.question, ...correctAnswers(predict).map((right) => predict.answers[right]!), predict.because];
  for (const text of said.map((markdown) => plainText(readInline(markdown)))) {
    await expect(area.getByText(text, { exact: true })).toBeInViewport({ ratio: 0.99 });
    expect
      .soft(await smallestType(area.getByText(text, { exact: true })), where)
      .toBeGreaterThanOrEqual(LEAST_TYPE.sentence);
  }
  await expect(area.getByText('Right answer:')).toHaveCount(
    predict && position.phase === 'after' ? correctAnswers(predict).length : 0,
  );
  expect.soft(await smallestType(area.locator('.font-mono')), where).toBeGreaterThanOrEqual(LEAST_TYPE.command);
  const hasTable = (await terminalRows.filter({ hasText: /^ID\s/ }).count()) > 0;
  await expect
    .poll(() => smallestType(terminalRows), where)
    .toBeGreaterThanOrEqual(LEAST_TYPE[hasTable ? 'table' : 'command']);
  const offered = predict?.experiment && position.phase === 'after' ? ['Try it on many copies'] : [];
  await expect.poll(() => presenter.shownControls(), where).toEqual(offered);
  await expect(swarm.page.locator('[data-caption]'), where).toBeHidden();
  if (stop.kind === 'scene') {
    const [stage, terminal] = [swarm.stage, swarm.page.getByRole('region', { name: 'Terminals' })];
    const gap = async (): Promise<number> => {
      const top = await terminal.evaluate((one) => one.getBoundingClientRect().top);
      return top - (await stage.evaluate((one) => one.getBoundingClientRect().bottom));
    };
    await expect.poll(gap, where).toBeGreaterThanOrEqual(-1);
  }
  if (stop.kind === 'lesson') {
    await expect(area.getByRole('link')).toHaveText(new URL(`/?lesson=${stop.lesson}`, swarm.page.url()).href);
    await expect(area.getByRole('img', { name: 'QR code of the link' })).toBeInViewport({ ratio: 0.99 });
  }
  if (stop.minutes && (stop.kind === 'lesson' || stop.kind === 'break'))
    await expect(area).toContainText(`${stop.minutes} minutes`);
  if (stop.kind !== 'scene' || sceneView(stop.scene, position.step).view === 'application') return;
  if (sceneView(stop.scene, position.step).raftPanel === 'log')
    await expect(swarm.page.getByRole('table')).toBeInViewport({ ratio: 0.99 });
  const name = swarm.page.locator('#stage').getByText('node3', { exact: true }).first();
  await expect.soft(name, where).toBeInViewport({ ratio: 0.99 });
  expect.soft(await smallestType(name), where).toBeGreaterThanOrEqual(LEAST_TYPE.name);
}

/** Walks by Page Down alone from the first position, which must be shown, to the last. */
async function walk(swarm: SwarmPage, talk: Talk): Promise<void> {
  const presenter = new PresenterBar(swarm.page);
  for (const index of positionsOf(talk).keys()) {
    await (index === 0 ? presenter.expectAt(1) : presenter.stepTo(talk, index));
    await swarm.painted();
    await expectReadable(swarm, presenter, talk, index);
    const path = test.info().outputPath(`${talk.id}-${String(index + 1).padStart(2, '0')}.png`);
    await swarm.page.screenshot({ path, animations: 'disabled' });
  }
}

test('Page Down alone walks both class plans, and every stop can be read from the back row @long', async ({
  swarm,
}) => {
  test.setTimeout(600_000);
  for (const talk of shippedTalks()) {
    await swarm.page.goto(`./?talk=${talk.id}`);
    await walk(swarm, talk);
  }
});

test('the scenes that are in neither plan can be read from the back row @long', async ({ swarm }) => {
  test.slow();
  const planned = shippedTalks().flatMap(({ stops }) =>
    stops.flatMap((stop) => ('scene' in stop ? stop.scene.id : [])),
  );
  const scenes = shippedScenes().filter(({ id }) => !planned.includes(id));
  await swarm.openRunning();
  const stops = scenes.map(({ id, title }) => `## ${title}\n\`\`\`stop\nscene: ${id}\n\`\`\`\n`);
  await openFile(swarm.page, { name: 'talk.md', text: `---\ntitle: Others\n---\n${stops.join('')}` });
  await walk(swarm, { id: 'others', title: 'Others', about: '', stops: scenes.map(sceneStop) });
});

test('a link opens a talk, Page Up walks back into a scene, and a reload keeps the position', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const talk = shippedTalks()[0]!;
  await page.goto('./?talk=class-45');
  await presenter.expectAt(1);
  for (let index = 1; index <= 11; index++) {
    await presenter.stepTo(talk, index);
    await expectReadable(swarm, presenter, talk, index);
  }
  const { hash } = await page.evaluate(() => window.swarmscope.share());
  await presenter.stepTo(talk, 12);
  await page.keyboard.press('PageUp');
  await presenter.expectAt(12);
  await presenter.expectOutput('docker service scale -d web=15');
  expect((await page.evaluate(() => window.swarmscope.share())).hash).toBe(hash);
  await page.keyboard.press('PageUp');
  await presenter.expectAt(11);
  expect(await swarm.desiredTasks()).toHaveLength(7);
  await page.reload();
  await presenter.expectAt(11);
  // A scene that is called up in between is a detour.
  await page.keyboard.press('Shift+Digit5');
  await expect(presenter.bar).toContainText('A follower is far behind 13/');
});

test('a talk continues where its tab was closed, and starts afresh after End', async ({ swarm, context }) => {
  const talk = shippedTalks()[0]!;
  const first = new PresenterBar(swarm.page);
  await swarm.page.goto('./?talk=class-45');
  await first.expectAt(1);
  for (const index of [1, 2]) await first.stepTo(talk, index);
  await swarm.page.close();
  const page = await context.newPage();
  const second = new PresenterBar(page);
  await page.goto('./?talk=class-45');
  await second.expectAt(3);
  await second.bar.getByRole('button', { name: 'End', exact: true }).click();
  await expect(second.bar).toBeHidden();
  await page.goto('./?talk=class-45');
  await second.expectAt(1);
});

test('a command typed at a slide shows the cluster, and Page Down returns to the slide', async ({ swarm, page }) => {
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?talk=class-45');
  await presenter.expectAt(1);
  await expect(page.locator('[data-projected] .xterm')).toBeAttached();
  await page.keyboard.type('docker service ls\n');
  await presenter.expectOutput(/replicated\s+6\/6/);
  await expect(swarm.card('node5')).toBeInViewport();
  await page.keyboard.press('PageDown');
  await expect(presenter.slide).toContainText('One machine can fail');
});

test('a talk adds one layer with each press, and gives the speaker everything on request @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const layers = ['web.1', 'Leader', 'ingress'].map((text) => swarm.stage.getByText(text, { exact: true }).first());
  const expectLayers = async (count: number): Promise<void> => {
    for (const [index, layer] of layers.entries()) await expect(layer).toBeVisible({ visible: index < count });
  };
  await page.goto('./?talk=class-45&stop=2');
  await presenter.expectAt(2);
  await presenter.toggleControls();
  await expectLayers(3);
  await expect.poll(() => presenter.shownControls()).toContain('History');
  await presenter.toggleControls();
  for (const count of [0, 1, 2, 3]) {
    await expectLayers(count);
    await presenter.stepTo(shippedTalks()[0]!, count + 2);
  }
  await presenter.bar.getByRole('button', { name: 'End', exact: true }).click();
  await expectLayers(3);
  await expect(page.getByRole('button', { name: 'Kill the leader' })).toBeVisible();
});

test('the shorter plan shows a request cross the routing mesh @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const talk = shippedTalks()[0]!;
  const first = positionsOf(talk).findIndex(({ stop }) => stop === 6);
  const balancer = swarm.stage.getByText('Load balancer on node1');
  await page.goto('./?talk=class-45&stop=7');
  await presenter.expectAt(first + 1);
  await presenter.stepTo(talk, first + 1);
  await expect(balancer).toBeHidden();
  await presenter.stepTo(talk, first + 2);
  await expect(balancer).toBeInViewport();
  await expect(page.locator('[data-request-layer=recap] [data-step-number]')).toHaveText(['1', '2', '3']);
  await presenter.stepTo(talk, first + 3);
  await expect(balancer).toBeHidden();
  await expect(swarm.stage.locator('.overview-trail.typed')).toHaveCount(0);
});

test('the shorter plan marks the line that proves an answer, and has no label before its term @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const talk = shippedTalks()[0]!;
  const first = positionsOf(talk).findIndex(({ stop }) => stop === 3);
  const title = page.locator('[data-raft-title]');
  await page.goto('./?talk=class-45&stop=4');
  await presenter.expectAt(first + 1);
  await expect(title).toHaveText('3 of 3 managers');
  for (const step of [1, 2]) await presenter.stepTo(talk, first + step);
  const marked = presenter.terminalRows.filter({ has: page.locator('[style*="background-color"]') });
  await expect(marked).toHaveText([/node5\s+Ready/]);
  await presenter.toggleControls();
  await expect(title).toHaveText('Raft: 3 of 3 managers, quorum 2, term 2');
});

test("a teacher's file is presented once its mistake is fixed @long", async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const source = readFileSync('src/testing/testdata/saved-talks/1.talk.md', 'utf8');
  await swarm.openRunning();
  await openFile(swarm.page, { name: 'talk.md', text: source.replace('wait 2.5', 'sleep 2.5') });
  await expect(page.getByRole('alert')).toContainText('Line 38: “sleep 2.5” is not an action.');
  await openFile(swarm.page, { name: 'talk.md', text: source });
  await expect(presenter.slide).toContainText('Today we break containers and nodes.');
  await expect(presenter.slide).not.toContainText('Ask who');
  const talk = readTalk(source, 'own', (id) => shippedScenes().find((scene) => scene.id === id));
  for (const index of [1, 2, 3, 4, 5]) await presenter.stepTo(talk, index);
  await expect(presenter.band).toContainText('A task runs once.');
  expect((await swarm.snapshot()).tasks.map(({ state }) => state).sort()).toEqual(['failed', 'running', 'running']);
  for (const index of [6, 7, 8, 9, 10, 11]) await presenter.stepTo(talk, index);
  await expect(presenter.slide.getByRole('link')).toHaveText(
    'https://example.org/swarmscope/?lesson=https%3A%2F%2Fexample.org%2Fhomework.md',
  );
});

test('a scene whose fault the cluster refuses says so, and shows no answer @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning();
  const scene = readFileSync('src/content/talks/scenes/en/worker-dies.md', 'utf8');
  await openFile(
    swarm.page,
    { name: 'scene.md', text: scene.replace('!power-off node5', '!power-off node9') },
    'Present it',
  );
  for (const position of [1, 2]) {
    await presenter.expectAt(position);
    await page.keyboard.press('PageDown');
  }
  await expect(presenter.band.getByRole('alert')).toContainText(/could not be played.*node9/);
  await expect(presenter.band).not.toContainText('Right answer');
});

test('a lesson that is opened during a talk ends the talk @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await page.goto('./?talk=class-45');
  await presenter.expectAt(1);
  await page.getByRole('button', { name: 'Exit presentation mode' }).click();
  await page.getByRole('button', { name: 'Learn' }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^The routing mesh/ })
    .click();
  await expect(page.getByText('Which node do I call?').first()).toBeVisible();
  await expect(presenter.slide).toBeHidden();
  await expect(presenter.bar).toBeHidden();
  expect(page.url()).not.toContain('talk=');
});
