/** Works through a lab sheet as its reader would. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { SwarmPage } from './swarm-page.ts';

export const fenced = (text: string): string => `\n\`\`\`bash\n${text}\n\`\`\`\n`;
export const lab = (...blocks: string[]): string => `# Lab\n${blocks.map(fenced).join('')}`;
export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });
export const sheet = (page: Page): Locator => page.getByRole('region', { name: 'Lab sheet' });
export const cards = (page: Page): Locator => sheet(page).locator('[data-kind=command], [data-kind=file]');
export const ticks = (within: Page | Locator): Locator => within.getByRole('img', { name: 'Done' });
export const hosts = async (swarm: SwarmPage): Promise<string[]> =>
  (await swarm.snapshot()).machines.map(({ name }) => name);

/** Opens `lab.md` of a repository on GitHub that has these files. Resolves to the list of the paths that the page asks for. */
export async function openLinked(
  swarm: SwarmPage,
  body: string,
  others: Record<string, string> = {},
): Promise<string[]> {
  const root = 'https://raw.githubusercontent.com/school/labs/main/';
  const headers = { 'Access-Control-Allow-Origin': '*' };
  const files: Record<string, string> = { 'lab.md': body, ...others };
  const asked: string[] = [];
  await swarm.page.route(`${root}**`, (route) => {
    const path = route.request().url().slice(root.length);
    asked.push(path);
    return route.fulfill({ body: files[path] ?? '', status: path in files ? 200 : 404, headers });
  });
  await swarm.openRunning('./?lesson=https://github.com/school/labs/blob/main/lab.md');
  await expect(sheet(swarm.page)).toBeVisible();
  return asked;
}

export async function finish(swarm: SwarmPage, card: Locator): Promise<void> {
  await expect(async () => {
    await swarm.advance(5);
    expect(await button(card, /^(Stop|Loading…)$/).count()).toBe(0);
  }).toPass({ intervals: [0], timeout: 40_000 });
}

export async function press(swarm: SwarmPage, card: Locator, name: string | RegExp = /^(Run|Save)$/): Promise<void> {
  await button(card, name).click();
  await finish(swarm, card);
}
