/** Each host's terminal: its width, its keys, its links, and the words that it explains. */

import type { SwarmPage } from '../support/swarm-page.ts';
import type { TerminalPane } from '../support/terminal-pane.ts';
import { button, expect, test } from './warm-page.ts';

/** Types a command and advances time for it to run. */
async function runTyped(swarm: SwarmPage, terminal: TerminalPane, command: string, seconds = 1): Promise<void> {
  await terminal.enter(command);
  await swarm.advance(seconds);
  await terminal.waitForPrompt();
}

test('each host has a terminal of its own', async ({ swarm }) => {
  await swarm.show();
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

test('names link to objects in the view and back, and a URL opens the simulated browser', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.show();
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

test('the examples of help work', async ({ swarm }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');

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

test('a long command after a wide table wraps at the visible edge', async ({ swarm }) => {
  await swarm.show({ size: { width: 800, height: 650 } });
  const terminal = await swarm.openTerminal('node1');
  const overflow = () => terminal.box.locator('../..').evaluate((box) => box.scrollWidth - box.clientWidth);
  await terminal.enter('docker service ps --no-trunc web');
  await swarm.advance(1);
  await terminal.waitForPrompt();
  await expect.poll(overflow).toBeGreaterThan(0);
  await swarm.page.keyboard.insertText(`echo ${'x'.repeat(180)}`);
  await expect.poll(overflow).toBe(0);
});

test('Escape takes no letter with it, and ends a search of the history', async ({ swarm }) => {
  await swarm.show();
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

test('a shell that waits for its editor says so', async ({ swarm }) => {
  await swarm.show();
  await swarm.terminal('node1').enter('nano a.yml');
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
  await button(swarm.page, 'Editor').click();
  await button(swarm.page, 'nano has a file open in the editor.').click();
  await expect(swarm.page.locator('.cm-content')).toBeFocused();
});

test("Tab's list describes the everyday flags first, and the others next", async ({ swarm }) => {
  await swarm.show();
  const terminal = swarm.terminal('node1');
  await terminal.waitForPrompt();
  await terminal.type('docker service update --');
  await terminal.press('Tab');
  await terminal.press('Tab');
  await swarm.advance(0.1);
  await terminal.expectText(/^--image +Image of the service/m);
  await terminal.expectText(/and \d+ more: press Tab again/);
  await terminal.press('Tab');
  await terminal.expectText('--workdir');
});

test('pointing and F1 say what a key of a stack file means', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter(
    `printf 'services:\\n  a:\\n    image: nginx\\n    deploy:\\n      replicas: 2' >s.yml; edit s.yml`,
  );
  await swarm.advance(0.1);
  const editor = page.locator('.cm-editor');
  await editor.getByText('deploy', { exact: true }).hover();
  await expect(editor.getByRole('status')).toContainText('How the swarm runs the service');
  await editor.locator('.cm-line').last().click();
  await page.keyboard.press('F1');
  await expect(editor.getByRole('status')).toContainText('Number of tasks');
});

test('a built stand-in is announced and marked, and refuses a port that it does not expose', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.show();
  const dockerfile = String.raw`FROM eclipse-temurin:21\nEXPOSE 8080\nCMD ["java", "-jar", "/shop.jar"]\n`;
  const { screen } = await swarm.run('node1', `printf '${dockerfile}' > Dockerfile; docker build -t shop .`);
  expect(screen).toContain('a stand-in will play this image');
  await swarm.run('node1', 'docker service create -d --name shop -p 9000:80 --constraint node.hostname==node1 shop');
  await swarm.advance(30);
  const marks = page.locator('#stage').getByRole('img', { name: /^A stand-in/ });
  await expect(marks).toHaveCount(1);
  await expect(page.locator('[data-tile]', { has: page.getByRole('img', { name: /^A stand-in/ }) })).toContainText(
    'shop',
  );
  await swarm.run('node1', 'curl -s node1:9000');
  await expect(page.getByText(/because of EXPOSE in your Dockerfile/).first()).toBeVisible();
});

test('without machines, the forms and buttons address a node of the swarm', async ({ swarm, page }) => {
  await swarm.show({ start: 'laptop' });
  await swarm.run('laptop', 'docker-machine create m1');
  await swarm.run('m1', 'docker swarm init --advertise-addr eth1 || docker swarm init');
  await swarm.run('m1', 'docker service create -q --name web -p 8080:80 nginx:1.26');
  await swarm.view('Network').click();
  await expect.soft(page.getByRole('button', { name: /^to \w+:8080/ })).toHaveText('to m1:8080');
  await swarm.openBrowser();
  await expect.soft(page.getByLabel('Address', { exact: true })).toHaveAttribute('placeholder', 'http://m1:8080/');
  await expect(page.getByLabel('Load target')).toHaveValue('http://m1:8080/');
  await page.getByLabel('All nodes').check();
  await page.getByRole('button', { name: 'Start load' }).click();
  await swarm.advance(2);
  await expect(page.getByRole('list', { name: 'Responses by container' })).toHaveText(/^web\.1\d+$/);
});
