/** From an application that runs to one that survives: the starter, and a folder of the learner's own. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { openFolder } from './support/open.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const PATIENCE = { timeout: 120_000 };
const button = ({ page }: SwarmPage, name: string) => page.getByRole('button', { name, exact: true });

/** Lets time pass until the application answers with this text. */
async function expectAnswer(swarm: SwarmPage, text: string): Promise<void> {
  const answer = async () => {
    await swarm.advance(5);
    return JSON.stringify(await swarm.run('node2', 'curl -s localhost:8080'));
  };
  await expect.poll(answer, PATIENCE).toContain(text);
}

test('the starter is found, deployed, changed, made to survive and downloaded @medium', async ({ swarm, page }) => {
  test.setTimeout(600_000);
  await swarm.open();
  await button(swarm, 'Learn').click();
  await button(swarm, 'Run my own app').click();
  await expect(swarm.caption).toContainText('Only a registry runs so far', PATIENCE);
  await button(swarm, 'Build and deploy').click();
  await expectAnswer(swarm, 'My notes');

  await page.getByRole('tab', { name: 'app.js' }).click();
  await page.locator('.cm-line', { hasText: 'const TITLE' }).click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await page.keyboard.type(' for today');
  await button(swarm, 'Build and deploy').click();
  await expectAnswer(swarm, 'My notes for today');

  for (const remedy of ['Store it on NFS', 'Add a health check', 'Roll back on failure']) {
    await button(swarm, remedy).click(PATIENCE);
    await expect(
      page
        .getByRole('region', { name: /^Changes to/ })
        .getByText(/^\+/)
        .first(),
    ).toBeInViewport();
    const before = (await swarm.snapshot()).commands!.file!.at;
    await button(swarm, 'Apply and deploy').click();
    await swarm.advanceUntil('the deployment', ({ commands }) => commands!.file!.at !== before, 300);
  }
  // The caption tells the deployment first.
  await swarm.advance(90);
  await expect(swarm.caption).toContainText('notes keeps all five promises', PATIENCE);

  const download = page.waitForEvent('download');
  await button(swarm, 'Download project').first().click();
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(strFromU8(files['notes/app.js']!)).toContain('My notes for today');
  expect(strFromU8(files['notes/stack.yml']!)).toContain('failure_action: rollback');
  expect(strFromU8(files['notes/DEPLOY.md']!)).toMatch(
    /mkdir -p \/srv\/notes-db-nfs.*stack deploy -c stack.yml notes/s,
  );
});

test('a folder without a stack file runs its own code, and a failed build stops the rest @long', async ({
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
  await page.getByRole('button', { name: /^Import/ }).click();
  await expectAnswer(swarm, 'Mine');

  await swarm.run('node1', 'docker service rm registry && echo "COPY gone ." >> Dockerfile');
  await button(swarm, 'Build and deploy').click();
  await page.getByRole('button', { name: /^Run docker service create --name registry/ }).click();
  const status = async () => {
    await swarm.advance(5);
    return page.locator('[data-editor]').textContent();
  };
  await expect.poll(status, PATIENCE).toContain('COPY gone .COPY failed');
  await expect(button(swarm, 'Build and deploy')).toBeEnabled();
  await expect(page.locator('[data-pinned-command]')).toContainText('docker build');
});

test('the search leads to the starter, and Faults to the failure test @long', async ({ swarm, page }) => {
  await swarm.open();
  await button(swarm, 'Faults').click();
  await page.getByRole('menuitem', { name: /^Failure test/ }).click();
  await expect(page.getByRole('region', { name: 'Failure test' })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('run my own app');
  await page
    .getByRole('option')
    .filter({ hasText: /^(Learn)?\s*Run my own app/ })
    .click();
  await expect(page.getByRole('tab', { name: 'stack.yml' })).toBeVisible(PATIENCE);
});
