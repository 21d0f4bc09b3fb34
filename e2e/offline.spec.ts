/**
 * The page offline, from its cache after the first visit and as a single file on disk, and its content security policy.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { KeepPage } from './support/keep-page.ts';
import { test } from './support/swarm-page.ts';

const SINGLE_FILE = pathToFileURL(join(import.meta.dirname, '../dist/swarmscope.html')).href;

test.use({ serviceWorkers: 'allow' });

test('after the first visit the page opens offline and resumes where it was', async ({ swarm, context }) => {
  const { page } = swarm;
  await swarm.open();
  await page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready;
    if (active?.state !== 'activated')
      await new Promise<void>((resolve) =>
        active?.addEventListener('statechange', () => active.state === 'activated' && resolve()),
      );
  });
  await swarm.run('node1', 'docker service create -q -d --name api nginx:1.26');
  await context.setOffline(true);
  await page.reload();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toContain('api');
  await swarm.open('./?start=1+2');
  await swarm.terminal('node1').waitForPrompt();
  expect((await swarm.run('node1', 'docker node ls -q | wc -l')).screen).toBe('3');
  expect((await swarm.run('node1', 'docker run -q --rm node:26-alpine node -p 6*7')).stdout).toBe('42\n');
});

test('the content security policy blocks eval and injected scripts', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const did = await page.evaluate(async () => {
    // Runs in a later task, because the browser exempts a test's own call from the policy.
    const evaluated = await new Promise<string>((resolve) => {
      setTimeout(() => {
        try {
          resolve(`did ${new Function('return 1 + 1')()}`);
        } catch (error) {
          resolve((error as Error).name);
        }
      });
    });
    const script = document.createElement('script');
    script.textContent = 'window.wasRun = true';
    document.body.append(script);
    const image = document.createElement('div');
    image.innerHTML = '<img src="x:" onerror="window.wasRun = true">';
    document.body.append(image);
    return evaluated;
  });
  expect(did).toBe('EvalError');
  await swarm.advance(1);
  expect(await page.evaluate(() => 'wasRun' in window)).toBe(false);
  // The browser logs each violation to the console.
  expect(swarm.errors.splice(0).every((text) => /Content Security Policy|x: csp/.test(text))).toBe(true);
});

test('the single-file build works from disk', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open(`${SINGLE_FILE}?start=1+2`);
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service create -q -d --name api nginx:1.26');
  await swarm.advance(5);
  expect((await swarm.snapshot()).tasks.filter(({ state }) => state === 'running').length).toBe(1);
  expect((await swarm.run('node1', 'docker service inspect api | jq -r .[0].Spec.Name')).screen).toContain('api');
  expect((await swarm.run('node1', 'docker run -q --rm node:26-alpine node -p 6*7')).stdout).toBe('42\n');
  await page.getByRole('tab', { name: /Raft/ }).click();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('combobox').fill('mtls');
  await expect(page.getByRole('listbox')).toContainText('both sides prove their identity');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(page.getByRole('dialog').locator('img').first()).toHaveJSProperty('naturalWidth', 360);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Create a swarm/ })
    .click();
  await expect(page.getByText('Step 1 of')).toBeVisible();
  const notices = await page.evaluate(() => document.lastChild?.textContent);
  for (const name of [
    'react-dom',
    'unbash',
    'jq-wasm',
    'quickjs-wasi',
    'express',
    '@fontsource-variable/jetbrains-mono',
  ])
    expect(notices).toContain(`\n${name} `);
});

test('from a disk, the runs of What if play side by side @long', async ({ swarm, page }) => {
  test.slow();
  await swarm.open(SINGLE_FILE);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(30);
  await page.getByRole('button', { name: 'What if…' }).click();
  await page.getByRole('button', { name: 'Watch side by side' }).click({ timeout: 90_000 });
  await page.getByRole('slider', { name: 'Time since the action' }).press('End', { timeout: 90_000 });
  for (const side of [0, 1])
    await expect(page.locator('dialog iframe').nth(side).contentFrame().locator('[data-caption]')).toContainText(
      'All services run normally',
    );
});

test('from a disk, Keep shows the picture of a chapter @long', async ({ swarm }) => {
  test.slow();
  await swarm.open(SINGLE_FILE);
  await swarm.terminal('node1').enter('docker node update --availability drain node5');
  await swarm.advance(20);
  const keep = new KeepPage(swarm);
  await keep.open();
  await keep.show('Draining node5');
  await expect(keep.chapter.locator('iframe')).toHaveCSS('opacity', '1', { timeout: 90_000 });
});
