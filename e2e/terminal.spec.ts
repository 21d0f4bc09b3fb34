/**
 * The terminals: bash-style line editing, Docker's messages, output that redraws in place, and one terminal per host.
 */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';
import type { TerminalPane } from './support/terminal-pane.ts';

/** Types a command and advances time for it to run. */
async function runTyped(swarm: SwarmPage, terminal: TerminalPane, command: string, seconds = 1): Promise<void> {
  await terminal.enter(command);
  await swarm.advance(seconds);
  await terminal.waitForPrompt();
}

test('the arrows and Ctrl-R recall history, Ctrl-C cancels a line, and Ctrl-L clears the screen @long', async ({
  swarm,
}) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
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

test('Tab completes commands, flags and object names, and a second Tab lists them', async ({ swarm }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const completed = async (typed: string, line: string) => {
    await terminal.type(typed);
    await terminal.press('Tab');
    await swarm.advance(0.1);
    await terminal.expectLastLine(`${terminal.prompt} ${line}`);
    await terminal.press('Control+u');
    await terminal.waitForPrompt();
  };
  await completed('docker serv', 'docker service');
  await completed('docker service crea', 'docker service create');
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

test('pasted lines run in order, and selected text is copied @long', async ({ swarm, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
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

test('each host has a terminal of its own @long', async ({ swarm }) => {
  await swarm.open();
  const first = await swarm.openTerminal('node1');
  await runTyped(swarm, first, 'here=one; echo $HOSTNAME $here');
  await first.expectText('node1 one');
  const worker = await swarm.openTerminal('node4');
  await runTyped(swarm, worker, 'echo "$HOSTNAME [$here]"');
  await worker.expectText('node4 []');
  await runTyped(swarm, worker, 'docker node ls');
  await worker.expectText('This node is not a swarm manager.');
  // A half-typed line survives switching hosts.
  await worker.type('half a l');
  await swarm.openTerminal('node1');
  await first.expectText('node1 one');
  await swarm.openTerminal('node4');
  await worker.expectLastLine(`${worker.prompt} half a l`);
});

test('a terminal takes the width of its panel @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.press('Control+l');
  const long = `echo ${Array.from({ length: 30 }, (_, index) => `w${index + 10}`).join(' ')}`;
  await terminal.type(long);
  await terminal.expectLastLine(`${terminal.prompt} ${long}`);
  await page.setViewportSize({ width: 1000, height: 900 });
  await expect.poll(async () => (await terminal.lines()).length).toBeGreaterThan(1);
  expect((await terminal.lines()).join(' ').replaceAll(/ +/g, '')).toBe(
    `${terminal.prompt}${long}`.replaceAll(' ', ''),
  );
  await page.setViewportSize({ width: 1440, height: 900 });
  await terminal.expectLastLine(`${terminal.prompt} ${long}`);

  const rows = () => terminal.box.locator('.xterm-rows > div').count();
  const before = await rows();
  const line = page.getByRole('separator', { name: 'Height of the terminal' });
  await line.focus();
  for (let press = 0; press < 5; press++) await page.keyboard.press('ArrowUp');
  await expect.poll(rows).toBeGreaterThan(before);
  for (let press = 0; press < 30; press++) await page.keyboard.press('ArrowDown');
  await expect(terminal.box).toBeHidden();
  await swarm.raiseTerminal();
  await terminal.expectLastLine(`${terminal.prompt} ${long}`);
});

test('when its node dies, the terminal moves to a live manager and takes the unfinished line along @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open();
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

test('the first prompt mentions help, whose examples work @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.expectText('Type a docker command, or help for examples.');
  await runTyped(swarm, terminal, 'help');
  const examples = (await terminal.lines())
    .map((line) => /^((?:docker|curl)\S* .*?) {2,}/.exec(line)?.[1])
    .filter((line) => line && !line.includes('FILE'));
  expect(examples).toHaveLength(6);
  // In reverse, so that the request is sent before the node is killed.
  for (const example of examples.toReversed()) {
    const { exit, screen } = await swarm.run('node1', example.replace(/ (scale|update) /, ' $1 -d '));
    expect(exit, `${example}: ${screen}`).toBe(0);
    await swarm.advance(5);
  }
});

test('names link to objects in the view and back, and a URL opens the simulated browser @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await runTyped(swarm, terminal, 'docker node ls');
  await runTyped(swarm, terminal, 'echo http://node2/');

  /** The middle of a word on the screen. */
  const place = (text: string) =>
    terminal.box.evaluate((element, wanted) => {
      const rows = [...element.querySelectorAll('.xterm-rows > div')];
      const row = rows.findLast((one) => one.textContent.replaceAll('\u00a0', ' ').includes(wanted))!;
      const at = row.textContent.replaceAll('\u00a0', ' ').indexOf(wanted);
      const boxOf = (index: number) => {
        let left = index;
        const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
        while (walker.nextNode()) {
          const node = walker.currentNode as Text;
          if (left < node.length) {
            const range = document.createRange();
            range.setStart(node, left);
            range.setEnd(node, left + 1);
            return range.getBoundingClientRect();
          }
          left -= node.length;
        }
        throw new Error(`no ${wanted}`);
      };
      const box = boxOf(at + Math.floor(wanted.length / 2));
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    }, text);
  const name = await place('node4');
  await page.mouse.move(name.x - 3, name.y);
  await page.mouse.move(name.x, name.y);
  await expect(terminal.box.locator('.xterm-screen.xterm-cursor-pointer')).toBeVisible();
  await page.mouse.click(name.x, name.y);
  await expect(swarm.selected).toHaveText(/node4/);

  await swarm.selectButton('node5, ').hover();
  const marked = async () =>
    (
      await terminal.box
        .locator('.xterm-rows span[style*="background-color"][style*="; color"], .xterm-rows span[style*=";color:"]')
        .allTextContents()
    ).join('');
  await expect.poll(marked).toMatch(/^[0-9a-z]{25}node5$/);
  await page.mouse.move(5, 5);
  await expect.poll(marked).toBe('');

  const link = await place('http://node2/');
  await page.mouse.move(link.x - 3, link.y);
  await page.mouse.move(link.x, link.y);
  await page.mouse.click(link.x, link.y);
  await swarm.advance(2);
  await expect(swarm.browserButton).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('textbox', { name: 'Address' })).toHaveValue('http://node2:80/');
});

test('reopening a session keeps its last command in sight @long', async ({ swarm, page }) => {
  await swarm.openRunning();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service scale -d web=2');
  await terminal.expectText('web scaled to 2');
  for (let round = 0; round < 3; round++) {
    await swarm.run('node2', `docker node update --label-add round=${round} node2`);
    await page.evaluate(() => window.swarmscope.share());
    await page.reload();
    await terminal.expectText(/web=2\nweb scaled to 2\nCluster restored\.\ndocker@node1:~\$$/);
  }
});
