/** The failure test of an imported stack: its report, Cancel, Watch it, and the way from a remedy to a new report. */
import { expect, type Locator } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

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

test.use({ viewport: { width: 1366, height: 650 } });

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

test('a failure leads to its line, and the edited file is tested again', async ({ swarm }) => {
  const { page } = swarm;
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
const button = (panel: Locator, name: string): Locator => panel.getByRole('button', { name, exact: true });

test('Apply writes each fix into the file, and Undo takes them back one by one @long', async ({ swarm }) => {
  test.slow();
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

test('Apply and Undo overwrite no edit, and Undo outlives Cancel but not the cluster @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  await importStack(swarm, TWO_ERRORS);
  const panel = await startTest(swarm);
  await button(panel, 'Apply').click();
  // The test is short, and a locator looks too rarely to catch it.
  await page.waitForFunction(() => {
    const cancel = document.querySelector('#failure-test [role=progressbar] + div button');
    return cancel?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await expect(button(panel, 'Undo')).toBeVisible();
  await expect(button(panel, 'Export')).toBeHidden();
  await button(panel, 'Run again').click();
  await panel.getByRole('button', { name: 'Show in the file' }).click();
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText('# mine');
  await button(panel, 'Apply').click();
  await expect(panel).toContainText('shop.yml has unsaved edits');
  await page.locator('.cm-content').press('Control+s');
  await expect(panel).toContainText('An edit counts');
  await button(panel, 'Undo').click();
  await expect(panel).toContainText('you have edited shop.yml since Apply');
  await button(panel, 'Apply').click();
  await expect(panel).toContainText('you have edited shop.yml since the test');
  await button(panel, 'Deploy and test').click();
  await button(panel, 'Export').waitFor();
  await expect(button(panel, 'Undo')).toBeHidden();
  expect(await fileOf(swarm)).toContain('# mine');
});

test('Cancel ends the test without a report @long', async ({ swarm }) => {
  await importStack(swarm);
  // The worker cannot finish before its code has arrived.
  const release = await swarm.holdBack(/failure-test-(?!column)[\w-]+\.js$/);
  const panel = await startTest(swarm);
  await panel.getByRole('button', { name: 'Cancel' }).click();
  release();
  await expect(panel).toBeHidden();
});

test('Watch it repeats each experiment from the tested moment, and a link opens it @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await importStack(swarm);
  const panel = await startTest(swarm);
  await panel.getByText(/experiments showed no problem/).click();
  const deadNodes = async (of: SwarmPage): Promise<string[]> =>
    (await of.snapshot()).machines.filter(({ power }) => !power).map(({ name }) => name);
  for (const [title, node] of [
    ['node4 fails', 'node4'],
    ['The leader, node1, fails', 'node1'],
    ['node4 fails', 'node4'],
  ]) {
    await panel.getByRole('button', { name: `Watch it: ${title}` }).click();
    await expect(panel).toContainText(`This branch repeats "${title}".`);
    expect(await deadNodes(swarm)).toEqual([node]);
  }
  await page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(40);
  await expect(swarm.stage).toContainText('HTTP 502');
  await expect(page.getByText('2 req/s', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const other = new SwarmPage(await context.newPage());
  await other.openRunning(await page.getByLabel('Link to this cluster').inputValue());
  await page.keyboard.press('Escape');
  for (const each of [swarm, other]) await each.advance(5);
  expect(await other.snapshot()).toEqual(await swarm.snapshot());
  expect(other.errors).toEqual([]);
  await panel.getByRole('button', { name: 'Go back' }).click();
  await expect.poll(() => deadNodes(swarm)).toEqual([]);
});

test('the caption does not give the result at a moment before the test @long', async ({ swarm }) => {
  await swarm.open('./?start=3+2');
  await swarm.run('node1', 'docker service create -d --name api nginx');
  await swarm.advance(30);
  await swarm.view('Application').click();
  await startTest(swarm);
  await expect(swarm.caption).toContainText('showed no problem');
  await swarm.page.getByRole('region', { name: 'Time' }).getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect.poll(async () => (await swarm.snapshot()).services).toEqual([]);
  await expect(swarm.caption).not.toContainText('showed no problem');
});

test('a long stack name fits the caption beside the report, and a huge reservation is in TiB @long', async ({
  swarm,
}) => {
  const name = 'customer_portal_production_europe_west_blue_deploy_2026';
  const stack = 'services: { api: { image: nginx, deploy: { resources: { reservations: { memory: 9216G } } } } }';
  await swarm.page.setViewportSize({ width: 1024, height: 768 });
  await swarm.open('./?start=3+2');
  await swarm.run('node1', `echo '${stack}' | docker stack deploy -d -c - ${name}`);
  await swarm.advance(30);
  await swarm.view('Application').click();
  await swarm.enlargeTerminal();
  const panel = await startTest(swarm);
  await expect(panel).toContainText(`${name} found 1 error`);
  await expect(swarm.caption).toContainText(`${name}_api.1 stays Pending`);
  const overflow = (): Promise<number[]> =>
    swarm.caption.evaluate((box) => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]);
  await expect.poll(overflow).toEqual([0, 0]);
  await expect(swarm.caption).toContainText('Reserved per task: 9 TiB');
  await swarm.page.setViewportSize({ width: 390, height: 844 });
  await swarm.painted();
  await expect.poll(overflow).toEqual([0, 0]);
});

test('a test that is asked for during the deployment covers the whole stack @long', async ({ swarm }) => {
  const { page } = swarm;
  const body = `services:\n${[...'abcdefgh'].map((name) => `  ${name}: { image: nginx }\n`).join('')}`;
  await page.route('**/files/shop.yml', (route) => route.fulfill({ body }));
  await page.addInitScript(() => {
    const observer = new MutationObserver(() => {
      const button = document.querySelector('#failure-test-button:not([disabled], [aria-disabled=true])');
      if (!button) return;
      observer.disconnect();
      button.click();
    });
    observer.observe(document, { subtree: true, childList: true, attributes: true });
  });
  await swarm.open('./?stack=./files/shop.yml&stack_name=shop');
  await expect(page.getByRole('table', { name: 'What was tested' }).getByRole('rowheader')).toHaveCount(8);
});
