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
    for (const element of document.querySelectorAll('[aria-label], [title], [placeholder]'))
      if (!element.closest('.xterm'))
        for (const name of ['aria-label', 'title', 'placeholder']) note(element.getAttribute(name));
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
