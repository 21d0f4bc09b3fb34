/** The learner's own page in the Browser: its styles and scripts, its requests, and the guards around it. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from '@playwright/test';
import { openBrowser } from '../support/browser-window.ts';
import { expectSoon, forgetRefusedHandlers, framedPage, serveOwnPage } from '../support/own-page.ts';
import { test, waitForAutosave } from '../support/swarm-page.ts';

test('a page runs in the column, calls its cluster, and after a reload waits for a press', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await serveOwnPage(swarm);
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  const column = page.getByRole('region', { name: /^Files on/ });
  await expect(column).toBeVisible();
  const browser = await openBrowser(swarm);
  await expect(column.getByRole('textbox', { name: 'Address' })).toBeVisible();
  await browser.visit('node2:8081');
  const own = framedPage(swarm);
  await expectSoon(swarm, own.locator('#origins'), '/open TypeError TypeError');
  await expect(own.getByRole('listitem')).toHaveText(['tea']);
  await expect(own.getByRole('heading')).toHaveCSS('color', 'rgb(200, 0, 0)');
  await expect(own.getByRole('img')).toHaveJSProperty('naturalWidth', 12);
  await expect(own.locator('#order')).toHaveText('body null, interactive');
  await expect(own.getByText('Written')).toBeVisible();
  await expect(page.getByRole('list', { name: 'Problems of the page' }).getByRole('listitem')).toHaveText([
    /^http:\/\/localhost:8082 went to node1/,
    /node2:8082\/closed lacks “Access-Control-Allow-Origin: http:\/\/node2:8081”/,
    /node2:8082\/open lacks “Access-Control-Allow-Headers: content-type”/,
  ]);

  await own.getByLabel('Item').pressSequentially('Käse');
  await own.getByRole('button', { name: 'Add' }).click();
  await expectSoon(swarm, own.getByRole('list'), 'teaKäse');
  await browser.window.getByText(/^\d+ requests$/).click();
  await page.getByRole('button', { name: 'Follow POST /items' }).click();
  await expect(swarm.timeBar.getByRole('list', { name: 'Steps' })).toContainText('To site.1');
  await page.getByRole('button', { name: 'Back to now' }).first().click();

  await own.getByLabel('User').pressSequentially('ada');
  await page.keyboard.press('Enter');
  await expectSoon(swarm, own.locator('#seen'), '?from=form | Käse | user=ada | user=ada; session=1');
  await own.getByRole('link', { name: 'Orders' }).click();
  await expect(browser.address).toHaveValue('http://node2:8081/account.html?from=form#orders');
  await expect(own.locator('#route')).toHaveText('at #orders');
  await browser.press('Back');
  await expect(own.locator('#route')).toHaveText('at the top');
  await own.getByRole('button', { name: 'Leave' }).click();
  await expectSoon(swarm, own.getByRole('list'), 'teaKäse');

  // An autosave opens as a link or a file does.
  await waitForAutosave(page);
  await swarm.open('./?paused');
  await (await openBrowser(swarm)).visit('node2:8081');
  await expectSoon(swarm, own.getByRole('list'), 'Loading…');
  await expect(own.getByRole('heading')).toHaveCSS('color', 'rgb(200, 0, 0)');
  await expect(own.getByText('Written')).toHaveCount(0);
  await page.getByRole('button', { name: 'Run scripts' }).click();
  await expectSoon(swarm, own.getByRole('list'), 'tea');
  forgetRefusedHandlers(swarm);
});

test('a page reaches no real address, and each one is named', async ({ swarm, page }) => {
  const requests: string[] = [];
  let connections = 0;
  const server = createServer(({ url }, response) => response.end(String(requests.push(url!))));
  server.on('connection', () => connections++);
  // `localhost` and 127.0.0.1 stand for a node, so this is another address of the loopback interface.
  await once(server.listen(0, '127.0.0.2'), 'listening');
  const real = `http://127.0.0.2:${(server.address() as AddressInfo).port}`;
  try {
    await swarm.open('./?paused');
    await serveOwnPage(swarm, real);
    await page.getByRole('button', { name: 'Editor', exact: true }).click();
    await expect(page.getByRole('region', { name: /^Files on/ })).toBeVisible();
    await (await openBrowser(swarm)).visit('node2:8081/outside.html');
    const own = framedPage(swarm);
    const problems = page.getByRole('list', { name: 'Problems of the page' });
    await expectSoon(swarm, problems, `${real}/fetch`);
    await own.getByRole('button', { name: 'Send' }).click();
    await own.getByRole('link').click();
    await expect(own.locator('#result')).toHaveText('NotSupportedError SecurityError 0');
    for (const way of 'style refresh script image frame link form beacon popup assign'.split(' '))
      await expect(problems).toContainText(`Denied: ${real}/${way} is outside`);
    await expect(problems).toContainText('Not simulated: WebSocket');
    expect(connections).toBe(0);

    await own.getByRole('button', { name: 'Escape' }).click();
    await expect(problems).toContainText(`Denied: ${real}/ is outside`);
    expect(requests).toEqual([]);
    expect(page.context().pages()).toHaveLength(1);
    // The real browser logs all that the policy refuses.
    swarm.errors.length = 0;
  } finally {
    server.close().closeAllConnections();
  }
});
