// `npm run gallery [NAME...]` (after `npm run build`): takes the screenshots and the animation in docs/images. Each shows
// a state that any user can reach.
import { readFileSync, writeFileSync } from 'node:fs';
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

const port = Number(process.env.SWARMSCOPE_PORT ?? 4179);
const server = await preview({ root, preview: { port, strictPort: true }, logLevel: 'error' });
const browser = await chromium.launch({ executablePath: await findChromium(), args: ['--disable-gpu'] });
const isWanted = (name) => process.argv.length === 2 || process.argv.includes(name);

/** Opens the page, and pauses it. */
async function open(query, colorScheme, viewport) {
  const page = await browser.newPage({ viewport, colorScheme });
  await page.goto(`http://localhost:${port}/${query}`);
  await page.evaluate(() => window.swarmscope.ready.then(() => window.swarmscope.time.pause()));
  await page.locator('.xterm-rows', { hasText: '~$' }).waitFor();
  return page;
}

function save(name, bytes) {
  writeFileSync(join(root, 'docs/images', name), bytes);
  console.log(`docs/images/${name}: ${Math.round(bytes.length / 1000)} kB`);
}

for (const { name, query, theme, play } of pictures.filter(({ name }) => isWanted(name))) {
  const page = await open(query, theme, { width: 1366, height: 650 });
  await page.evaluate(play);
  await page.evaluate(() => window.swarmscope.painted());
  await page.waitForFunction(() => !document.getAnimations().some((one) => one instanceof CSSTransition));
  save(`${name}.png`, await page.screenshot({ animations: 'allow' }));
  await page.close();
}

if (isWanted('election')) {
  const page = await open('', 'light', { width: 1100, height: 720 });
  await page.evaluate(async () => {
    // Without a video encoder, Share exports a GIF: the only animation that every Markdown viewer plays.
    delete window.VideoEncoder;
    await window.swarmscope.time.advance(3);
    await window.swarmscope.fault('power-off', 'node1');
    await window.swarmscope.time.advance(90);
  });
  for (const name of ['Share this moment', 'Export a video', 'Latest story'])
    await page.getByRole('button', { name }).click();
  const download = await page.waitForEvent('download', { timeout: 900_000 });
  save('election.gif', readFileSync(await download.path()));
}
await browser.close();
await server.close();
