/** The German build. Only Docker's output stays English. */
import type { Page } from '@playwright/test';
import { expect, test } from './warm-page.ts';

test.use({ language: 'de' });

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

test('a leader dies in German, in every view', async ({ swarm, page }) => {
  await swarm.show();
  expect(await page.evaluate(() => document.documentElement.lang)).toBe('de');
  await expect(swarm.caption).toContainText('5 Knoten');
  expect(await englishLines(page)).toEqual([]);

  await swarm.fault('power-off', 'node1');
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
});

test('at 1280x720, a projected caption fits beside the controls, and a notice covers none', async ({ swarm, page }) => {
  await swarm.show({ size: { width: 1280, height: 720 } });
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

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("the Clients bar holds its texts, and the caption's buttons keep clear of Tools", async ({ swarm, page }) => {
    await swarm.show({ start: 'voting-app' });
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

  test('three buttons of the caption fit beside Tools', async ({ swarm, page }) => {
    await swarm.show();
    await swarm.run('node1', 'docker node demote node3');
    await swarm.advance(120);
    const buttons = page.locator('[data-caption]').getByRole('button');
    await expect(buttons).toHaveCount(3);
    const tools = await page.getByRole('button', { name: /^Werkzeuge/ }).boundingBox();
    expect((await buttons.first().boundingBox()).x).toBeGreaterThanOrEqual(tools.x + tools.width);
    await expect(buttons.last()).toBeInViewport({ ratio: 1 });
  });
});
