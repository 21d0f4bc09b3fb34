/** A user asks What if, compares two branches, and puts a stack through the failure test. */
import { readFileSync } from 'node:fs';
import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import type { Snapshot } from '../../src/protocol/snapshot.ts';
import { seriousFindings } from '../support/axe.ts';
import { button } from '../support/button.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** A hundred runs take a few seconds of processor time. */
const ANSWER = { timeout: 90_000 };

const screenOf = (page: Page): Locator => page.getByRole('dialog', { name: 'What if…' });

const answerOf = (page: Page): Locator => screenOf(page).getByRole('status').first();

const press = (page: Page, name: string | RegExp): Promise<void> =>
  screenOf(page).getByRole('button', { name }).click();

async function askAboutLostWorker(swarm: SwarmPage): Promise<void> {
  await swarm.open('./?paused');
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(30);
  await swarm.page.getByRole('button', { name: 'What if…' }).click();
}

test('the recap asks about the heartbeat, a dot can be watched, and the change can be made', async ({
  swarm,
  page,
}) => {
  await askAboutLostWorker(swarm);
  const before = await swarm.snapshot();
  const screen = screenOf(page);
  await expect(screen.getByRole('heading', { level: 2 })).toHaveText(
    'What if the heartbeat period had been 1 s when node5 lost power?',
  );
  await expect(answerOf(page)).toContainText(
    /^Better: .*the tasks of web would be back about (9|10) s sooner\./,
    ANSWER,
  );
  await expect(screen.getByRole('row', { name: /Until all tasks run/ })).toBeVisible();
  await expect(screen.getByRole('img', { name: /node5, Powered off/ })).toHaveCount(2, ANSWER);
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  await press(page, 'Show all 100 runs');
  const dots = screen.getByRole('region', { name: 'Until all tasks run' }).getByRole('button');
  await expect(dots).toHaveCount(100);
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
  await test.step('the chart fills a large window', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    const unusedShare = async (): Promise<number> => {
      const area = (await screen.locator('[data-chart]').boundingBox())!;
      const last = (await screen.getByRole('region').last().boundingBox())!;
      return (area.y + area.height - last.y - last.height) / area.height;
    };
    await swarm.painted();
    await expect.poll(unusedShare).toBeLessThan(0.1);
    await page.setViewportSize({ width: 1366, height: 650 });
  });

  await press(page, 'Download');
  const saved = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'All runs (CSV)' }).click();
  const rows = readFileSync(await (await saved).path(), 'utf8')
    .trim()
    .split('\n');
  expect([rows[0], rows.length]).toEqual(['variant,run,noticed,recovered,failedRequests', 101]);

  const figure = (await dots.last().getAttribute('aria-label'))!.replace('Watch this run: ', '');
  await dots.last().press('Enter');
  await screen.getByRole('slider', { name: 'Time since the action' }).press('End');
  await expect(screen).toContainText(`Until all tasks run ${figure}`);
  await expect(page.frameLocator('dialog iframe').locator('[data-caption]')).toContainText('All services run normally');
  await page.keyboard.press('Escape');
  await expect(dots).toHaveCount(100);
  expect(await swarm.snapshot()).toEqual(before);

  await press(page, 'Make this change');
  await swarm.advance(2);
  await expect.poll(async () => (await swarm.snapshot()).cluster!.settings.dispatcherHeartbeat).toBe(1e6);
});

const panel = (swarm: SwarmPage) => swarm.page.getByRole('region', { name: 'Comparison', exact: true });

const marks = (place: SwarmPage['page'] | Frame) =>
  place.getByTestId('difference-marks').getAttribute('data-marks').then(Number);

/** Returns the frame that shows the other side. */
async function otherSide({ page }: SwarmPage): Promise<Frame> {
  await expect.poll(() => page.frame({ url: /beside/ })).not.toBeNull();
  const frame = page.frame({ url: /beside/ })!;
  await frame.waitForFunction(() => 'swarmscope' in window);
  await frame.evaluate(() => window.swarmscope.ready);
  return frame;
}

async function both(swarm: SwarmPage): Promise<[left: Snapshot, right: Snapshot]> {
  const frame = await otherSide(swarm);
  return [await swarm.snapshot(), await frame.evaluate(() => window.swarmscope.snapshot())];
}

/** Compares the default cluster, in branch 2, with branch 1, in which a command has run. */
async function compareWithChange(swarm: SwarmPage, command: string): Promise<void> {
  const { page } = swarm;
  await swarm.open('./?paused');
  await swarm.advance(3);
  await swarm.run('node1', command);
  await swarm.advance(20);
  await page.evaluate(() => window.swarmscope.time.look(2));
  await swarm.run('node1', 'docker node update --label-add a=b node1');
  await swarm.advance(40);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('Compare with branch 1');
  await page.getByRole('option', { name: 'Compare with branch 1' }).click();
  await expect(panel(swarm)).toBeVisible();
}

const FOUR_MANAGERS = 'docker node promote node4';

/** Finds a row in the list of differences. */
const line = (swarm: SwarmPage, what: string) =>
  panel(swarm)
    .getByRole('row')
    .filter({ has: swarm.page.getByRole('rowheader', { name: what, exact: true }) })
    .getByRole('cell');

test('3 vs. 4 managers: in the same partition, three keep a leader and four do not', async ({ swarm, page }) => {
  await compareWithChange(swarm, FOUR_MANAGERS);
  await expect(line(swarm, 'node4')).toHaveText(['worker', 'manager']);
  const frame = await otherSide(swarm);
  await expect.poll(() => marks(page)).toBe(1);
  await expect.poll(() => marks(frame)).toBe(1);

  await panel(swarm).getByRole('checkbox', { name: 'Apply my actions to both sides' }).check();
  await page.evaluate(() => window.swarmscope.fault('partition', 'node1', 'node2'));
  await swarm.advance(45);
  const [left, right] = await both(swarm);
  expect(left.now).toBe(right.now);
  expect(left.quorum!.leader).toMatch(/node[12]/);
  expect(right.quorum!.leader).toBeNull();
  await expect(line(swarm, 'Leader')).toHaveText([left.quorum!.leader!, 'none']);
  await expect(panel(swarm).getByRole('heading', { level: 3 })).toContainText('differences');
  // The time controls of either side drive both.
  await frame.evaluate(() => window.swarmscope.time.advance(5));
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(left.now + 5e6);
  await page.keyboard.press('Alt+<');
  await expect.poll(async () => (await swarm.snapshot()).now).toBeLessThan(left.now);
  await expect.poll(async () => new Set((await both(swarm)).map(({ now }) => now)).size).toBe(1);

  await swarm.view('Network').click();
  await expect(frame.getByRole('tab', { name: 'Hop table' })).toBeVisible();
  await panel(swarm).getByRole('button', { name: 'End the comparison' }).click();
  await expect(panel(swarm)).toBeHidden();
  expect(page.frame({ url: /beside/ })).toBeNull();
});

const PIN = 'constraints: [node.labels.db == true]';

const STACK = `services:
  api:
    image: acme/api:1
    ports: ["80:8080"]
    environment: { DATABASE_URL: "postgres://db:5432/shop" }
  db:
    image: acme/db:1
    deploy:
      placement:
        ${PIN}
`;

async function importStack(swarm: SwarmPage, body = STACK): Promise<void> {
  const { page } = swarm;
  await page.route('**/files/shop.yml', (route) => route.fulfill({ body }));
  await swarm.open('./?stack=./files/shop.yml&stack_name=shop');
  await page.getByLabel('Imported stack').getByRole('button', { name: 'Dismiss' }).click();
  await swarm.advanceUntil('the stack', ({ services }) => services.length === 2);
  await page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(30);
}

/** Returns the test's panel. */
async function startTest({ page }: SwarmPage): Promise<Locator> {
  await page.getByRole('button', { name: 'Failure test' }).click();
  return page.getByRole('region', { name: 'Failure test' });
}

const TWO_ERRORS = `services:
  db:
    image: postgres:16 # the orders
    environment: { POSTGRES_PASSWORD: example }
    volumes: ["data:/var/lib/postgresql/data"]
  web:
    image: nginx
    deploy:
      restart_policy: { condition: any, max_attempts: 1 }
volumes:
  data:
`;

const fileOf = async (swarm: SwarmPage): Promise<string> => (await swarm.run('node1', 'cat shop.yml')).stdout;

test('a failure leads to its line, and the edited file is tested again', async ({ swarm, page }) => {
  await importStack(swarm);
  const panel = await startTest(swarm);
  await expect(swarm.caption).toContainText('The test of shop found');
  await expect(panel).toContainText('db does not recover');
  await panel.getByText(/experiments showed no problem/).click();
  await expect(panel.getByText('The leader, node1, fails')).toBeVisible();
  await expect(panel.getByRole('table', { name: 'What was tested' }).getByRole('rowheader')).toHaveText(['api', 'db']);
  await expect(page.locator('[data-test-mark]')).toHaveCount(2);
  const { x, width } = (await panel.boundingBox())!;
  for (const mark of await page.locator('[data-test-mark]').all()) {
    const box = (await mark.boundingBox())!;
    expect(box.x > x + width || box.x + box.width < x, 'the panel leaves the marks in sight').toBe(true);
  }
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    expect(await seriousFindings(swarm), colorScheme).toEqual([]);
  }
  // Marking the line moves the cursor, so it must be over before the editor can take a key.
  const editor = await page.evaluateHandle(() => ({
    markedAtFocus: new Promise((resolve) =>
      addEventListener('focusin', ({ target }) => {
        if (target.matches('.cm-content'))
          queueMicrotask(() => resolve(document.querySelector('.cm-marked')?.textContent));
      }),
    ),
  }));
  await panel.getByRole('button', { name: 'Show in the file' }).click();
  expect(await editor.evaluate(({ markedAtFocus }) => markedAtFocus)).toContain(PIN);
  await page.keyboard.press('ControlOrMeta+Home');
  await panel.getByRole('button', { name: 'Show in the file' }).click();
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.press('Shift+Home');
  // The editor passes its selection to the browser a moment later.
  await expect.poll(() => page.evaluate(() => getSelection()?.toString())).toBe(PIN);
  await page.keyboard.insertText('constraints: []');
  await page.keyboard.press('Control+s');
  await expect(panel).toContainText('An edit counts only once it is deployed.');
  await panel.getByRole('button', { name: 'Deploy and test' }).click();
  await expect(panel).toContainText('found no error and 1 risk');
  await expect(panel).not.toContainText('db does not recover');
  await expect(panel).not.toContainText('An edit counts');
});

test('Apply writes each fix into the file, and Undo takes them back one by one', async ({ swarm }) => {
  await importStack(swarm, TWO_ERRORS);
  const panel = await startTest(swarm);
  const errors = panel.getByRole('button', { name: /^Error:/ });
  const press = async (name: string, errorsLeft: number): Promise<string> => {
    await button(panel, name).dblclick();
    await button(panel, 'Export').waitFor();
    await expect(errors).toHaveCount(errorsLeft);
    return fileOf(swarm);
  };
  const diff = await panel.getByRole('region', { name: 'Changes to shop.yml' }).innerText();
  const [pin, node] = /node\.hostname == (node\d)/.exec(diff)!;
  for (const one of [errors.nth(1), button(panel, 'Apply')]) await expect(one).toBeInViewport({ ratio: 1 });
  expect(await seriousFindings(swarm)).toEqual([]);
  const pinned = await press('Apply', 1);
  expect(pinned).toContain(pin);
  expect(pinned).toContain('# the orders');
  await swarm.advance(30);
  expect((await swarm.run('node1', 'docker service ps shop_db')).stdout).toMatch(
    new RegExp(`${node} +Running +Running`),
  );
  await expect(panel.getByRole('button', { name: /^Risk:.* db$/ })).toBeVisible();
  expect(await press('Apply', 0)).not.toBe(pinned);
  expect(await press('Undo', 1)).toBe(pinned);
  expect(await press('Undo', 2)).toBe(TWO_ERRORS);
  await expect(button(panel, 'Undo')).toBeHidden();
});
