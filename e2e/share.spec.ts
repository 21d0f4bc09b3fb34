/** The exports of the share dialog: images, video, terminal recordings, events, a script and a handout. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

async function saved(page: Page, button: string | RegExp): Promise<{ name: string; text: string; bytes: Buffer }> {
  const waiting = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: button }).click();
  const download = await waiting;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString(), bytes };
}

test('a moment exports as images, events, a script, an asciicast and a handout', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service scale -d web=3');
  await swarm.advance(3);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share this moment' });

  const svg = await saved(page, 'SVG image');
  expect(svg.name).toMatch(/^swarmscope-first-swarm-\d+s\.svg$/);
  expect(svg.text).toContain('>node1<');
  expect(svg.text).toContain('Leader');
  expect(svg.text.includes('data:font/woff2;base64,'), 'the fonts are embedded').toBe(true);
  expect(
    await page.evaluate(
      (text) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror') === null,
      svg.text,
    ),
  ).toBe(true);
  const png = await saved(page, 'PNG image');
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
  await dialog.getByRole('button', { name: 'Replay the terminal' }).click();
  await player.getByRole('slider', { name: 'Position' }).press('End');
  await isShown();
  await player.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await dialog
    .getByLabel('Open a session or an asciicast')
    .setInputFiles({ name: cast.name, mimeType: 'application/x-asciicast', buffer: cast.bytes });
  await player.getByRole('slider', { name: 'Position' }).press('End');
  await isShown();
  await player.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Share this moment' }).click();

  await dialog.getByRole('button', { name: 'Bookmark this moment' }).click();
  await dialog.getByRole('textbox', { name: 'Caption of bookmark 1' }).fill('Three <b>tasks</b> & a leader');
  const handout = await saved(page, 'Save a handout of 1 bookmark');
  expect(handout.text).toContain('Three &lt;b&gt;tasks&lt;/b&gt; &amp; a leader');
  expect(handout.text).toContain('src="data:image/png;base64,');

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
    expect((await saved(page, 'PNG image')).bytes.length, view).toBeGreaterThan(20_000);
    await page.keyboard.press('Escape');
  }
});

test('the canvas of a large cluster exports as vector graphics @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?start=150x150');
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const { text } = await saved(page, 'SVG image');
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
  await page.getByRole('dialog').getByRole('button', { name: 'SVG image' }).click();
  release();
  expect(await readFile(await (await waiting).path(), 'utf8')).toContain('Routing mesh');
});

test('a video records the view while the page stays usable @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await page.getByRole('button', { name: 'Record a video' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.getByRole('button', { name: 'Kill node5' }).click();
  for (let second = 0; second < 6; second++) await swarm.advance(1);
  const waiting = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Stop and save' }).click();
  const download = await waiting;
  expect(download.suggestedFilename()).toMatch(/\.webm$/);
  expect((await readFile(await download.path())).length).toBeGreaterThan(5000);
  await expect(page.getByRole('complementary', { name: 'Video recording' })).toBeHidden();
});

test("a browser without WebM records MP4, and an earlier recording's time limit does not end it @long", async ({
  swarm,
}) => {
  const { page } = swarm;
  await page.addInitScript(() => {
    // Not every Chromium has an MP4 encoder, so this recorder only pretends to write one.
    window.MediaRecorder = class extends MediaRecorder {
      static isTypeSupported = (type: string) => type === 'video/mp4';
      constructor(stream: MediaStream, { mimeType }: MediaRecorderOptions = {}) {
        if (mimeType !== 'video/mp4') throw new Error(`${mimeType} is not supported`);
        super(stream);
      }
    };
  });
  await page.clock.install();
  await swarm.open();
  const stop = page.getByRole('button', { name: 'Stop and save' });
  const record = async () => {
    await page.getByRole('button', { name: 'Share this moment' }).click();
    await page.getByRole('button', { name: 'Record a video' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
  };
  await record();
  await page.clock.fastForward(60_000);
  const first = page.waitForEvent('download');
  await stop.click();
  expect((await first).suggestedFilename()).toMatch(/\.mp4$/);

  await record();
  await page.clock.fastForward(61_000);
  await swarm.advance(1);
  await expect(stop).toBeVisible();
  const second = page.waitForEvent('download');
  await page.clock.fastForward(60_000);
  await second;
  await expect(stop).toBeHidden();
});

test('the dialog opens together with its link, so that no button moves under the pointer @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  // Focus is set only once, when the dialog opens.
  await expect(page.getByRole('textbox', { name: 'Link to this moment' })).toBeFocused();
});
