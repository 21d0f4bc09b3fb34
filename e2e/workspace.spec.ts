/** The workspace: a folder's files in a column beside the picture. */
import { expect, type Page } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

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

test('a folder is edited beside the picture, and unsaved text survives a reload', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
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
  await tab(page, 'src/app.js').click();
  await expect(textOf(page)).toHaveText('saved and not');
  expect((await swarm.run('node1', 'cat ~/shop/src/app.js')).screen).toBe('saved');
});

test('a host without power refuses to save, and the text waits for it @long', async ({ swarm, page }) => {
  await openShop(swarm, { notes: '' });
  await page.keyboard.type('mine');
  await button(page, 'Kill node1').click();
  await button(page, 'Save').click();
  await expect(page.getByText('was not written: node1 is powered off.')).toBeVisible();
  await page.evaluate(() => window.swarmscope.fault('power-on', 'node1'));
  await swarm.advance(10);
  await button(page, 'Save').click();
  await expect(page.getByText('Saved on node1')).toBeVisible();
  expect((await swarm.run('node1', 'cat ~/shop/notes')).screen).toBe('mine');
});

test('errors stand at their line, and services and tasks lead to each other @long', async ({ swarm, page }) => {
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
