/** The terminal edits lines as bash does, explains its words, and gets its keys whatever was clicked last. */
import { expect, type Page } from '@playwright/test';
import { type SwarmPage, test } from '../support/swarm-page.ts';
import type { TerminalPane } from '../support/terminal-pane.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Types a command and advances time for it to run. */
async function runTyped(swarm: SwarmPage, terminal: TerminalPane, command: string, seconds = 1): Promise<void> {
  await terminal.enter(command);
  await swarm.advance(seconds);
  await terminal.waitForPrompt();
}

const offer = (page: Page) => page.getByRole('button', { name: /^Take the repaired line/ });

/** Returns the middle of the last occurrence of a word on the screen. */
async function middleOf(terminal: TerminalPane, word: string): Promise<[number, number]> {
  await terminal.expectText(word);
  return terminal.box.locator('.xterm-rows').evaluate((rows, wanted) => {
    const node = [...rows.querySelectorAll('span')].findLast((span) => span.textContent.includes(wanted)).firstChild;
    const range = new Range();
    range.setStart(node, node.textContent.indexOf(wanted));
    range.setEnd(node, range.startOffset + wanted.length);
    const { x, y, width, height } = range.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  }, word);
}

const button = ({ page }: SwarmPage, name: string) => page.getByRole('button', { name, exact: true });

test('lines are recalled, completed, pasted and repaired', async ({ swarm, page }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');

  await test.step('the arrows and Ctrl-R recall history, Ctrl-C cancels a line, and Ctrl-L clears the screen', async () => {
    await runTyped(swarm, terminal, 'echo first');
    await runTyped(swarm, terminal, 'docker service ls -q');
    await runTyped(swarm, terminal, 'echo third');

    await terminal.press('ArrowUp');
    await terminal.press('ArrowUp');
    await terminal.expectLastLine(`${terminal.prompt} docker service ls -q`);
    await terminal.press('ArrowDown');
    await terminal.expectLastLine(`${terminal.prompt} echo third`);
    await terminal.press('Control+c');
    await terminal.expectText(`${terminal.prompt} echo third^C`);
    await terminal.waitForPrompt();

    await terminal.press('Control+r');
    await terminal.type('fir');
    await terminal.expectLastLine("(reverse-i-search)`fir': echo first");
    await terminal.press('Enter');
    await expect.poll(async () => (await terminal.lines()).filter((line) => line === 'first')).toHaveLength(2);

    await terminal.type('not yet');
    await terminal.press('Control+l');
    await expect.poll(() => terminal.lines()).toEqual([`${terminal.prompt} not yet`]);
    await terminal.press('Home');
    await terminal.type('echo ');
    await terminal.press('Control+e');
    await terminal.press('Control+w');
    await terminal.type('now');
    await runTyped(swarm, terminal, '');
    expect(await terminal.lines()).toEqual([`${terminal.prompt} echo not now`, 'not now', terminal.prompt]);
  });

  await test.step('Tab completes commands, flags and object names, and a second Tab lists them', async () => {
    const completed = async (typed: string, line: string) => {
      await terminal.type(typed);
      await terminal.press('Tab');
      await swarm.advance(0.1);
      await terminal.expectLastLine(`${terminal.prompt} ${line}`);
      await terminal.press('Control+u');
      await terminal.waitForPrompt();
    };
    await completed('docker serv', 'docker service');

    await completed('docker service create --repl', 'docker service create --replicas');
    await completed('docker service ps w', 'docker service ps web');

    await terminal.type('docker node inspect n');
    await terminal.press('Tab');
    await swarm.advance(0.1);
    await terminal.expectLastLine(`${terminal.prompt} docker node inspect node`);
    await terminal.press('Tab');
    await terminal.press('Tab');
    await swarm.advance(0.1);
    await terminal.expectText(/^node1 +node2 +node3 +node4 +node5$/m);
  });

  await terminal.press('Control+u');
  await test.step('pasted lines run in order, and selected text is copied', async () => {
    await swarm.page.evaluate(() => navigator.clipboard.writeText('echo one\necho two && \\\n  echo three\necho four'));
    await terminal.press('ControlOrMeta+v');
    await terminal.expectLastLine('echo four');
    await terminal.press('Enter');
    await swarm.advance(1);
    await expect
      .poll(async () => (await terminal.lines()).slice(-5))
      .toEqual(['one', 'two', 'three', 'four', terminal.prompt]);

    const word = await terminal.box.locator('.xterm-rows > div', { hasText: /^four/ }).boundingBox();
    await swarm.page.mouse.dblclick(word!.x + 12, word!.y + word!.height / 2);
    await terminal.press('ControlOrMeta+c');
    await expect.poll(() => swarm.page.evaluate(() => navigator.clipboard.readText())).toBe('four');
    // Command+C leaves the selection, which the first Ctrl+C then clears.
    if (process.platform === 'darwin') await terminal.press('Control+c');
    await terminal.press('Control+c');
    await terminal.expectText(`${terminal.prompt} ^C`);
  });

  await test.step('a wrong word is marked, Tab takes the repaired line, and pointing and F1 say what words mean', async () => {
    await terminal.waitForPrompt();
    await terminal.enter('docker node lss');
    await swarm.advance(1);
    await terminal.waitForPrompt();
    await expect(offer(page)).toHaveAccessibleName(/: docker node ls$/);
    const mark = page.locator('[data-wrong-word]');
    await expect(mark).toHaveCount(1);
    await terminal.press('Tab');
    await terminal.expectLastLine(`${terminal.prompt} docker node ls`);
    await expect(offer(page)).toBeHidden();

    await terminal.press('F1');
    await expect(page.getByRole('tooltip')).toContainText('ls: ');
    await terminal.press('F1');
    await expect(page.getByRole('tooltip')).toContainText('either a manager or a worker');
    await terminal.press('Enter');
    await swarm.advance(1);
    await terminal.waitForPrompt();
    await expect(mark).toHaveCount(0);
    await expect(async () => {
      await page.mouse.move(...(await middleOf(terminal, 'AVAILABILITY')), { steps: 3 });
      await expect(page.getByRole('tooltip')).toContainText('may give the node tasks', { timeout: 2000 });
    }).toPass();
  });
});

test('keys reach the terminal past buttons, menus and dialogs, and when its node dies', async ({ swarm, page }) => {
  await swarm.open();

  await test.step('Enter, paste and Ctrl+C go to the terminal after a click, and repeat nothing', async () => {
    const terminal = swarm.terminal('node1');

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

  await test.step('a command typed into an open menu closes it and chooses nothing', async () => {
    await swarm.terminal('node1').waitForPrompt();
    await button(swarm, 'More').click();
    await expect(swarm.page.getByRole('menu')).toBeVisible();
    await swarm.page.keyboard.type('docker ps -q\n');
    await swarm.terminal('node1').expectText(/^\w{12}$/m);
    await expect(swarm.page.getByRole('menu').or(swarm.page.getByRole('dialog'))).toHaveCount(0);
    await expect(swarm.terminal('node1').input).toBeFocused();
  });

  await test.step('a command typed into a dialog closes it and chooses nothing', async () => {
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

  await test.step('when its node dies, the terminal moves to a live manager and takes the unfinished line along', async () => {
    const first = await swarm.openTerminal('node1');
    await first.type('docker no');
    await first.expectLastLine(`${first.prompt} docker no`);
    await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
    const second = swarm.terminal('node2');
    await second.expectText('node1 went down, so this terminal moved to node2.');
    await expect(second.input).toBeFocused();
    await swarm.advance(30);
    await page.keyboard.type('de ls\n');
    await swarm.advance(1);
    await second.expectText(/node1 .* Unreachable/);

    await swarm.hostButton.click();
    await expect(page.getByRole('menuitemradio', { name: 'node1' })).toBeDisabled();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Start node1' }).click();
    await swarm.advanceUntil('node1 is on', ({ machines }) => machines[0].power, 10);
    await expect(swarm.hostButton).toHaveText('node2');
    await swarm.openTerminal('node1');
  });
});
