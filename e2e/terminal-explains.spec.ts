/** The terminal explains itself: it marks and repairs a wrong word, says what words mean, and describes flags. */
import { expect, type Page } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';
import type { TerminalPane } from './support/terminal-pane.ts';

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

test.use({ viewport: { width: 1366, height: 650 } });

test('a wrong word is marked, Tab takes the repaired line, and pointing and F1 say what words mean', async ({
  swarm,
  page,
}) => {
  await swarm.open();
  const terminal = swarm.terminal('node1');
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

test("Tab's list describes the everyday flags first, and the others next @long", async ({ swarm }) => {
  await swarm.open();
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

test('pointing and F1 say what a key of a stack file means @long', async ({ swarm, page }) => {
  await swarm.open();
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

test.describe('on a phone', () => {
  test.use({ viewport: phoneSize, hasTouch: true, colorScheme: 'dark' });

  test('a tap takes the repaired line, and says what a flag means @long', async ({ swarm, page }) => {
    await swarm.open();
    const terminal = await swarm.openTerminal('node1');
    await terminal.type('docker service update --force wbe');
    await terminal.press('Enter');
    await swarm.advance(1);
    await expect(offer(page)).toBeVisible();
    await offer(page).tap();
    await expect.poll(async () => (await terminal.lines()).slice(-2).join('')).toMatch(/--force ?web$/);
    await page.touchscreen.tap(...(await middleOf(terminal, 'service')));
    await expect(page.getByRole('tooltip')).toContainText('The swarm runs it as tasks');
  });
});
