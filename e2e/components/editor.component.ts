/** The editor that `nano` and `vi` open, and files that are dropped on a terminal. */
import type { Page } from '@playwright/test';
import { axeFindings } from '../support/axe.ts';
import type { TerminalPane } from '../support/terminal-pane.ts';
import { expect, test, type WarmPage } from './warm-page.ts';

const stack = `services:
  web:
    image: nginx:1.26
    deploy:
      replicas: 2
`;

/** Starts an editor from the prompt and waits until its text has the focus. */
async function edit(swarm: WarmPage, terminal: TerminalPane, command: string): Promise<ReturnType<typeof textOf>> {
  await terminal.enter(command);
  await swarm.advance(0.1);
  const text = textOf(swarm.page);
  await expect(text).toBeFocused();
  return text;
}

const textOf = (page: Page) => page.locator('.cm-content');

const lineOf = (page: Page, number: number) => page.locator('.cm-line').nth(number - 1);

const diagnostics = (page: Page) => page.getByRole('list', { name: 'Problems' });

async function printed(swarm: WarmPage, command: string): Promise<string> {
  return (await swarm.run('node1', command)).screen;
}

/** Drops files on a host's terminal. */
async function drop(page: Page, host: string, files: { name: string; bytes: number[] | string }[]): Promise<void> {
  const transfer = await page.evaluateHandle((given) => {
    const made = new DataTransfer();
    for (const { name, bytes } of given) {
      const content = typeof bytes === 'string' ? bytes : new Uint8Array(bytes);
      made.items.add(new File([content], name));
    }
    return made;
  }, files);
  const target = page.locator('.xterm', { has: page.getByRole('textbox', { name: `Terminal of ${host}.` }) });
  await target.dispatchEvent('dragover', { dataTransfer: transfer });
  await target.dispatchEvent('drop', { dataTransfer: transfer });
}

const unsaved = (page: Page) => page.getByRole('complementary', { name: 'Unsaved text' });

const endings: Record<string, (swarm: WarmPage) => Promise<unknown>> = {
  'its node is killed': (swarm) => swarm.page.getByRole('button', { name: 'Kill node2', exact: true }).click(),

  'another scenario is chosen': async (swarm) => {
    await swarm.scenarioButton.click();
    await swarm.page
      .getByRole('list', { name: 'Scenarios' })
      .getByRole('button', { name: '5 managers, 5 workers' })
      .click();
  },
};

test('nano asks before discarding changes; Ctrl-Z undoes and Ctrl-F finds', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await swarm.run('node1', 'printf "one\\ntwo\\n" > notes.txt');
  const text = await edit(swarm, terminal, 'nano +2 notes.txt');
  await page.keyboard.type('not ');
  await expect(lineOf(page, 2)).toHaveText('not two');
  await page.keyboard.press('Control+x');
  const question = page.getByRole('alertdialog', { name: 'Save modified buffer?' });
  await expect(question).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(question).toHaveCount(0);
  await expect(text).toBeFocused();

  await page.keyboard.press('Control+z');
  await expect(lineOf(page, 2)).toHaveText('two');
  await page.keyboard.press('Control+f');
  await page.keyboard.type('one');
  await page.keyboard.press('Enter');
  await expect(page.locator('.cm-searchMatch-selected')).toHaveText('one');
  await page.keyboard.press('Escape');
  await expect(text).toBeFocused();

  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('three');
  await page.keyboard.press('Control+x');
  await page.keyboard.press('n');
  await swarm.advance(0.1);
  await terminal.waitForPrompt();
  expect(await printed(swarm, 'cat notes.txt')).toBe('one\ntwo');

  await edit(swarm, terminal, 'nano +3 notes.txt');
  await page.keyboard.type('three');
  await page.keyboard.press('Control+x');
  await page.keyboard.press('y');
  await swarm.advance(0.1);
  await terminal.waitForPrompt();
  expect(await printed(swarm, 'cat notes.txt')).toBe('one\ntwo\nthree');
});

test('vi has the key bindings and messages of vi', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await edit(swarm, terminal, 'vi hello.txt');
  await page.keyboard.type('ihello');
  await page.keyboard.press('Escape');
  await page.keyboard.type('yyp');
  await expect(lineOf(page, 2)).toHaveText('hello');
  await page.keyboard.type(':q');
  await page.keyboard.press('Enter');
  await expect(page.getByText('E37: No write since last change')).toBeVisible();
  await page.keyboard.type(':wq');
  await page.keyboard.press('Enter');
  await swarm.advance(0.1);
  await terminal.waitForPrompt();
  expect(await printed(swarm, 'cat hello.txt')).toBe('hello\nhello');

  await edit(swarm, terminal, 'vi hello.txt || echo "left with $?"');
  await page.keyboard.type('dd:cq');
  await page.keyboard.press('Enter');
  await swarm.advance(0.1);
  await terminal.expectText('left with 1');
  expect(await printed(swarm, 'wc -l < hello.txt')).toContain('1');
});

test('stack file keys and values are completed while typing', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await edit(swarm, terminal, 'nano compose.yaml');
  await page.keyboard.type('serv');
  const offered = page.getByRole('listbox', { name: 'Completions' }).getByRole('option');
  await expect(offered).toHaveText([/^services/]);
  await page.keyboard.press('Tab');
  await expect(lineOf(page, 1)).toHaveText('services:');
  await page.keyboard.type('web:');
  await page.keyboard.press('Enter');
  await page.keyboard.type('ima');
  await expect(offered).toHaveText([/^image.*string/]);
  await page.keyboard.press('Enter');
  await page.keyboard.type('nginx');
  await page.keyboard.press('Enter');
  await page.keyboard.type('depl');
  await expect(offered).toHaveText([/^deploy/]);
  await page.keyboard.press('Tab');
  await page.keyboard.type('mo');
  await expect(offered.first()).toHaveText(/^mode/);
  await page.keyboard.press('Tab');
  await expect(offered).toHaveText([/^replicated/, /^global/, /^replicated-job/, /^global-job/]);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(lineOf(page, 5)).toHaveText('      mode: global');
  await expect(diagnostics(page).getByRole('button')).toHaveCount(0);
});

test('an open editor stays with its host when another is selected, and a power cut closes it', async ({
  swarm,
  page,
}) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node2');
  const text = await edit(swarm, terminal, 'nano draft');
  await page.keyboard.type('half a thought');
  await swarm.openTerminal('node1');
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect(text).toHaveCount(0);
  await swarm.hostButton.click();
  await page.getByRole('menuitemradio', { name: 'node2' }).click();
  await expect(lineOf(page, 1)).toHaveText('half a thought');
  await text.focus();
  await swarm.fault('power-off', 'node2');
  await expect(text).toHaveCount(0);
  await expect(swarm.hostButton).toHaveText('node1');
  await expect(swarm.terminal('node1').input).toBeFocused();
});

test("dropped files are written to the shell's working directory, and binary files are refused", async ({
  swarm,
  page,
}) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('mkdir app; cd app');
  await swarm.advance(0.1);
  await drop(page, 'node1', [{ name: 'compose.yaml', bytes: stack }]);
  await terminal.expectText(`Wrote /home/docker/app/compose.yaml (${stack.length} bytes)`);
  await drop(page, 'node1', [
    { name: 'compose.yaml', bytes: 'services: {}\n' },
    { name: 'photo.png', bytes: [0x89, 0x50, 0, 0, 255] },
    { name: 'huge.txt', bytes: 'x'.repeat(1_000_001) },
  ]);
  await terminal.expectText('Replaced /home/docker/app/compose.yaml (13 bytes)');
  await terminal.expectText('photo.png was not written: it is not text, or its encoding is not UTF-8');
  await terminal.expectText('huge.txt was not written: it is larger than 1 MB');
  expect(await printed(swarm, 'ls app; cat app/compose.yaml')).toBe('compose.yaml\nservices: {}');
});

test('axe finds nothing in either theme', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await edit(swarm, terminal, 'nano compose.yaml');
  await page.keyboard.insertText(`${stack}      replica: 3\n    restart: always\n    dep`);
  await expect(diagnostics(page).getByRole('button')).not.toHaveCount(0);
  await page.keyboard.press('Control+f');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+x');
  await expect(page.getByRole('alertdialog')).toBeVisible();
  expect(await axeFindings(swarm)).toEqual([]);
  await swarm.setTheme('dark');
  expect(await axeFindings(swarm)).toEqual([]);
});

test('on a phone the editor fills the screen', async ({ swarm, page }) => {
  await swarm.show({ size: { width: 390, height: 844 } });
  await page.getByRole('button', { name: 'Show the terminal' }).click();
  await page.locator('.xterm').first().click();
  await page.keyboard.type('nano compose.yaml');
  await page.keyboard.press('Enter');
  await swarm.advance(0.1);
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.insertText(stack);
  const box = await page.getByRole('region', { name: 'nano compose.yaml on node1' }).boundingBox();
  expect(box).toMatchObject({ x: 0, y: 0, width: 390, height: 844 });
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('[ Wrote 5 lines ]')).toBeVisible();
  await page.getByRole('button', { name: 'Close' }).click();
  await expect(textOf(page)).toHaveCount(0);
});

for (const [ending, end] of Object.entries(endings)) {
  test(`unsaved text is kept when ${ending}`, async ({ swarm, page }) => {
    await swarm.show();
    await edit(swarm, await swarm.openTerminal('node2'), 'nano draft');
    await page.keyboard.type('half a thought');
    await end(swarm);
    await expect(unsaved(page)).toContainText('nano on node2 ended before you saved draft.');
    const host = await swarm.hostButton.innerText();
    await unsaved(page)
      .getByRole('button', { name: `Write to ${host}` })
      .click();
    await swarm.terminal(host).expectText('Wrote /home/docker/draft.save');
    expect((await swarm.run(host, 'cat draft.save')).screen).toBe('half a thought');
    await unsaved(page).getByRole('button', { name: 'Discard' }).click();
    await expect(unsaved(page)).toHaveCount(0);
  });
}

test('unsaved text outlasts a closed column and a new branch, and saved text leaves no notice', async ({
  swarm,
  page,
}) => {
  await swarm.show();
  await swarm.run('node1', 'docker service scale -d web=7');
  await swarm.advance(10);
  await edit(swarm, await swarm.openTerminal('node2'), 'nano draft');
  await page.keyboard.type('half a thought');
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await page.keyboard.press('Alt+,');
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible();
  await page.getByRole('button', { name: 'Kill node5', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Back to now' })).toHaveCount(0);
  await page.getByRole('button', { name: 'nano has a file open in the editor.' }).click();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByText('[ Wrote 1 line ]')).toBeVisible();
  expect((await swarm.run('node2', 'cat draft')).screen).toBe('half a thought');
  await page.getByRole('button', { name: 'Kill node2', exact: true }).click();
  await expect(textOf(page)).toHaveCount(0);
  await expect(unsaved(page)).toHaveCount(0);
});
