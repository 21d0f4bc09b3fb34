/** A teacher's own Markdown runs beside the cluster. */
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { openText } from './support/open.ts';
import { button, cards, fenced, hosts, openLinked, option, press, sheet, ticks } from './support/sheet-page.ts';
import { type SwarmPage, test, waitForAutosave } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const sample = (path: string) => readFileSync(`src/testing/testdata/${path}`, 'utf8');

async function runToEnd(swarm: SwarmPage): Promise<void> {
  for (const card of await cards(swarm.page).all()) {
    await press(swarm, card);
    await expect(ticks(card)).toBeVisible();
  }
  await swarm.advanceUntil('three tasks', ({ nodes, services }) => nodes.length === 3 && services[0]?.running === 3);
}

function drop(page: Page, name: string, text: string): Promise<void> {
  return page.evaluate(
    ([path, content]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], path));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, text] as const,
  );
}

test('a linked sheet runs to its end by its buttons, follows Undo, and survives a reload', async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(swarm, sample('sheets/prompts.md'));
  expect(await hosts(swarm)).toEqual(['manager1', 'worker1', 'worker2']);
  await runToEnd(swarm);
  await expect(cards(page).nth(1)).not.toContainText('172.31.4.10');
  await expect(ticks(page)).toHaveCount(5);
  await button(page, /^Undo: docker stack deploy/).click();
  await expect(ticks(page)).toHaveCount(4);
  await waitForAutosave(page);
  await page.reload();
  await expect(ticks(page)).toHaveCount(4);
  await expect(page).toHaveTitle(/Lab 4: a stack/);
  await button(page, 'Leave the sheet').click();
  await expect(sheet(page)).toBeHidden();
});

test('a link with a sheet of format 1 opens with its correction and its cluster', async ({ swarm }) => {
  await swarm.openRunning(`./${sample('saved-sheets/link.txt').trim()}`);
  await expect(cards(swarm.page).last()).toContainText('docker stack deploy -c site.yml corrected');
  expect((await swarm.snapshot()).quorum?.leader).toBe('manager1');
});

test('a file with a sheet of format 2 opens with its pages, its correction and its files', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openFullyLoaded();
  await drop(page, 'session.json', sample('saved-sheets/pages.json'));
  await expect(sheet(page).getByRole('heading', { level: 3 })).toHaveText(['Form a swarm', 'Deploy']);
  expect(await hosts(swarm)).toEqual(['boss', 'left']);
  await press(swarm, cards(page).last());
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toEqual(['corrected_web']);
});

test('a dropped sheet is tried, run, presented and made a lesson, and its port link opens the Browser @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.openFullyLoaded();
  await drop(page, 'lab.md', `\uFEFF${sample('sheets/terminals.md').replaceAll('\n', '\r\n')}`);
  await option(page, 'Try this sheet');
  await expect(page.getByRole('dialog')).toContainText('Blocks that work: 4 of 4.');
  await button(page, 'Close').click();
  expect((await swarm.snapshot()).nodes).toEqual([]);
  await runToEnd(swarm);
  expect((await new AxeBuilder({ page }).include('[aria-label="Lab sheet"]').analyze()).violations).toEqual([]);
  await option(page, 'Presentation mode');
  await expect(button(page, 'Exit presentation mode')).toBeVisible();
  await button(page, 'the site').click();
  await expect(page.getByText('Welcome to nginx!').first()).toBeVisible();
  await option(page, 'Make it a lesson');
  await expect(sheet(page)).toBeHidden();
  await expect(page.getByRole('complementary', { name: 'Guide' })).toContainText('docker swarm init');
});

test('unknown values are asked for, mistakes are edited, and a busy terminal is interrupted @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await openLinked(
    swarm,
    `# Lab\n${['echo <your-password> > kept', 'docker node lss', 'sleep 9999', 'docker ps'].map(fenced).join('')}`,
  );
  const [asking, wrong, endless, last] = await cards(page).all();
  await button(asking, 'Run').click();
  await asking.getByRole('textbox').fill('tulip');
  await page.keyboard.press('Enter');
  await expect(ticks(asking)).toBeVisible();
  expect((await swarm.run((await hosts(swarm))[0], 'cat kept; rm kept')).screen).toBe('tulip');
  await press(swarm, wrong);
  await expect(wrong).toContainText('Failed with exit status');
  await button(wrong, 'Edit this block').click();
  await wrong.getByRole('textbox').fill('docker node ls -q');
  await button(wrong, 'Apply').click();
  await press(swarm, wrong);
  await expect(ticks(wrong)).toBeVisible();
  await button(endless, 'Run').click();
  await swarm.terminal((await hosts(swarm))[0]).expectText('sleep 9999');
  await button(last, 'Run').click();
  await button(last, 'Interrupt it').click();
  await expect(ticks(last)).toBeVisible();

  await button(page, 'Share this moment').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download as a file').click()]);
  const file = readFileSync(await download.path(), 'utf8');
  expect(file).not.toContain('tulip');
  await page.keyboard.press('Escape');
  await button(page, 'Leave the sheet').click();
  await expect(button(page, 'Kill node5')).toBeVisible();
  await drop(page, 'session.json', file);
  await expect(wrong).toContainText('docker node ls -q');
});

test('hosts and files can be changed, and Back returns to the cluster from before @long', async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(swarm, `# Lab\n${fenced('docker stack deploy -c app.yml app')}`);
  const before = await hosts(swarm);
  await press(swarm, cards(page));
  await expect(cards(page)).toContainText('Failed');
  await drop(page, 'app.yml', 'services:\n  web:\n    image: nginx\n');
  await page.getByLabel('Host names').fill('a a');
  await button(page, 'Start over with these').click();
  await expect(page.getByRole('dialog').getByRole('alert')).not.toBeEmpty();
  await page.getByLabel('Host names').fill('alpha beta');
  await button(page, 'Start over with these').click();
  await expect(cards(page)).toContainText('on alpha');
  await press(swarm, cards(page));
  await expect(ticks(page)).toBeVisible();
  await page.goBack();
  await expect(cards(page)).toContainText('Failed');
  expect(await hosts(swarm)).toEqual(before);
});

test("a stranger's HTML does not run, pictures wait, and a bad file keeps the cluster @long", async ({ swarm }) => {
  const { page } = swarm;
  const pictures: string[] = [];
  await page.route('https://pictures.example/**', (route) => {
    pictures.push(route.request().url());
    return route.fulfill({ contentType: 'image/svg+xml', body: '<svg xmlns="http://www.w3.org/2000/svg"/>' });
  });
  const html =
    '<!-- toc -->\n# Lab\n\n<script>document.title = "ran"</script>\n\n[link](javascript:alert(1))\n\n![plan](https://pictures.example/a.svg)\n';
  await openLinked(swarm, html + fenced('docker service create nginx'));
  await expect(sheet(page).locator('script, a, img')).toHaveCount(0);
  expect(pictures).toEqual([]);
  await button(page, 'Load the pictures from pictures.example').click();
  await expect.poll(() => pictures).toHaveLength(1);
  const refusals = {
    'encoding is not UTF-8': 'a\0b',
    'larger than 2 MB': 'a'.repeat(2_000_001),
    'Line ': '---\nswarmscopeLesson: 2\ntitel: A\n---\n',
  };
  for (const [reason, text] of Object.entries(refusals)) {
    await drop(page, 'bad.md', text);
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText(reason);
  }
  await button(page, 'Close').click();
  await expect(cards(page)).toHaveCount(1);
  expect((await swarm.snapshot()).services).toEqual([]);
});

test('on a phone, a pasted sheet gives way to the terminal and returns at the same place @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize(phoneSize);
  await swarm.open();
  await openText(page, `## First\n\n${'Text\n\n'.repeat(40)}## Second\n${fenced('docker node ls')}`);
  await button(page, 'Contents').click();
  await page.getByRole('menuitem', { name: 'Second' }).click();
  await expect(cards(page)).toBeInViewport();
  await button(page, 'Run').click();
  await button(page, 'Back to the sheet').click();
  await expect(ticks(page)).toBeInViewport();
});

test("an example project supplies a sheet's files @long", async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(swarm, `# Lab\n${fenced('docker stack deploy -c docker-compose.yml demo')}`);
  await button(page, 'Hosts and files…').click();
  await button(page, "Use a scenario's files").click();
  await page.getByRole('menuitem', { name: 'microservices' }).click();
  await button(page, 'Start over with these').click();
  await press(swarm, cards(page));
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toContain('demo_customers');
});

test('a sheet takes over from a running lesson, and names the command of a block that has failed @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.openFullyLoaded();
  await button(page, /10-minute intro/).click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 1');
  await drop(page, 'lab.md', `# Lab\n${fenced('docker node lss\ndocker ps')}`);
  await expect(cards(page)).toBeVisible();
  await press(swarm, cards(page));
  await expect(cards(page).getByRole('status')).toContainText('docker node lss');
});

test("a reload keeps the terminal's directory and variables @long", async ({ swarm }) => {
  const { page } = swarm;
  const commands = ['mkdir lab && cd lab && A=1 && export B=2', 'echo $PWD $A $(printenv B) > out && cat ~/lab/out'];
  await openLinked(swarm, `# Lab\n${commands.map(fenced).join('')}`);
  await press(swarm, cards(page).first());
  await waitForAutosave(page);
  await page.reload();
  await press(swarm, cards(page).last());
  await swarm.terminal('node1').expectText('/home/docker/lab 1 2');
});
