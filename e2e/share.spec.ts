/** The exports of the share dialog: images, video, terminal recordings, events and a script. */

import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page } from '@playwright/test';
import { openFile } from './support/open.ts';
import { chooseFormat } from './support/other-format.ts';
import { test } from './support/swarm-page.ts';
import { readVideo } from './support/video-file.ts';

const BUTTONS = ['Save a picture', 'Last 30 seconds'];

async function saved(page: Page, name: string): Promise<{ name: string; text: string; bytes: Buffer }> {
  const waiting = page.waitForEvent('download');
  await (BUTTONS.includes(name) ? page.getByRole('button', { name }).click() : chooseFormat(page, name));
  const download = await waiting;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString(), bytes };
}

const captionLead = (page: Page): Locator => page.locator('[data-caption] [role="status"] b').first();

test('a moment exports as images, events, a script and an asciicast', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service scale -d web=3');
  await swarm.advance(3);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share' });

  const svg = await saved(page, 'SVG image');
  expect(svg.name).toMatch(/^swarmscope-first-swarm-\d+s\.svg$/);
  expect(svg.text).toContain('>node1<');
  expect(svg.text).toContain('Leader');
  expect(/Atkinson[^{}]*data:font\/woff2;base64,/.test(svg.text), 'the fonts are embedded').toBe(true);
  expect(
    await page.evaluate(
      (text) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror') === null,
      svg.text,
    ),
  ).toBe(true);
  const png = await saved(page, 'Save a picture');
  expect(png.bytes.subarray(1, 4).toString()).toBe('PNG');
  expect(png.bytes.length).toBeGreaterThan(10_000);

  const events = JSON.parse((await saved(page, 'Events as JSON')).text) as { events: { kind: string }[] };
  expect(events.events.some(({ kind }) => kind === 'input.command' || kind.startsWith('input.'))).toBe(true);

  const script = await saved(page, 'Script for real Docker hosts');
  expect(script.text).toContain('docker swarm init --advertise-addr 192.168.99.101');
  expect(script.text).toMatch(
    /docker service create -d --name web --replicas 3 --publish published=80,target=80 .*nginx/,
  );

  const cast = await saved(page, 'Terminal as asciicast');
  const [header, ...lines] = cast.text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  expect(header).toMatchObject({ version: 2, title: 'node1' });
  expect(lines.map((line) => (line as string[])[2]).join('')).toContain('docker service scale -d web=3');

  // The recording plays in the page, also after it was saved and opened again.
  const player = page.getByRole('dialog', { name: 'Terminal of node1' });
  const isShown = () =>
    expect(player.getByRole('listitem').filter({ hasText: 'docker service scale -d web=3' })).not.toHaveCount(0);
  await chooseFormat(page, 'Replay the terminal');
  await player.getByRole('slider', { name: 'Position' }).press('End');
  await isShown();
  await player.getByRole('button', { name: 'Close' }).click();
  await openFile(page, { name: cast.name, text: cast.bytes.toString() });
  await player.getByRole('slider', { name: 'Position' }).press('End');
  await isShown();
  await player.getByRole('button', { name: 'Close' }).click();

  await page.getByRole('button', { name: 'Share this moment' }).click();
  await dialog.getByText('QR code').click();
  await expect(dialog.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
});

test('every view exports as PNG and SVG @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  await swarm.open();
  for (const view of ['Application', 'Raft', 'Network', 'Scheduler'] as const) {
    await swarm.view(view).click();
    await page.getByRole('button', { name: 'Share this moment' }).click();
    expect((await saved(page, 'SVG image')).text, view).toContain(view === 'Raft' ? 'node1' : 'web');
    expect((await saved(page, 'Save a picture')).bytes.length, view).toBeGreaterThan(20_000);
    await page.keyboard.press('Escape');
  }
});

test('a picture has its caption, no controls, and one layout in any window @long', async ({ swarm, context }) => {
  await swarm.open();
  await swarm.page.getByRole('button', { name: 'Share this moment' }).click();
  const { text } = await saved(swarm.page, 'SVG image');
  const viewer = await context.newPage();
  await viewer.route('**/view.svg', (route) => route.fulfill({ contentType: 'image/svg+xml', body: text }));
  await viewer.goto('view.svg');
  await viewer.setViewportSize({ width: 400, height: 400 });
  const buttonSizes = (page: Page): Promise<number[][]> =>
    page.locator('#stage button').evaluateAll((all) => all.map((one) => [one.clientWidth, one.clientHeight]));
  await expect.poll(() => buttonSizes(viewer)).toEqual(await buttonSizes(swarm.page));
  await expect(captionLead(viewer)).toBeVisible();
  await expect(viewer.locator('[data-fact]', { hasText: 'nginx:' })).toBeVisible();
  await expect(viewer.locator('[data-clients] h2 .lucide')).toBeVisible();
  const controls = (page: Page): Locator =>
    page.locator('input, button[data-control]:not([data-fact])').filter({ visible: true });
  await expect(controls(swarm.page)).not.toHaveCount(0);
  await expect(controls(viewer)).toHaveCount(0);
});

test('an image has the positions of the marks while time runs @long', async ({ swarm, page }) => {
  await swarm.openRunning();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const transformsIn = (svg: string): string[] => {
    const image = new DOMParser().parseFromString(svg, 'image/svg+xml');
    return [...image.querySelectorAll<HTMLElement>('[data-marks] > div')].map(({ style }) => style.transform);
  };
  // Only a gliding mark has a matrix, and some moments have none.
  await expect
    .poll(async () => page.evaluate(transformsIn, (await saved(page, 'SVG image')).text))
    .toContainEqual(expect.stringContaining('matrix('));
});

test('the canvas of a large cluster exports as vector graphics @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?start=150x150');
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const { text } = await saved(page, 'SVG image');
  expect(text).toContain(await captionLead(page).innerText());
  expect(text.includes('foreignObject')).toBe(false);
  expect(text.match(/<(path|text|rect)/g)!.length).toBeGreaterThan(40);
});

test('an export waits for a view that is still loading @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(/\/network-view-[^/]*\.js$/);
  await swarm.open();
  await swarm.view('Network').click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const waiting = page.waitForEvent('download');
  await chooseFormat(page, 'SVG image');
  release();
  expect(await readFile(await (await waiting).path(), 'utf8')).toContain('Load balancer for web');
});

async function openVideoExport(page: Page): Promise<void> {
  for (const name of ['Share this moment', 'Save a video']) await page.getByRole('button', { name }).click();
}

test('a video has a frame for every 40 ms of the past, and is an MP4 also without H.264 @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.advance(2);
  await page.evaluate(async () => {
    const { time } = window.swarmscope;
    await time.look((await time.look(0)) + 1);
    VideoEncoder.isConfigSupported = async ({ codec }) => ({ supported: !codec.startsWith('avc') });
  });
  const { now, eventCount } = await swarm.snapshot();
  await openVideoExport(page);
  const { name, bytes } = await saved(page, 'Last 30 seconds');
  expect(name).toMatch(/\.mp4$/);
  // The recording's first second, and a rest of 4 s.
  expect(await readVideo(bytes)).toEqual({ codec: 'vp9', perSecond: 25, frames: 25 + 100 });
  expect(await swarm.snapshot()).toMatchObject({ now, eventCount });
});

test('a video shows the clock, and says when it skips and when it is slowed @long', async ({ swarm, page }) => {
  test.slow();
  await swarm.open();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await swarm.advance(40);
  const drawn = await page.evaluateHandle(() => {
    const texts: string[] = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => void texts.push(text);
    return texts;
  });
  await openVideoExport(page);
  await page.getByRole('button', { name: 'Latest action' }).click();
  for (const line of [/0:\d\d\.\d{3} Skipping a wait ×[1-9]/, /0:\d\d\.\d{3} Slow motion ×0\./])
    await expect.poll(async () => (await drawn.jsonValue()).join(' '), { timeout: 80_000 }).toMatch(line);
});

test("a story's video shows its progress, and Cancel returns to the live end @long", async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Kill node5' }).click();
  await swarm.advance(40);
  const { now, eventCount } = await swarm.snapshot();
  await openVideoExport(page);
  const dialog = page.getByRole('dialog', { name: 'Save a video' });
  await dialog.getByRole('button', { name: 'Latest action' }).click();
  await expect(dialog.getByRole('progressbar')).not.toHaveAttribute('aria-valuenow', '0');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toContainText('The export was cancelled.');
  expect(await swarm.snapshot()).toMatchObject({ now, eventCount });
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Save a video' })).toBeFocused();
});

test('the dialog opens together with its link, so that no button moves under the pointer @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  // Focus is set only once, when the dialog opens.
  await expect(page.getByRole('textbox', { name: 'Link to this cluster' })).toBeFocused();
});
