/** The Share dialog: its list of the user's own text, and the pictures and videos that it saves. */
import type { Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { savedBy, savedByButton } from '../support/downloads.ts';
import { chooseFormat } from '../support/other-format.ts';
import { readVideo } from '../support/video-file.ts';
import { button, expect, test } from './warm-page.ts';

const PASSWORD = 'Vq7typed';

const openShare = (page: Page): Promise<void> => button(page, 'Share this moment').click();
const savedSvg = async (page: Page): Promise<string> =>
  (await savedBy(page, () => chooseFormat(page, 'SVG image'))).text;

test('without own text, the dialog opens together with its link', async ({ swarm, page }) => {
  await swarm.show();
  await openShare(page);
  await expect(page.getByRole('textbox', { name: 'Link to this cluster' })).toBeFocused();
});

test('the list shows ticked text as it leaves, and its buttons stay in sight at every size', async ({
  swarm,
  page,
}) => {
  await swarm.show({ start: '1+0' });
  await swarm.run('node1', `(echo 'key ${PASSWORD};'; seq 60) > app.conf; docker config create app app.conf`);
  await swarm.run('node1', `docker service create -d --name app --config app -e KEY=${PASSWORD} nginx`);
  await openShare(page);
  const files = page.getByRole('region', { name: 'Files' });
  await expect(files).toContainText(/key placeholder\d;[\s\S]*60/);
  await page.getByRole('checkbox', { name: 'The variable KEY' }).check();
  await expect(files).toContainText(`key ${PASSWORD};`);
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  await swarm.setTheme('dark');
  for (const size of [
    { width: 683, height: 325 },
    { width: 390, height: 844 },
  ]) {
    await swarm.resize(size);
    for (const name of ['Share without my text', 'Share with the ticked text'])
      await expect(button(page, name)).toBeInViewport({ ratio: 1 });
    expect(await page.getByRole('dialog').evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
  }
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
});

test('every view exports as PNG and SVG', async ({ swarm, page }) => {
  await swarm.show();
  for (const view of ['Application', 'Raft', 'Network', 'Scheduler'] as const) {
    await swarm.view(view).click();
    await openShare(page);
    expect(await savedSvg(page), view).toContain(view === 'Raft' ? 'node1' : 'web');
    expect((await savedByButton(page, 'Save a picture')).bytes.length, view).toBeGreaterThan(20_000);
    await page.keyboard.press('Escape');
  }
});

test('the canvas of a large cluster exports as vector graphics', async ({ swarm, page }) => {
  await swarm.show({ start: '150x150' });
  await openShare(page);
  const text = await savedSvg(page);
  expect(text.includes('foreignObject')).toBe(false);
  expect(text.match(/<(path|text|rect)/g)!.length).toBeGreaterThan(40);
});

test('a picture and a video have a placeholder where the caption quotes a password', async ({ swarm, page }) => {
  test.slow();
  await swarm.show({ start: '1+0' });
  const crashing = `-e TOKEN=${PASSWORD} alpine sh -c 'echo error: bad $TOKEN; exit 1'`;
  await swarm.run('node1', `docker service create -d --name app --restart-delay 100ms ${crashing}`);
  await swarm.advance(4);
  await expect(page.locator('[data-caption]')).toContainText(PASSWORD);
  // Each frame is decoded from an address that holds its markup.
  const quotes = await page.evaluateHandle(() => {
    const found: string[] = [];
    const { decode } = HTMLImageElement.prototype;
    HTMLImageElement.prototype.decode = function () {
      found.push(...(this.src.match(/(?<=bad%20)\w+/g) ?? []));
      return decode.call(this);
    };
    return found;
  });
  const drawn = (): Promise<string[]> => quotes.evaluate((found) => [...new Set(found.splice(0))]);
  const { now, eventCount } = await swarm.snapshot();
  await openShare(page);
  await button(page, 'Share with the ticked text').click();
  await savedByButton(page, 'Save a picture');
  expect(await drawn()).toEqual([expect.stringMatching(/^placeholder\d$/)]);
  await button(page, 'Save a video').click();
  const { name, bytes } = await savedByButton(page, 'Last 30 seconds');
  expect(await drawn()).toEqual([expect.stringMatching(/^placeholder\d$/)]);
  expect([name.slice(-4), (await readVideo(bytes)).perSecond]).toEqual(['.mp4', 25]);
  expect(await swarm.snapshot()).toMatchObject({ now, eventCount });
});
