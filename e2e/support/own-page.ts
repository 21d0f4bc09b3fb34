/** Serves the small web application of `e2e/testdata/own-page` from the simulated cluster, on the ports 8081 and 8082. */
import { join } from 'node:path';
import { expect, type FrameLocator, type Locator } from '@playwright/test';
import { openBrowser } from './browser-window.ts';
import { readRelease } from './static-host.ts';
import type { SwarmPage } from './swarm-page.ts';

/** `realAddress` replaces `REAL` in its files. */
export async function serveOwnPage(swarm: SwarmPage, realAddress = ''): Promise<void> {
  const writes = [...readRelease(join(import.meta.dirname, '../testdata/own-page'))].map(
    ([path, text]) => `cat > site/${path} <<'END'\n${String(text).replaceAll('REAL', realAddress)}END`,
  );
  const create = `docker service create --name site -p 8081:3000 -p 8082:3000 --constraint node.hostname==node1 \
    --mount type=bind,src=$PWD/site,dst=/app node:26-alpine node /app/server.js`;
  const script = ['mkdir -p site/public/lib', ...writes, create].join('\n');
  const result = await swarm.page.evaluate((lines) => window.swarmscope.run('node1', lines), script);
  expect(result.exit, result.screen).toBe(0);
}

export const framedPage = ({ page }: SwarmPage): FrameLocator =>
  page.frameLocator('iframe[src$="page-frame.html"]').frameLocator('iframe');

/** Advances virtual time, which each of a page's requests needs, until the element has the text. */
export async function expectSoon(swarm: SwarmPage, element: Locator, text: string | RegExp): Promise<void> {
  await expect(async () => {
    await swarm.advance(0.25);
    await expect(element).toContainText(text, { timeout: 50 });
  }).toPass({ intervals: [0], timeout: 90_000 });
}

/** The real browser logs that it does not compile attributes such as `onclick`, which the frame's script does instead. */
export function forgetRefusedHandlers({ errors }: SwarmPage): void {
  errors.splice(0, errors.length, ...errors.filter((error) => !error.includes('Executing inline event handler')));
}

/** Opens a page whose script replaces "Loading" with "42", which it fetches from its server. */
export async function openScriptedPage(swarm: SwarmPage): Promise<void> {
  const html = `<p id=out>Loading</p><script>fetch("n.txt").then((r) => r.text()).then((n) => out.innerText = n)</script>`;
  const script = `mkdir one; echo '${html}' > one/index.html; echo 42 > one/n.txt
    docker run -d --name one -p 8083:80 -v $PWD/one:/usr/share/nginx/html nginx:1.26`;
  const result = await swarm.page.evaluate((lines) => window.swarmscope.run('node1', lines), script);
  expect(result.exit, result.screen).toBe(0);
  await (await openBrowser(swarm)).visit('node1:8083');
}
