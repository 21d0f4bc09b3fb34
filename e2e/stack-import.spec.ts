/** Importing a stack from files, a folder and an address, and changing what the import assumes. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from '@playwright/test';
import { PRIVATE_PROJECT } from '../src/testing/fixtures/private-project.ts';
import { openFile, openFolder, openText } from './support/open.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const STACK = `services:\n  web:\n    image: nginx:1.26\n    deploy:\n      replicas: \${COUNT}\n`;

async function chooseFolder(swarm: SwarmPage, folder: string, files: Record<string, string>): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  await swarm.open();
  await openFolder(swarm.page, folder);
}

const deployed = (swarm: SwarmPage, service: string, replicas: number): Promise<number> =>
  swarm.advanceUntil(service, ({ services }) =>
    services.some(({ name, desired }) => name === service && desired === replicas),
  );

test('a folder is read with its .env and without clutter, and one of its stacks is chosen @long', async ({
  swarm,
}, info) => {
  const { page } = swarm;
  const files = {
    'stack.yml': STACK,
    'other.yml': STACK.replace('web', 'api'),
    '.env': 'COUNT=4\n',
    'node_modules/a/index.js': '',
    'logo.png': '\0',
  };
  await chooseFolder(swarm, info.outputPath('shop'), files);
  await expect(page.getByRole('dialog')).toContainText(
    'Read 3 files from shop. Skipped: logo.png (not text, or the encoding is not UTF-8 or UTF-16); node_modules.',
  );
  await page.getByRole('radio', { name: 'other.yml' }).check();
  await expect(page.getByRole('heading', { name: /from .*other.yml/ })).toBeVisible();
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await swarm.advanceUntil('api', ({ services }) =>
    services.some(({ name, desired }) => name.endsWith('_api') && desired === 4),
  );
});

test('the name and the override file are choices, and the clients call the web port @long', async ({ swarm }, info) => {
  const { page } = swarm;
  await chooseFolder(swarm, info.outputPath('shop'), {
    'docker-compose.yml': `services:\n  web: { image: nginx, ports: ['80:80'] }\n  db: { image: redis, ports: ['6379:6379'] }\n`,
    'docker-compose.override.yml': 'services:\n  web: { deploy: { replicas: 3 } }\n',
  });
  const merge = page.getByRole('checkbox', { name: 'Merge docker-compose.override.yml' });
  const name = page.getByRole('textbox', { name: 'Stack name' });
  await expect(name).toHaveValue('shop');
  await expect(merge).not.toBeChecked();
  await name.fill('my stack');
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText("cannot be a stack's name");
  await name.fill('stack');
  await merge.check();
  await expect(page.getByRole('heading', { name: /^Stack stack, .*override/ })).toBeVisible();
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await deployed(swarm, 'stack_web', 3);
  await swarm.advance(30);
  const [clients] = (await swarm.snapshot()).network.loads;
  expect(clients.answered).toBeGreaterThan(0);
  expect(clients.targets.filter(({ port }) => port !== 80)).toEqual([]);
});

test('an assumption is changed before and after opening, and a refused value stays in its field @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const field = page.getByRole('textbox', { name: 'COUNT' });
  await swarm.open();
  await openFile(page, { name: 'shop.yml', text: STACK });
  await field.fill('3');
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(swarm.scenarioButton).toContainText('shop');
  await deployed(swarm, 'shop_web', 3);
  await swarm.run('node1', 'sed -i s/web:/front:/ $(find . -name shop.yml)');
  await page.getByRole('button', { name: 'Assumptions' }).click();
  await field.fill('many');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
  await expect(field).toHaveValue('many');
  await field.fill('5');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await deployed(swarm, 'shop_front', 5);
});

test('?stack= opens the stack, names its host and leaves the URL @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.route('**/files/a.yml', (route) => route.fulfill({ body: STACK.replace(/\$.*/, '2') }));
  await swarm.openRunning('./?stack=./files/a.yml&stack_name=shop');
  await expect(page.getByLabel('Imported stack')).toContainText('Imported shop from localhost');
  await deployed(swarm, 'shop_web', 2);
  expect(page.url()).not.toContain('stack=');
});

test('an address that fails names its cause @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.route('**/files/missing.yml', (route) => route.fulfill({ status: 404 }));
  await page.route('**/files/large.yml', (route) => route.fulfill({ body: '#'.repeat(600_000) }));
  await page.route('**/files/page.yml', (route) => route.fulfill({ body: '<!DOCTYPE html>' }));
  await page.route('**/files/down.yml', (route) => route.abort());
  await swarm.open();
  const causes = { missing: 'status 404', large: 'larger than 500 kB', page: 'an HTML page', down: 'not reachable' };
  for (const [name, cause] of Object.entries(causes)) {
    await openText(page, `./files/${name}.yml`);
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText(cause);
  }
  // The browser logs each failed request.
  expect(swarm.errors.splice(0).filter((text) => !/Failed to load resource|down\.yml/.test(text))).toEqual([]);
});

test('the private values of a folder leave the page only on request @long', async ({ swarm }, info) => {
  const { page } = swarm;
  const download = async (name: string, role: 'button' | 'menuitem' = 'button'): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole(role, { name }).click()]);
    return readFileSync(await file.path(), 'utf8');
  };
  const stack = PRIVATE_PROJECT['stack.yml']!.replace('LICENCE:', 'API_KEY: $API_KEY');
  await chooseFolder(swarm, info.outputPath('shop'), { ...PRIVATE_PROJECT, 'stack.yml': stack });
  await expect(page.getByRole('dialog')).toContainText(/Possible credentials.*terraform\.tfvars.*RETIRED/);
  await page.getByRole('textbox', { name: 'API_KEY' }).fill('PRIVATE-chosen');
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  for (const service of ['web', 'api', 'db']) await deployed(swarm, `shop_${service}`, 1);

  await page.getByRole('button', { name: 'Share this moment' }).click();
  await expect(page.getByRole('region', { name: 'Needed values' })).toContainText('File conf/default.conf');
  await page.getByText('Files and other values').click();
  await expect(page.getByRole('dialog')).toContainText(/File settings\.ini.*Variable POSTGRES_PASSWORD/s);
  await page.getByText('Other formats').click();
  for (const name of ['Download as a file', 'Events as JSON', 'Script for real Docker hosts', 'Terminal as asciicast'])
    expect(await download(name), name).not.toMatch(/PRIVATE(?! KEY)|UNUSED/);
  const link = page.getByRole('textbox', { name: 'Link to this cluster' });
  const address = await link.inputValue();
  await page.getByRole('checkbox', { name: 'Replace private values' }).uncheck();
  await expect(link).not.toHaveValue(address);
  expect(await download('Download as a file')).toMatch(/^(?!.*UNUSED).*PRIVATE-db/);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Failure test' }).click();
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  expect(await download('JUnit XML', 'menuitem')).toMatch(
    /^(?!.*PRIVATE).*The variable API_KEY is &quot;\$\{API_KEY\}&quot;/s,
  );
});

test('the Share dialog offers only the link that its checkbox describes @long', async ({ swarm, context }, info) => {
  const { page } = swarm;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await chooseFolder(swarm, info.outputPath('shop'), PRIVATE_PROJECT);
  await page.getByRole('button', { name: /^Import/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  for (const service of ['web', 'api', 'db']) await deployed(swarm, `shop_${service}`, 1);
  await page.evaluate(() => window.swarmscope.time.pause());
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  const link = dialog.getByRole('textbox', { name: 'Link to this cluster' });
  const masked = await link.inputValue();
  /** Clicks the checkbox, and lists the links and buttons that take the focus before the worker can answer. */
  const offeredAfterClick = (): Promise<string[]> =>
    dialog.evaluate(async (element) => {
      element.querySelector<HTMLElement>('[type=checkbox]')!.click();
      await Promise.resolve();
      return [...element.querySelectorAll<HTMLInputElement>('[readonly], button')].flatMap((control) => {
        control.focus();
        return document.activeElement === control ? [control.value || control.textContent.trim()] : [];
      });
    });

  const early = await offeredAfterClick();
  for (const offer of [masked, 'Copy', 'Download as a file']) expect.soft(early.includes(offer), offer).toBe(false);
  await expect(link).not.toHaveValue(masked);
  await dialog.getByRole('button', { name: 'Copy' }).click();
  await expect(dialog).toContainText('Link copied.');

  const unmasked = await link.inputValue();
  expect(await offeredAfterClick()).not.toContain(unmasked);
  await expect(link).toHaveValue(masked);
  // The clipboard still holds the link with the private values.
  await expect(dialog).not.toContainText('Link copied.');
});

test('an oversized stack file is the only complaint @long', async ({ swarm }, info) => {
  await chooseFolder(swarm, info.outputPath('shop'), { 'big.yml': STACK + '#'.repeat(600_000), '.env': 'COUNT=1\n' });
  const dialog = swarm.page.getByRole('dialog');
  await expect(dialog).toContainText('Skipped: big.yml (over 500 kB)');
  await expect(dialog.getByRole('alert')).toContainText('finds nothing to open');
});
