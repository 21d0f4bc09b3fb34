/// <reference lib="dom" />
/** Times what the page does itself: the search and the exported pictures. Only its main thread counts. */
import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { openPage, projectRoot, serveBuiltPage, taskTime } from '../browser.ts';
import { evaluating } from '../deploying.ts';

const addingSearch = (folder: string): string[] =>
  evaluating(`const { addFolder } = await import('./src/tooling/site/side-folders.mjs');
    const { searchFiles } = await import('./src/tooling/search/search-files.mjs');
    addFolder(${JSON.stringify(folder)}, 'docs', await searchFiles('en'));`);

export async function* inPage(): AsyncGenerator<[string, number]> {
  const { chrome, address, outDir, close } = await serveBuiltPage();
  try {
    execFileSync(process.execPath, addingSearch(outDir), { cwd: projectRoot() });
    for (const start of ['5x10', '50x100']) {
      const page = await openPage(chrome, `${address}?start=${start}&paused`);
      const busy = await taskTime(page, 'threadTicks');
      for (const [name, work] of Object.entries(worksOn(page))) {
        const before = await busy();
        await work();
        yield [`${name}: ${start}`, 1000 * ((await busy()) - before)];
      }
      await page.close();
    }
  } finally {
    await close();
  }
}

export function worksOn(page: Page): Record<string, () => Promise<unknown>> {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const download = (name: string) => Promise.all([page.waitForEvent('download', { timeout: 0 }), click(name)]);
  const search = async (query: string, answer: RegExp): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill(query);
    await page.locator('[role=option]', { hasText: answer }).first().waitFor();
    await page.keyboard.press('Escape');
  };
  return {
    'The first search': () => search('why does a swarm need a quorum', /majority/),
    'A later search': () => search('how do I undo an update', /roll/i),
    'A failure and its 30 seconds': () =>
      page.evaluate(async () => {
        await window.swarmscope.fault('power-off', 'node5');
        await window.swarmscope.time.advance(30);
        await window.swarmscope.painted();
      }),
    async 'Save a picture'() {
      await click('Share this moment');
      await download('Save a picture');
    },
    async 'Save a video of the failure'() {
      await click('Save a video');
      await download('Latest action');
    },
  };
}
