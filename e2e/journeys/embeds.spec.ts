/** The page in a frame: on another site, and in a real reveal.js deck with our plugin. */

import { readFileSync } from 'node:fs';
import { expect, type Frame, type Page } from '@playwright/test';
import { chooseFormat, openShare } from '../support/other-format.ts';
import { startStaticHost } from '../support/static-host.ts';
import { test as base } from '../support/swarm-page.ts';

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

test('a frame shows the shared moment in its view, with its bookmarks, and leads to the whole page', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.blur();
  await page.keyboard.press('Alt+m');
  await page.getByRole('tab', { name: 'Raft' }).click();
  await openShare(page);
  await chooseFormat(page, 'Embed in a slide or web page');
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  const at = (await swarm.snapshot()).now;

  await page.goto('about:blank');
  await page.goto(/src="([^"]+)"/.exec(code)![1]!.replaceAll('&amp;', '&'));
  await page.waitForFunction(() => window.swarmscope !== undefined);
  await page.evaluate(() => window.swarmscope.ready);
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(at);
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(page.getByRole('tablist', { name: 'View' })).toHaveCount(0);
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toHaveCount(0);
  const whole = page.getByRole('link', { name: 'Open in Swarmscope' });
  expect(await whole.getAttribute('href')).not.toContain('embed');

  await page.goto(`${await whole.getAttribute('href')}`);
  await expect(page.getByRole('tab', { name: 'Raft' })).toHaveAttribute('aria-selected', 'true');
  await swarm.openHistory();
  await expect(page.getByRole('textbox', { name: /^Name of the bookmark/ })).toBeVisible();
});

test('an embed runs only while it is in view, and obeys only its parent', async ({ page, publish }) => {
  await publish(
    `<div style="height: 3000px"></div>${iframe('embed=time')}<iframe name="other" srcdoc="Other"></iframe>`,
  );
  const embed = await embedOf(page);
  await expect.poll(() => hasCluster(embed)).toBe(true);
  await expectStill(embed);
  await page.evaluate(() => window.scrollTo(0, 3000));
  await expectPlaying(embed);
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
