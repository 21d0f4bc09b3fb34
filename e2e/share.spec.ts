/** A moment in other forms: pictures, terminals, events, commands for real machines, a handout. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { test } from './swarm-page.ts';

async function saved(page: Page, button: string | RegExp): Promise<{ name: string; text: string; bytes: Buffer }> {
  const waiting = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: button }).click();
  const download = await waiting;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString(), bytes };
}

test('a moment goes along as pictures, events, commands, a cast and a handout', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service scale -d web=3');
  await swarm.advance(3);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share this moment' });

  const svg = await saved(page, 'Stage as SVG');
  expect(svg.name).toMatch(/^swarmscope-first-swarm-\d+s\.svg$/);
  expect(svg.text).toContain('>node1</text>');
  expect(svg.text).toContain('>Leader</text>');
  expect(
    await page.evaluate(
      (text) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror') === null,
      svg.text,
    ),
  ).toBe(true);
  const png = await saved(page, 'Stage as PNG');
  expect(png.bytes.subarray(1, 4).toString()).toBe('PNG');
  expect(png.bytes.length).toBeGreaterThan(10_000);

  const events = JSON.parse((await saved(page, 'Events as JSON')).text) as { events: { kind: string }[] };
  expect(events.events.some(({ kind }) => kind === 'input.command' || kind.startsWith('input.'))).toBe(true);

  const script = await saved(page, 'docker commands for real machines');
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

  // It plays here, too; so does one that came as a file.
  const player = page.getByRole('dialog', { name: 'Terminal of node1' });
  const isShown = () =>
    expect(player.getByRole('listitem').filter({ hasText: 'docker service scale -d web=3' })).not.toHaveCount(0);
  await dialog.getByRole('button', { name: 'Play it' }).click();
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
  await dialog.getByRole('textbox', { name: 'Caption of moment 1' }).fill('Three <b>tasks</b> & a leader');
  const handout = await saved(page, /^Handout of 1 moment/);
  expect(handout.text).toContain('Three &lt;b>tasks&lt;/b> &amp; a leader');
  expect(handout.text).toContain('src="data:image/png;base64,');

  await dialog.getByText('QR code').click();
  await expect(dialog.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
});

for (const lens of ['Raft', 'Network', 'Orchestration'])
  test(`the ${lens} lens is a picture, too`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await page.getByRole('tablist', { name: 'Lens' }).getByRole('tab', { name: lens }).click();
    await swarm.painted();
    await page.getByRole('button', { name: 'Share this moment' }).click();
    const svg = await saved(page, 'Stage as SVG');
    expect(svg.text.match(/<(path|text|rect|line)/g)!.length).toBeGreaterThan(10);
    expect((await saved(page, 'Stage as PNG')).bytes.length).toBeGreaterThan(5000);
  });

test('a picture of a lens that is still on its way waits for it', async ({ swarm }) => {
  const { page } = swarm;
  const letCome = await swarm.holdBack(/\/orchestration-stage-[^/]*\.js$/);
  await swarm.open();
  await swarm.view('Scheduler').click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const waiting = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Stage as SVG' }).click();
  letCome();
  expect(await readFile(await (await waiting).path(), 'utf8')).toContain('Slots of web');
});

test('the dialog comes with its link, so that no button moves under the pointer', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  // The focus is given once, when the dialog opens.
  await expect(page.getByRole('textbox', { name: 'Link to this moment' })).toBeFocused();
});
