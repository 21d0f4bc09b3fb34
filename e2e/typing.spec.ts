/** Keys that are meant for the terminal reach it, whatever was clicked last. */
import { expect } from '@playwright/test';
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
  await page.keyboard.press('Control+v');
  await terminal.expectLastLine(`${terminal.prompt} sleep 1000`);
  await page.keyboard.press('Enter');
  await swarm.view('Overview').click();
  await page.keyboard.press('Control+c');
  await terminal.waitForPrompt();
});

test('a command typed into an open menu closes it and chooses nothing', async ({ swarm }) => {
  await swarm.open();
  await swarm.terminal('node1').waitForPrompt();
  await button(swarm, 'More').click();
  await expect(swarm.page.getByRole('menu')).toBeVisible();
  await swarm.page.keyboard.type('docker ps -q\n');
  await swarm.terminal('node1').expectText(/\$ docker ps -q\n\w{12}/);
  await expect(swarm.page.getByRole('menu').or(swarm.page.getByRole('dialog'))).toHaveCount(0);
  await expect(swarm.terminal('node1').input).toBeFocused();
});

test('a shell that waits for its editor says so', async ({ swarm }) => {
  await swarm.open();
  await swarm.terminal('node1').enter('nano a.yml');
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
  await button(swarm, 'More room for the picture').click();
  await button(swarm, 'nano has a file open in the Editor tab.').click();
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
});

test('a long command after a wide table wraps at the visible edge', async ({ swarm }) => {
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
