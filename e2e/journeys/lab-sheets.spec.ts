/** A teacher's own Markdown runs beside the cluster, and a block that fails offers a way on. */

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { openShare } from '../support/other-format.ts';
import { button, cards, fenced, hosts, lab, openLinked, press, sheet, ticks } from '../support/sheet-page.ts';
import { type SwarmPage, test, waitForAutosave } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const sample = (path: string) => readFileSync(`src/testing/testdata/${path}`, 'utf8');

async function runToEnd(swarm: SwarmPage): Promise<void> {
  for (const card of await cards(swarm.page).all()) {
    await press(swarm, card);
    await expect(ticks(card)).toBeVisible();
  }
  await swarm.advanceUntil('three tasks', ({ nodes, services }) => nodes.length === 3 && services[0]?.running === 3);
}

const STACK = 'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n';

test('a linked sheet runs to its end by its buttons, follows Undo, and survives a reload', async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(swarm, sample('sheets/prompts.md'));
  expect(await hosts(swarm)).toEqual(['manager1', 'worker1', 'worker2']);
  await runToEnd(swarm);
  await expect(cards(page).nth(1)).not.toContainText('172.31.4.10');
  await expect(ticks(page)).toHaveCount(5);
  await button(page, /^Undo: docker stack deploy/).click();
  await expect(ticks(page)).toHaveCount(4);
  await waitForAutosave(page);
  await page.reload();
  await expect(ticks(page)).toHaveCount(4);
  await expect(page).toHaveTitle(/Lab 4: a stack/);
  await button(page, 'Leave the sheet').click();
  await expect(sheet(page)).toBeHidden();
});

test('failed blocks are cured by files, another name, another host, an edit and Skip', async ({ swarm }) => {
  const { page } = swarm;
  const source = lab(
    'mkdir work && cd work\ndocker stack deploy -c app.yml shop',
    'node1$ docker service scale web=2\nnode1$ docker service ps web',
    'node2$ docker node ls',
    'docker network create a\ndocker network create b c\ndocker network rm a',
    'vagrant up\necho after',
  );
  const asked = await openLinked(swarm, source, { 'app.yml': STACK });
  const [deploy, scale, onWorker, mistake, foreign] = await cards(page).all();
  await press(swarm, deploy);
  expect(asked).toEqual(['lab.md']);
  await press(swarm, deploy, 'Fetch the files beside the sheet');
  await expect(ticks(deploy)).toBeVisible();

  await press(swarm, scale);
  await expect(scale).toContainText('service web not found');

  await waitForAutosave(page);
  await page.reload();
  await press(swarm, scale, 'shop_web');
  await expect(scale).toContainText('docker service ps shop_web');
  await press(swarm, onWorker);
  await press(swarm, onWorker, 'Run on node1');

  await press(swarm, mistake);
  await expect(mistake).toContainText('requires 1 argument');
  await button(mistake, 'Edit').click();
  await mistake.getByRole('textbox').fill('docker network create a\ndocker network create bc\ndocker network rm a');
  await button(mistake, 'Apply').click();
  await press(swarm, mistake);
  await expect(ticks(page)).toHaveCount(4);

  await press(swarm, foreign);
  await press(swarm, foreign, 'Skip');
  await swarm.terminal('node1').expectText('echo after');
  await expect(foreign).toContainText('Not all of its commands were run.');
  await expect(ticks(foreign)).toBeHidden();
  // Looking for a file by its name is bound to get some 404s, which the browser logs.
  expect(swarm.errors.splice(0).filter((error) => !error.includes('status of 404'))).toEqual([]);
});

test("a stranger's sheet runs no HTML, loads no picture unasked, and keeps a typed value out of a shared file", async ({
  swarm,
  page,
}) => {
  const pictures: string[] = [];
  await page.route('https://pictures.example/**', (route) => {
    pictures.push(route.request().url());
    return route.fulfill({ contentType: 'image/svg+xml', body: '<svg xmlns="http://www.w3.org/2000/svg"/>' });
  });
  const html =
    '<!-- toc -->\n# Lab\n\n<script>document.title = "ran"</script>\n\n[link](javascript:alert(1))\n\n![plan](https://pictures.example/a.svg)\n';
  await openLinked(swarm, html + fenced('echo <your-password> > kept'));
  await expect(sheet(page).locator('script, a, img')).toHaveCount(0);
  expect(pictures).toEqual([]);
  await button(page, 'Load the pictures from pictures.example').click();
  await expect.poll(() => pictures).toHaveLength(1);

  await button(cards(page), 'Run').click();
  await cards(page).getByRole('textbox').fill('tulip');
  await page.keyboard.press('Enter');
  await expect(ticks(page)).toBeVisible();
  expect((await swarm.run((await hosts(swarm))[0], 'cat kept; rm kept')).screen).toBe('tulip');
  await openShare(page);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download as a file').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/^(?!.*tulip).*your-password/s);
});
