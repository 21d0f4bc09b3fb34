/** A learner's own application is opened, edited, deployed and made to survive. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { openFolder } from '../support/open.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const PATIENCE = { timeout: 120_000 };

const STACK = `services:
  front:
    image: nginx:1.26
    deploy:
      replicas: 2
  cache:
    image: redis:7
`;

const textOf = (page: Page) => page.locator('.cm-content');

const tab = (page: Page, name: string) => page.getByRole('tab', { name });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Writes the files to `~/shop`, and opens that folder. */
async function openShop(swarm: SwarmPage, files: Record<string, string>) {
  await swarm.open();
  const writes = Object.entries(files).map(([name, text]) => `cat > shop/${name} <<'END'\n${text}END`);
  await swarm.run('node1', ['mkdir shop', ...writes].join('\n'));
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('cd shop');
  await swarm.advance(0.1);
  await terminal.expectText('~/shop$');
  await button(swarm.page, 'Editor').click();
  await expect(textOf(swarm.page)).toBeFocused();
  return terminal;
}

/** A deployment sets time playing, and drawing that would slow the test. */
const pause = (page: Page) => page.evaluate(() => window.swarmscope.time.pause());

/** Lets time pass until the application answers with this text. */
async function expectAnswer(swarm: SwarmPage, text: string): Promise<void> {
  const answer = async () => {
    await pause(swarm.page);
    await swarm.advance(5);
    return JSON.stringify(await swarm.run('node2', 'curl -s localhost:8080'));
  };
  await expect.poll(answer, PATIENCE).toContain(text);
}

test('the starter is changed, deployed, made to keep its data and downloaded', async ({ swarm, page }) => {
  // The checklist's experiments take the most time of any journey.
  test.setTimeout(600_000);
  await swarm.open();
  await button(page, 'Learn').click();
  await button(page, 'Run my own app').click();
  await expect(swarm.caption).toContainText('Only a registry runs so far', PATIENCE);

  await page.getByRole('tab', { name: 'app.js' }).click();
  await page.locator('.cm-line', { hasText: 'const TITLE' }).click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await page.keyboard.type(' for today');
  await button(page, 'Build and deploy').click();
  await expectAnswer(swarm, 'My notes for today');

  await test.step('the first broken promise can be watched', async () => {
    const deadNodes = async () => (await swarm.snapshot()).machines.filter(({ power }) => !power).length;
    // The caption tells the deployment first.
    await swarm.advance(90);
    await expect(swarm.caption).toContainText('db loses its data', PATIENCE);
    await button(page, 'Watch it').click();
    await expect.poll(deadNodes, PATIENCE).toBe(1);
    await button(page, 'Go back').click();
    await expect.poll(deadNodes).toBe(0);
  });

  await button(page, 'Store it on NFS').click(PATIENCE);
  await expect(page.getByRole('region', { name: 'Changes to notes/stack.yml' })).toContainText('type: nfs');
  const before = (await swarm.snapshot()).commands!.file!.at;
  await button(page, 'Apply and deploy').click();
  await swarm.advanceUntil('the deployment', ({ commands }) => commands!.file!.at !== before, 300);
  await pause(page);
  await swarm.advance(90);
  await expect(page.getByRole('list', { name: 'Promises' })).toContainText('Keeps its data: kept', PATIENCE);

  const download = page.waitForEvent('download');
  await button(page, 'Download project').first().click();
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(strFromU8(files['notes/app.js']!)).toContain('My notes for today');
  expect(strFromU8(files['notes/stack.yml']!)).toContain('type: nfs');
  expect(strFromU8(files['notes/DEPLOY.md']!)).toMatch(/\/srv\/notes-db-nfs.*stack deploy -c stack.yml notes/s);
});

test('a folder without a stack file runs its own code, and a failed build stops the rest', async ({
  swarm,
  page,
}, info) => {
  const folder = info.outputPath('hello');
  mkdirSync(folder);
  writeFileSync(`${folder}/server.js`, `require('http').createServer((_, res) => res.end('Mine')).listen(4000);\n`);
  writeFileSync(`${folder}/package.json`, '{ "scripts": { "start": "node server.js" } }\n');
  await swarm.open();
  await openFolder(page, folder);
  await expect(page.getByRole('dialog')).toContainText('These files are new', PATIENCE);
  await page.getByRole('dialog').getByRole('button', { name: 'Build and deploy' }).click();
  await expectAnswer(swarm, 'Mine');

  await swarm.run('node1', 'docker service rm registry && echo "COPY gone ." >> Dockerfile');
  await button(page, 'Build and deploy').click();
  await page.getByRole('button', { name: /^Run docker service create --name registry/ }).click();
  const status = async () => {
    await swarm.advance(5);
    return page.locator('[data-editor]').textContent();
  };
  await expect.poll(status, PATIENCE).toContain('COPY gone .COPY failed');
  await expect(button(page, 'Build and deploy')).toBeEnabled();
  await expect(page.locator('[data-pinned-command]')).toContainText('docker build');
});

test('a folder is edited beside the picture, and unsaved text survives a reload and a power cut', async ({
  swarm,
  page,
}) => {
  const terminal = await openShop(swarm, { Dockerfile: 'FROM node\n', 'stack.yml': STACK + '# more\n'.repeat(30) });
  await expect(page.getByRole('tablist', { name: 'Files' }).getByRole('tab')).toHaveText(['stack.yml', 'Dockerfile']);
  await expect(page.locator('.cm-line').nth(21)).toBeInViewport({ ratio: 1 });
  for (const node of [1, 2, 3, 4, 5]) await expect(button(page, `Kill node${node}`)).toBeInViewport({ ratio: 1 });
  await expect(terminal.box).toBeInViewport();

  await button(page, 'New file').click();
  await page.keyboard.type('src/app.js\n');
  await expect(page.getByRole('textbox', { name: /^src\/app\.js on node1/ })).toBeFocused();
  await page.keyboard.type('saved');
  await page.keyboard.press('Control+s');
  await expect(page.getByText('Saved on node1')).toBeVisible();
  await page.keyboard.type(' and not');
  await tab(page, 'Dockerfile').click();
  await terminal.enter('echo USER node >> Dockerfile');
  await swarm.advance(0.1);
  await expect(textOf(page)).toContainText('USER node');

  await page.reload();
  await tab(page, 'app.js').click();
  await expect(textOf(page)).toHaveText('saved and not');
  expect((await swarm.run('node1', 'cat ~/shop/src/app.js')).screen).toBe('saved');

  await button(page, 'Kill node1').click();
  await button(page, 'Save').click();
  await expect(page.getByText('was not written: node1 is powered off.')).toBeVisible();
  await page.evaluate(() => window.swarmscope.fault('power-on', 'node1'));
  await swarm.advance(10);
  await button(page, 'Save').click();
  await expect(page.getByText('Saved on node1')).toBeVisible();
  expect((await swarm.run('node1', 'cat ~/shop/src/app.js')).screen).toBe('saved and not');
});

test('errors stand at their line, and services and tasks lead to each other', async ({ swarm, page }) => {
  const terminal = await openShop(swarm, {
    'stack.yml': `${STACK}  app:\n    image: app:1\n    deploy:\n      mode: global\n`,
    'app.js': 'const a = 1;\nstart(a);\n',
    Dockerfile: 'FROM node:26-alpine\nCOPY ap.js /app/\nCMD ["node", "/app/app.js"]\n',
  });
  const [marked, message] = [page.locator('.cm-marked'), page.locator('.cm-message')];
  await terminal.enter('docker build -t app:1 .');
  await swarm.advance(60);
  await expect(marked).toHaveText('COPY ap.js /app/');
  await expect(message).toContainText('COPY failed');
  await expect(terminal.input).toBeFocused();

  await terminal.enter('sed -i s/ap.js/app.js/ Dockerfile && docker build -t app:1 .');
  await swarm.advance(30);
  await terminal.enter('docker stack deploy -d -c stack.yml shop');
  await swarm.advance(60);
  await expect(marked).toHaveText('start(a);');
  await expect(message).toHaveText('ReferenceError: start is not defined');

  await tab(page, 'stack.yml').click();
  await expect(page.getByRole('list', { name: 'Problems' })).toContainText('app.js:2');
  await page.locator('.cm-line', { hasText: 'redis' }).hover();
  const cache = (await swarm.snapshot()).tasks.find(({ serviceName }) => serviceName === 'shop_cache')!;
  await expect(page.locator('[data-spotlight]')).toHaveAttribute('data-spotlight', new RegExp(`task:${cache.id}`));
  await tab(page, 'Dockerfile').click();
  await expect(page.locator('[data-spotlight]')).toHaveCount(0);
  await page
    .locator(`#stage [data-ref="task:${cache.id}"]`)
    .first()
    .click({ position: { x: 8, y: 8 } });
  await button(page, 'Show its lines').click();
  await expect(page.locator('.cm-shaded')).toHaveText(['cache:', 'image: redis:7']);
});
