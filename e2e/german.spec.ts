/** The German build, in a folder below the English one. Only Docker's output stays English. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

/** Common English words that do not exist in German. */
const english = /\b(the|and|of|is|are|its|not|with|from|has|have|what|when|which|this|to|no|by|for)\b/i;

/**
 * Returns the visible and accessible texts that contain such words. Terminals are skipped, because they are always
 * English.
 */
function englishLines(page: Page): Promise<string[]> {
  return page.evaluate((pattern) => {
    const words = new RegExp(pattern, 'i');
    const found = new Set<string>();
    const note = (text: string | null): void => {
      if (text && words.test(text)) found.add(text.trim());
    };
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode())
      if (!node.parentElement?.closest('script, style, code, kbd, .xterm, .font-mono, [lang="en"]'))
        note(node.textContent);
    for (const element of document.querySelectorAll('[aria-label], [title], [data-hint], [placeholder]'))
      if (!element.closest('.xterm'))
        for (const name of ['aria-label', 'title', 'data-hint', 'placeholder']) note(element.getAttribute(name));
    return [...found];
  }, english.source);
}

test('a leader dies in German, in every view, and the page leads back to English', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./de/');
  expect(await page.evaluate(() => document.documentElement.lang)).toBe('de');
  await expect(swarm.caption).toContainText('5 Knoten');
  expect(await englishLines(page)).toEqual([]);

  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(60);
  for (const key of ['1', '2', '3', '4', '5']) {
    await page.keyboard.press('Escape');
    await page.keyboard.press(`Alt+${key}`);
    await swarm.painted();
    expect(await englishLines(page), `view ${key}`).toEqual([]);
  }
  await page.getByRole('tab', { name: 'Scheduler' }).click();
  await page.locator('#stage').getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('list', { name: 'Legende' })).toContainText('Alte Version');
  await page.getByRole('tab', { name: 'Heartbeats der Knoten' }).click();
  await expect(page.getByRole('list', { name: 'Legende' })).toContainText('Verpasst');
  // A successful and a failed request show the rule of every hop.
  await page.keyboard.press('Alt+4');
  await page.locator('#stage').getByRole('tab').last().click();
  for (const port of [80, 99]) {
    await page.evaluate((to) => window.swarmscope.run('node2', `curl -s -m 3 localhost:${to}`), port);
    await swarm.advance(2);
    await expect(
      page
        .getByRole('region', { name: `localhost:${port}` })
        .getByRole('row')
        .first(),
    ).toBeVisible();
    // The output of iptables is not translated.
    const lines = (await englishLines(page)).filter((line) => !/^DOCKER(-INGRESS)?: /.test(line));
    expect(lines, `port ${port}`).toEqual([]);
  }
  await page.keyboard.press('Alt+?');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await englishLines(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByRole('banner').getByRole('button', { name: 'Mehr' }).click();
  await page.getByRole('menuitem', { name: 'English' }).click();
  await expect(page.getByRole('tab', { name: 'Network' })).toBeVisible();
});

test('at 1280x720, a projected caption fits beside the controls, and a notice covers none @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 1280, height: 720 });
  await swarm.open('./de/');
  await swarm.run('node1', 'docker-machine kill node2 node3');
  await swarm.advance(60);
  await swarm.blur();
  await page.keyboard.press('Alt+v');
  await page.locator('[data-projector-screen]').waitFor();
  await page.mouse.move(600, 300, { steps: 5 });
  await expect(page.getByRole('button', { name: /^Was wäre/ })).toBeVisible();
  await expect.soft.poll(() => swarm.caption.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  const noticesEnd = await page.locator('#notices').evaluate((stack) => stack.getBoundingClientRect().bottom);
  expect(noticesEnd).toBeLessThanOrEqual((await page.locator('footer').boundingBox()).y);
});

test.describe('a German browser', () => {
  test.use({ locale: 'de-AT' });
  const offerOn = (page: Page) => page.getByRole('region', { name: 'Language' });

  test('is offered German, and the choice holds for lesson links @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open('./?lesson=stack');
    await offerOn(page).getByRole('button', { name: 'Deutsch' }).click();
    await expect(page).toHaveURL(/\/de\/\?lesson=stack$/);
    await page.goto('./?lesson=blog#part', { waitUntil: 'commit' });
    await expect(page).toHaveURL(/\/de\/\?lesson=blog#part$/);
    await expect(page.locator('[data-lesson=blog]')).toContainText('Schritt 1 von');

    await page.getByRole('banner').getByRole('button', { name: 'Mehr' }).click();
    await page.getByRole('menuitem', { name: 'English' }).click();
    await expect(page.locator('[data-lesson=blog]')).toContainText('Step 1 of');
    await expect(offerOn(page)).toBeHidden();
  });

  test('is not asked again after choosing English @long', async ({ swarm }) => {
    await swarm.open();
    await offerOn(swarm.page).getByRole('button', { name: 'English' }).click();
    await expect(offerOn(swarm.page)).toBeHidden();
    await swarm.open();
    await expect(offerOn(swarm.page)).toBeHidden();
  });

  test('gets English when embedded, or when the German page is missing @long', async ({ swarm }) => {
    const { page } = swarm;
    await page.addInitScript(() => localStorage.setItem('swarmscope.language', 'de'));
    await swarm.open('./?embed');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    await page.route(/\/de\/$/, (route) => route.fulfill({ status: 404, body: '' }));
    await swarm.open('./?lesson=stack');
    await expect(page.locator('[data-lesson=stack]')).toContainText('Step 1 of');
    swarm.errors.splice(0);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("the Clients bar holds its texts, and the caption's buttons keep clear of Tools", async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open('./de/?start=voting-app');
    await swarm.advance(10);
    await page.evaluate(() => window.swarmscope.run('node2', 'curl -s -d vote=a node2'));
    await swarm.advance(1);
    await expect(page.getByRole('button', { name: /Anfrage verfolgen/ })).toBeVisible();
    const bar = page.getByRole('region', { name: 'Clients' });
    expect.soft(await bar.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
    const tools = await page.getByRole('button', { name: /^Werkzeuge/ }).boundingBox();
    const faults = await page.getByRole('button', { name: 'Störungen' }).boundingBox();
    expect(faults.x).toBeGreaterThanOrEqual(tools.x + tools.width);
  });
});
