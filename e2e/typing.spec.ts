/** Keys that are meant for the terminal reach it, whatever was clicked last. */
import { expect } from '@playwright/test';
import { showOpen } from './support/open.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 }, permissions: ['clipboard-read', 'clipboard-write'] });

const button = ({ page }: SwarmPage, name: string) => page.getByRole('button', { name, exact: true });

test('Enter, paste and Ctrl+C go to the terminal after a click, and repeat nothing', async ({ swarm }) => {
  const { page } = swarm;
  const terminal = swarm.terminal('node1');
  await swarm.open();
  await terminal.type('echo $((6 * 7))');
  await button(swarm, 'Kill node5').click();
  await expect(button(swarm, 'Start node5')).toBeFocused();
  await page.keyboard.press('Enter');
  await terminal.expectText('\n42');
  expect((await swarm.machine('node5')).power).toBe(false);

  await page.evaluate(() => navigator.clipboard.writeText('sleep 1000'));
  await button(swarm, 'Kill node4').click();
  await page.keyboard.press('ControlOrMeta+v');
  await terminal.expectLastLine(`${terminal.prompt} sleep 1000`);
  await page.keyboard.press('Enter');
  await swarm.view('Overview').click();
  await page.keyboard.press('Control+c');
  await terminal.waitForPrompt();
});

test('a command typed into an open menu closes it and chooses nothing @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.terminal('node1').waitForPrompt();
  await button(swarm, 'More').click();
  await expect(swarm.page.getByRole('menu')).toBeVisible();
  await swarm.page.keyboard.type('docker ps -q\n');
  await swarm.terminal('node1').expectText(/^\w{12}$/m);
  await expect(swarm.page.getByRole('menu').or(swarm.page.getByRole('dialog'))).toHaveCount(0);
  await expect(swarm.terminal('node1').input).toBeFocused();
});

test('a shell that waits for its editor says so @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.terminal('node1').enter('nano a.yml');
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
  await button(swarm, 'Editor').click();
  await button(swarm, 'nano has a file open in the editor.').click();
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
});

test('a long command after a wide table wraps at the visible edge @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 800, height: 650 });
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const overflow = () => terminal.box.locator('../..').evaluate((box) => box.scrollWidth - box.clientWidth);
  await terminal.enter('docker service ps --no-trunc web');
  await swarm.advance(1);
  await terminal.waitForPrompt();
  await expect.poll(overflow).toBeGreaterThan(0);
  await swarm.page.keyboard.insertText(`echo ${'x'.repeat(180)}`);
  await expect.poll(overflow).toBe(0);
});

test('Escape takes no letter with it, and ends a search of the history @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.press('Escape');
  await terminal.type('echo one\n');
  await terminal.expectText('$ echo one\none');
  await terminal.press('Control+r');
  await terminal.type('one');
  await terminal.press('Escape');
  await terminal.type('x');
  await terminal.expectLastLine(/^docker@node1:~\$ echo (xone|onex)$/);
});

test('a command typed into a dialog closes it and chooses nothing @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const openers = [() => swarm.scenarioButton.click(), () => page.keyboard.press('Alt+?')];
  for (const [index, open] of openers.entries()) {
    await swarm.blur();
    await open();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.type(`echo a ${index}\n`);
    await swarm.terminal('node1').expectText(`$ echo a ${index}\na ${index}`);
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
});

test('a dialog that shows a text field gets the letters, even before its code has loaded @long', async ({ swarm }) => {
  const { page } = swarm;
  const letArrive = await swarm.holdBack(/\/palette-dialog-[^/]*\.js$/);
  await swarm.open();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kill node');
  letArrive();
  await expect(page.getByRole('dialog').locator('input')).toHaveValue('kill node');
  await page.keyboard.press('Escape');

  await showOpen(page);
  await page.keyboard.type('services: {}');
  await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue('services: {}');
});

test('a command typed while the chosen scenario forms runs in the new cluster @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.scenarioButton.click();
  await page.getByRole('button', { name: /^Another size/ }).click();
  await page.getByRole('region', { name: 'Large clusters' }).getByRole('button').first().click();
  await page.keyboard.type('docker node ls -q | wc -l\n');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await swarm.advance(1);
  await swarm.terminal('node1').expectText('$ docker node ls -q | wc -l\n50');
});
