/** A scene is exported as pictures or as a clip, and the talk goes on where it was. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { openFile } from './support/open.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';
import { readVideo } from './support/video-file.ts';

const TALK = `---
swarmscopeTalk: 1
title: Failures
---

## Welcome

Hello

## A failure

~~~~scene
---
title: A failure
cluster: { managers: 1, workers: 1 }
---

## Two nodes

A note

## Power off

~~~predict
question: Is node2 Down at once?
answers: [{ say: It is }, { say: It is not, right: true, feedback: That takes a timeout. }]
~~~

~~~do
!power-off node2
wait 1
~~~
~~~~
`.replaceAll('~', '`');

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Opens the export at the scene's question. */
async function openExport(swarm: SwarmPage): Promise<PresenterBar> {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning();
  await swarm.run('node1', 'echo mine > own');
  await openFile(page, { name: 'talk.md', text: TALK });
  await presenter.expectAt(1);
  await expect(button(page, 'Export this scene')).toBeHidden();
  for (const position of [2, 3]) {
    await page.keyboard.press('PageDown');
    await presenter.expectAt(position);
  }
  await button(page, 'Export this scene').click();
  return presenter;
}

async function save(page: Page, choice: string): Promise<{ name: string; bytes: Buffer }> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, choice).click()]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

test("a scene's pictures are saved, and the talk and the user's cluster stay as they were", async ({ swarm }) => {
  const { page } = swarm;
  const presenter = await openExport(swarm);
  const { now, eventCount } = await swarm.snapshot();
  const files = unzipSync((await save(page, 'Pictures')).bytes);
  expect(Object.keys(files)).toEqual(['01-two-nodes.png', '02-question-power-off.png', '03-answer-power-off.png']);
  const pictures = Object.values(files).map((bytes) => Buffer.from(bytes));
  expect(pictures.map((png) => png.readUInt32BE(16))).toEqual([1920, 1920, 1920]);
  expect(new Set(pictures.map((png) => png.toString('base64'))).size).toBe(3);
  await presenter.expectAt(3);
  expect(await swarm.snapshot()).toMatchObject({ now, eventCount });
  for (const name of ['Close', 'End']) await button(page, name).click();
  await expect.poll(async () => (await swarm.snapshot()).machines.length).toBe(5);
  expect((await swarm.run('node1', 'cat own')).screen).toBe('mine');
});

test('a clip is H.264 in MP4, with 25 frames per second @long', async ({ swarm }) => {
  await openExport(swarm);
  const config = { codec: 'avc1.640028', width: 1280, height: 720 };
  const { supported } = await swarm.page.evaluate((config) => VideoEncoder.isConfigSupported(config), config);
  test.skip(!supported, 'This browser has no H.264 encoder.');
  const { name, bytes } = await save(swarm.page, 'Clip');
  const { codec, frames, perSecond } = await readVideo(bytes);
  expect([name, codec, perSecond]).toEqual(['swarmscope-a-failure.mp4', 'avc', 25]);
  // Three rests of 4 s, and the step.
  expect(frames).toBeGreaterThan(300);
});

test('without a video encoder, a clip is a GIF @long', async ({ swarm }) => {
  await openExport(swarm);
  await swarm.page.evaluate(() => {
    VideoEncoder.isConfigSupported = async () => ({ supported: false });
  });
  const { name, bytes } = await save(swarm.page, 'Clip');
  expect([name, bytes.toString('latin1', 0, 6)]).toEqual(['swarmscope-a-failure.gif', 'GIF89a']);
});

test("a cancelled or failed export returns to its stop, and none discards the speaker's changes @long", async ({
  swarm,
}) => {
  const { page } = swarm;
  const presenter = await openExport(swarm);
  const dialog = page.getByRole('dialog');
  await button(page, 'Clip').click();
  await expect(dialog.getByRole('progressbar')).not.toHaveAttribute('aria-valuenow', '0');
  await button(page, 'Cancel').click();
  await expect(dialog).toContainText('The export was cancelled.');
  await presenter.expectAt(3);

  await page.evaluate(() => {
    HTMLCanvasElement.prototype.toBlob = (done) => done(null);
  });
  await button(page, 'Pictures').click();
  await expect(dialog.getByRole('alert')).toContainText('The export failed. The browser cannot create an image');
  await presenter.expectAt(3);

  await swarm.run('node1', 'docker node update --availability drain node2');
  await expect(dialog).toContainText('would discard your changes');
  for (const name of ['Pictures', 'Clip']) await expect(button(page, name)).toBeDisabled();
});

test('Escape returns the focus to the button that opened the export @long', async ({ swarm, page }) => {
  await swarm.openRunning('./?scene=scale-up');
  const button = page.getByRole('button', { name: 'Export this scene' });
  await button.click();
  await page.getByRole('button', { name: 'Pictures' }).press('Escape');
  await expect(button).toBeFocused();
});
