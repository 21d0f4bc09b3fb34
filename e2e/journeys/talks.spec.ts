/** Ready talks and scenes play by a clicker's keys, on a projector of 1024x768. */
import { expect, type Locator } from '@playwright/test';
import { plainText } from '../../src/course/format/blocks.ts';
import { correctAnswers } from '../../src/course/format/lesson.ts';
import { readInline } from '../../src/course/format/markdown/read-inline.ts';
import { sceneView } from '../../src/course/talks/scene.ts';
import { positionsOf, questionAt, type Talk, talkOfScene } from '../../src/course/talks/talk.ts';
import { shippedScenes, shippedTalks } from '../../src/testing/talks/shipped.ts';
import { PresenterBar } from '../support/presenter-bar.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1024, height: 768 } });

const talks = shippedScenes().map(talkOfScene);

const talkOf = (scene: string) => talks.find(({ id }) => id === scene)!;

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

test("a clicker's keys play a scene, with notes in a second window", async ({ swarm, context }) => {
  const { page } = swarm;
  await swarm.openRunning();
  await swarm.more('Teach');
  await page.getByRole('dialog').getByRole('button', { name: 'Present to a class' }).click();
  const presenter = new PresenterBar(page);
  const strip = presenter.bar;
  const opening = context.waitForEvent('page');
  await strip.getByRole('button', { name: 'Speaker notes' }).click();
  const notes = await opening;
  await expect(notes.getByRole('heading', { name: 'Choose a scene' })).toBeVisible();

  await notes.getByRole('button', { name: /The leader is isolated/ }).click();
  await presenter.expectAt(1);
  await page.bringToFront();
  for (const index of [1, 2, 3, 4, 5]) await presenter.stepTo(talkOf('leader-isolated'), index);

  // The speaker knows the answer while the class still guesses.
  await expect(notes.getByText('A command on the isolated manager fails.')).toBeVisible();
  await expect(presenter.band).not.toContainText('manager fails');
  await swarm.blur();
  for (const { keyboard } of [page, notes]) {
    await keyboard.press('b');
    await expect(page.getByRole('img', { name: /Blank screen/ })).toBeVisible();
    await keyboard.press('.');
    await expect(page.getByRole('img', { name: /Blank screen/ })).toBeHidden();
  }

  await page.keyboard.press('PageUp');
  await presenter.expectAt(5);
  await strip.getByRole('button', { name: 'End', exact: true }).click();
  await expect(strip).toBeHidden();
});

test('a talk can be read from the back row, goes back into a scene, and keeps its position', async ({
  swarm,
  page,
  context,
}) => {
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

  const again = new PresenterBar(await context.newPage());
  await page.close();
  await again.page.goto('./?talk=class-45');
  await again.expectAt(11);
});

test('a speaker types into a scene, and Page Down returns to it', async ({ swarm, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=leader-dies');
  await presenter.expectAt(1);
  await presenter.stepTo(talkOf('leader-dies'), 1);
  await page.keyboard.press('t');
  await expect(page.locator('.xterm textarea')).toBeFocused();
  await page.keyboard.type('docker-machine kill node2\n');
  await expect(presenter.band).toContainText('Page Down returns to the scene.');
  await page.keyboard.press('PageDown');
  await expect(presenter.band).toContainText('What do the followers do');
  await presenter.expectAt(2);
  await expect(page.locator('.xterm')).not.toBeInViewport();
  await swarm.painted();
  await swarm.painted();
  await expect(page.locator(':focus')).toHaveCount(0);
  await expect(page.getByRole('tooltip')).toHaveCount(0);

  await test.step('the columns of a table are aligned', async () => {
    await page.keyboard.type('docker service ls\n');
    await presenter.expectOutput(/ replicated /);
    const leftOf = (word: string): Promise<number> =>
      presenter.terminalRows
        .filter({ hasText: word })
        .last()
        .evaluate((row, text) => {
          const node = [...row.children].find((span) => span.textContent.includes(text))!.firstChild!;
          const range = new Range();
          range.selectNodeContents(node);
          range.setStart(node, node.textContent!.indexOf(text));
          return range.getBoundingClientRect().left;
        }, word);
    expect(Math.abs((await leftOf('MODE')) - (await leftOf('replicated')))).toBeLessThan(2);
  });
});
