// `npm run gallery [NAME...]` (after `npm run build`): takes the screenshots in docs/images. Each shows a state that
// any user can reach.
import { join } from 'node:path';
import { findChromium } from './chromium.mjs';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const { chromium } = await import('@playwright/test');
const { preview } = await import('vite');

/** `play` runs in the page while time is paused. */
const pictures = [
  { name: 'overview', query: '', theme: 'light', play: () => window.swarmscope.time.advance(20.3) },
  {
    name: 'application',
    query: '?start=voting-app&lens=application',
    theme: 'light',
    play: async () => {
      await window.swarmscope.run('node1', 'curl -s -d vote=a localhost');
      await window.swarmscope.time.advance(10);
    },
  },
  {
    name: 'raft',
    query: '?lens=raft',
    theme: 'dark',
    play: async () => {
      await window.swarmscope.time.advance(3);
      await window.swarmscope.fault('power-off', 'node1');
      await window.swarmscope.time.advance(25);
    },
  },
];

const server = await preview({ root, preview: { port: 4179, strictPort: true }, logLevel: 'error' });
const browser = await chromium.launch({ executablePath: await findChromium(), args: ['--disable-gpu'] });
const wanted = process.argv.slice(2);
for (const { name, query, theme, play } of pictures) {
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, colorScheme: theme });
  await page.goto(`http://localhost:4179/${query}`);
  await page.evaluate(() => window.swarmscope.ready.then(() => window.swarmscope.time.pause()));
  await page.locator('.xterm-rows', { hasText: '~$' }).waitFor();
  await page.evaluate(play);
  await page.evaluate(() => window.swarmscope.painted());
  await page.screenshot({ path: join(root, 'docs/images', `${name}.png`), animations: 'allow' });
  await page.close();
  console.log(`docs/images/${name}.png`);
}
await browser.close();
await server.close();
