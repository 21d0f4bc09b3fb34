/** Share: the user's own text, the link in another page, and the exports. */
import { expect, type Page } from '@playwright/test';
import { type Saved, savedBy, savedByButton } from '../support/downloads.ts';
import { openFile } from '../support/open.ts';
import { chooseFormat } from '../support/other-format.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

const PASSWORD = 'Vq7typed';

const saved = (page: Page, format: string): Promise<Saved> => savedBy(page, () => chooseFormat(page, format));

test('own text leaves only once it is seen and ticked, and the recipient is told of the rest', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter(`docker service create -d --name pinger -e DB_PASSWORD=${PASSWORD} alpine ping docker.com`);
  await swarm.advance(10);
  await swarm.view('Raft').click();
  const share = page.getByRole('button', { name: 'Share this moment' });
  const dialog = page.getByRole('dialog', { name: 'Share' });
  const link = dialog.getByLabel('Link to this cluster');
  await share.click();
  await expect(dialog.getByRole('region', { name: 'Commands' })).toContainText('ping docker.com');
  await expect(dialog.getByRole('status')).toHaveText(
    "With the ticked text, the recipient's services run as yours do.",
  );
  await expect(dialog).not.toContainText(PASSWORD);
  await expect(link).toBeHidden();
  await dialog.getByRole('button', { name: 'Show: The variable DB_PASSWORD' }).click();
  await expect(dialog).toContainText(PASSWORD);

  await dialog.getByRole('button', { name: 'Share without my text' }).click();
  await expect(dialog).toContainText('pinger runs 0/1 tasks for the recipient, and 1/1 here.');
  expect((await savedByButton(page, 'Download as a file')).text).not.toMatch(/docker\.com|Vq7/);
  await dialog.getByRole('button', { name: 'Choose again' }).click();
  await dialog.getByRole('checkbox', { name: 'The command of pinger' }).check();
  await dialog.getByRole('button', { name: 'Share with the ticked text' }).click();
  const address = await link.inputValue();
  // The choice holds until the text changes.
  await page.keyboard.press('Escape');
  await share.click();
  await expect(link).toHaveValue(address);
  await page.keyboard.press('Escape');

  const other = new SwarmPage(await context.newPage());
  await other.openRunning(address);
  await expect(other.page.getByRole('region', { name: 'What the sender has withheld' })).toHaveText(
    'The variable DB_PASSWORD',
  );
  await expect(other.view('Raft')).toHaveAttribute('aria-selected', 'true');
  for (const each of [swarm, other]) await each.advance(20);
  expect((await other.snapshot()).tasks).toEqual((await swarm.snapshot()).tasks);
  expect((await other.run('node1', 'docker service inspect pinger')).screen).toContain('DB_PASSWORD=placeholder');
  expect(other.errors).toEqual([]);

  await swarm.run('node1', 'docker service update -d --env-add COLOR=mauve pinger');
  await share.click();
  await expect(dialog.getByRole('checkbox', { name: 'The variable COLOR' })).not.toBeChecked();
  await expect(link).toBeHidden();
});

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
  const png = await savedByButton(page, 'Save a picture');
  expect(png.bytes.subarray(1, 4).toString()).toBe('PNG');
  expect(png.bytes.length).toBeGreaterThan(10_000);

  const events = JSON.parse((await saved(page, 'Events as JSON')).text) as { events: { kind: string }[] };
  expect(events.events.some(({ kind }) => kind === 'input.command' || kind.startsWith('input.'))).toBe(true);

  const script = await saved(page, 'Script for real Docker hosts');
  expect(script.text).toContain('docker swarm init --advertise-addr 192.168.99.101');
  expect(script.text).toMatch(
    /docker service create -d --name web --replicas 3 --publish published=80,target=80 .*nginx/,
  );

  await chooseFormat(page, 'Terminal as asciicast');
  await expect(page.getByRole('dialog', { name: 'Save the terminal of node1' })).toContainText(
    'docker service scale -d web=3',
  );
  const cast = await savedByButton(page, 'Save the recording');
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
