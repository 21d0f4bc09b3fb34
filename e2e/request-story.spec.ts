/** A typed request becomes a story on the playhead, which all three views, a link and a video show. */
import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { SwarmPage, test } from './support/swarm-page.ts';
import { readVideo } from './support/video-file.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const press = (swarm, name) => swarm.page.getByRole('button', { name, exact: true }).first().click();
const packet = (swarm) => swarm.stage.locator('[data-followed-packet]');
const chapter = (swarm) => swarm.timeBar.locator('[aria-current=step]');

test('a typed vote is stepped, dragged, shown in three views and linked, and changes nothing', async ({
  swarm,
  page,
  context,
}) => {
  await swarm.open('./?start=voting-app&paused');
  await swarm.advance(10);
  await (await swarm.openTerminal('node1')).enter('curl -d vote=a node2');
  await swarm.advance(2);
  await expect(swarm.caption).toContainText(/vote\.\d on node\d answered\. node2 received the request on port 80/);
  const before = await swarm.snapshot();

  await press(swarm, 'Follow this request');
  await expect(chapter(swarm)).toBeVisible();
  const track = swarm.timeBar.getByRole('slider', { name: 'Playhead' });
  await track.press('Home');
  await expect(swarm.caption).toContainText('The request enters at node2');
  await press(swarm, 'Step forward');
  await expect(swarm.caption).toContainText('The load balancer on node2 picks');

  const { x, y, width } = await swarm.timeBar.getByTitle('To db.1').boundingBox();
  await track.hover();
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + 5, { steps: 3 });
  await page.mouse.up();
  for (const view of ['Application', 'Network', 'Overview'] as const) {
    await swarm.view(view).click();
    await swarm.painted();
    await expect(packet(swarm)).toContainText(/worker\.1 → db\.1.*on backend/);
    await expect(swarm.caption).toContainText('worker.1 writes to db.1.');
  }

  await press(swarm, 'Share this moment');
  const link = await page.getByLabel('Link to this cluster').inputValue();
  await page.keyboard.press('Escape');
  const other = new SwarmPage(await context.newPage());
  await other.openRunning(link);
  await expect(packet(other)).toHaveText(await packet(swarm).textContent());
  await expect(chapter(other)).toContainText('db.1');

  await press(swarm, 'Back to now');
  await expect(packet(swarm)).toBeHidden();
  expect(await swarm.snapshot()).toEqual(before);
});

test('a request from paused time exports as a video, and its story stays where it was @long', async ({
  swarm,
  page,
}) => {
  await swarm.open();
  await (await swarm.openTerminal('node1')).enter('curl node2:81');
  await press(swarm, 'Follow this request');
  await expect(chapter(swarm)).toBeVisible();
  await swarm.timeBar.getByRole('slider', { name: 'Playhead' }).press('Home');
  await press(swarm, 'Share this moment');
  await press(swarm, 'Save a video');
  const download = page.waitForEvent('download');
  await press(swarm, 'This request');
  const { frames } = await readVideo(await readFile(await (await download).path()));
  // The drop, the recap, and a rest of 4 s.
  expect(frames).toBe(Math.ceil(6.5 * 25) + 100);
  await expect(page.locator('[data-followed-packet]')).toContainText('Port not open');
});
