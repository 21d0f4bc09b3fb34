/** Embeds on another site: in an article, and in a real reveal.js deck with our plugin. */
import { readFileSync } from 'node:fs';
import { expect, type Frame, type Page } from '@playwright/test';
import { startStaticHost } from './support/static-host.ts';
import { test as base } from './support/swarm-page.ts';

declare const Reveal: { isReady(): boolean };

declare global {
  interface Window {
    /** The names of the messages that the outer page has received. */
    received: string[];
  }
}

const test = base.extend<{ publish: (body: string, hash?: string) => Promise<void> }>({
  publish: async ({ swarm: { page } }, use) => {
    const host = await startStaticHost();
    await use(async (body, hash = '') => {
      const head = `<!doctype html><link rel="icon" href="data:,">
        <script>received = []; addEventListener('message', ({ data }) => received.push(data.swarmscope));</script>`;
      const reveal = ['reveal.js', 'reveal.css'].map(
        (name) => [name, readFileSync(`node_modules/reveal.js/dist/${name}`)] as const,
      );
      host.deploy(new Map([['index.html', Buffer.from(head + body)], ...reveal]));
      await page.goto(host.address + hash, { waitUntil: 'domcontentloaded' });
    });
    host.close();
  },
});

const app = (): string => test.info().project.use.baseURL!;
const iframe = (query: string, attribute = 'src'): string =>
  `<iframe name="embed" ${attribute}="${app()}?${query}" width="960" height="600"></iframe>`;

/** With `fade`, the other slides stay in the viewport and are only transparent. */
const deckAround = (slide: string): string => `<link rel="stylesheet" href="reveal.css">
  <div class="reveal"><div class="slides">
    <section id="before">Before</section><section id="swarm">${slide}</section><section id="after">After</section>
  </div></div>
  <script src="reveal.js"></script><script src="${app()}reveal-swarmscope.js"></script>
  <script>Reveal.initialize({ transition: 'fade', plugins: [RevealSwarmscope] });</script>`;

async function embedOf(page: Page): Promise<Frame> {
  await expect.poll(() => page.evaluate(() => window.received)).toContain('ready');
  return page.frame('embed')!;
}

const expectSlide = (page: Page, id: string): Promise<void> =>
  expect(page.locator('section.present')).toHaveAttribute('id', id);

const nowOf = (embed: Frame): Promise<number> => embed.evaluate(async () => (await window.swarmscope.snapshot()).now);

async function expectPlaying(embed: Frame): Promise<void> {
  const before = await nowOf(embed);
  await expect.poll(() => nowOf(embed)).toBeGreaterThan(before);
}

/** Time is the same after thirty frames of the outer page. A hidden embed gets no frames of its own. */
async function expectStill(embed: Frame): Promise<void> {
  const passedTime = async (): Promise<number> => {
    const before = await nowOf(embed);
    await embed.page().evaluate(async () => {
      for (let count = 0; count < 30; count++) await new Promise(requestAnimationFrame);
    });
    return (await nowOf(embed)) - before;
  };
  await expect.poll(passedTime).toBe(0);
}

const hasCluster = (embed: Frame): Promise<boolean> =>
  embed.evaluate(() => window.swarmscope.snapshot().then(Boolean, () => false));

/** Presses a key and returns the embed's answer. */
async function press(page: Page, key: string): Promise<string> {
  await page.evaluate(() => window.received.splice(0));
  await page.keyboard.press(key);
  const answer = await page.waitForFunction(() => window.received.find((name) => /stepped|pass/.test(name)));
  return (await answer.jsonValue())!;
}

/** Presses a key until the embed hands it back, at the highest speed. Returns the number of presses that it took. */
async function playThrough(embed: Frame, key: string): Promise<number> {
  await embed.evaluate(() => window.swarmscope.time.speed(1000));
  for (let presses = 0; presses < 200; presses++) {
    if ((await press(embed.page(), key)) === 'pass') return presses;
    await embed.evaluate(() => window.swarmscope.painted());
  }
  throw new Error(`the embed never handed ${key} back`);
}

const SCENE = 'embed=stage&scene=leader-dies';

const leaderOf = (embed: Frame): Promise<string | null | undefined> =>
  embed.evaluate(async () => (await window.swarmscope.snapshot()).quorum?.leader);

async function openScene(page: Page): Promise<Frame> {
  const embed = await embedOf(page);
  await expect(embed.getByRole('complementary', { name: 'Presenter' })).toContainText('The leader fails');
  return embed;
}

test('an embed in an article runs only while it is in view, and stays paused if the reader paused it @long', async ({
  page,
  publish,
}) => {
  await publish(`<div style="height: 3000px"></div>${iframe('embed=time')}`);
  const embed = await embedOf(page);
  await expect.poll(() => hasCluster(embed)).toBe(true);
  const scrollTo = (y: number): Promise<void> => page.evaluate((top) => window.scrollTo(0, top), y);
  await expectStill(embed);
  await scrollTo(3000);
  await expectPlaying(embed);
  await scrollTo(0);
  await expectStill(embed);
  await scrollTo(3000);
  await embed.getByRole('button', { name: 'Pause', exact: true }).click();
  await scrollTo(0);
  await expectStill(embed);
  await scrollTo(3000);
  await embed.evaluate(() => window.swarmscope.painted());
  await expectStill(embed);
  await expect(embed.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('an embed obeys only well-formed messages of its parent @long', async ({ page, publish }) => {
  await publish(`${iframe('embed=time')}<iframe name="other" srcdoc="Other"></iframe>`);
  const embed = await embedOf(page);
  await expect.poll(() => hasCluster(embed)).toBe(true);
  await page.frame('other')!.evaluate(() => parent[0]!.postMessage({ swarmscope: 'hide' }, '*'));
  await page.evaluate(() => {
    window.received.splice(0);
    const malformed = [
      null,
      'hide',
      { swarmscope: ['hide'] },
      { swarmscope: 'step' },
      { swarmscope: 'step', direction: 1 },
    ];
    for (const message of [...malformed, { swarmscope: 'step', direction: 'next' }])
      window[0]!.postMessage(message, '*');
  });
  await expect.poll(() => page.evaluate(() => window.received)).toEqual(['pass']);
  await expectPlaying(embed);
  await page.evaluate(() => window[0]!.postMessage({ swarmscope: 'hide' }, '*'));
  await expectStill(embed);
});

test('an embed without steps runs only on its slide, and leaves the keys to the deck @long', async ({
  page,
  publish,
}) => {
  await publish(deckAround(iframe('embed=time')));
  const embed = await embedOf(page);
  await expect.poll(() => hasCluster(embed)).toBe(true);
  await expectStill(embed);
  await page.keyboard.press('PageDown');
  await expectPlaying(embed);
  await page.keyboard.press('b');
  await expectStill(embed);
  await page.keyboard.press('b');
  await expectPlaying(embed);
  await page.keyboard.press('Space');
  await expectSlide(page, 'after');
  await expectStill(embed);
});

test("a scene plays on the deck's keys and hands them back, in both directions", async ({ page, publish }) => {
  await publish(deckAround(iframe(SCENE)), '#/1');
  const embed = await openScene(page);
  expect(await playThrough(embed, 'PageDown')).toBeGreaterThan(1);
  await expectSlide(page, 'after');
  // The scene catches up with quick presses.
  await expect(embed.locator('[aria-label="Presenter"][aria-busy="true"]')).toHaveCount(0);
  expect(await leaderOf(embed)).toMatch(/^node[2-5]$/);
  const end = await nowOf(embed);

  await page.keyboard.press('PageUp');
  await expectSlide(page, 'swarm');
  expect(await nowOf(embed)).toBe(end);
  expect(await playThrough(embed, 'PageUp')).toBeGreaterThan(1);
  await expectSlide(page, 'before');
  await expect.poll(() => leaderOf(embed)).toBe('node1');
});

test('with the focus in the frame, the deck gets the keys and the focus back, and a finished scene starts again @long', async ({
  page,
  publish,
}) => {
  await publish(deckAround(iframe(SCENE)), '#/1');
  const embed = await openScene(page);
  const focusFrame = async (): Promise<void> => {
    await embed.locator('footer').click({ position: { x: 5, y: 5 } });
    await expect(page.locator('iframe')).toBeFocused();
  };
  await focusFrame();
  expect(await playThrough(embed, 'ArrowRight')).toBeGreaterThan(1);
  await expectSlide(page, 'after');
  await expect.poll(() => leaderOf(embed)).toMatch(/^node[2-5]$/);

  await page.keyboard.press('Home');
  await expectSlide(page, 'before');
  await page.keyboard.press('PageDown');
  await expect.poll(() => leaderOf(embed)).toBe('node1');
  await focusFrame();
  await playThrough(embed, 'PageUp');
  await expectSlide(page, 'before');
});

test("a scene's steps come after the fragment that shows it, and before the next @long", async ({ page, publish }) => {
  await publish(deckAround(`<div class="fragment">${iframe(SCENE)}</div><p class="fragment">Recap</p>`), '#/1');
  await embedOf(page);
  await page.keyboard.press('PageDown');
  const embed = await openScene(page);
  expect(await playThrough(embed, 'PageDown')).toBeGreaterThan(1);
  await expect(page.locator('p.fragment')).toHaveClass(/visible/);
  await page.keyboard.press('PageUp');
  await expect(page.locator('p.fragment')).not.toHaveClass(/visible/);
  expect(await press(page, 'PageUp')).toBe('stepped');
});

test('a scene that is still loading is not skipped, and one that never loads does not block the deck @long', async ({
  page,
  publish,
  swarm,
}) => {
  await swarm.holdBack(/scene=/);
  await page.clock.install();
  await publish(deckAround(iframe(SCENE, 'data-src')));
  await page.waitForFunction(() => Reveal.isReady());
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expectSlide(page, 'swarm');
  await page.clock.fastForward(3100);
  await page.keyboard.press('PageDown');
  await expectSlide(page, 'after');
});
