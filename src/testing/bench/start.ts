/** Times `npm start` with its packages installed, and a first visit until a command works, beside the built site and the development server. */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { openPage, projectRoot, withBuiltPage } from './browser.ts';
import { type Measurement, median, type Section } from './measurement.ts';

const RUNS = 3;
/** A visit after `npm start` may take this many times as long as one to the built site. */
const VISIT_RATIO = 1.5;

export const start: Section = {
  name: 'start',
  title: 'From npm start to the first command',
  run: () => withBuiltPage(measure),
};

async function measure(chrome: Browser, builtSite: string): Promise<Measurement[]> {
  const row = (what: string): Measurement => ({ what, unit: 'ms', values: [], better: 'less' });
  const rows = {
    built: row('visit to the built site'),
    visit: row('visit after npm start'),
    development: row('first npm run dev and its visit'),
    first: row('first npm start and its visit'),
    second: row('second npm start and its visit'),
  };
  for (let run = 0; run < RUNS; run++) {
    for (const cache of ['.vite', '.cache/swarmscope-start'])
      rmSync(join(projectRoot(), 'node_modules', cache), { recursive: true, force: true });
    rows.development.values.push((await startAndVisit(chrome, ['--dev'])).totalMs);
    const first = await startAndVisit(chrome, []);
    rows.first.values.push(first.totalMs);
    rows.visit.values.push(first.visitMs);
    rows.second.values.push((await startAndVisit(chrome, [])).totalMs);
    rows.built.values.push(await visit(chrome, builtSite));
  }
  rows.visit.aim = VISIT_RATIO * median(rows.built.values);
  return Object.values(rows);
}

async function startAndVisit(chrome: Browser, args: readonly string[]): Promise<{ totalMs: number; visitMs: number }> {
  const begun = performance.now();
  const server = spawn(process.execPath, [join(projectRoot(), 'src/tooling/start.mjs'), ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
    // The build in this process has set the variable.
    env: { ...process.env, NODE_ENV: undefined },
  });
  try {
    for await (const printed of server.stdout.iterator({ destroyOnReturn: false })) {
      const address = /is at (\S+)/.exec(String(printed))?.[1];
      if (!address) continue;
      const startMs = performance.now() - begun;
      const visitMs = await visit(chrome, address);
      return { totalMs: startMs + visitMs, visitMs };
    }
    throw new Error('the server ended without printing its address');
  } finally {
    server.kill();
  }
}

async function visit(chrome: Browser, address: string): Promise<number> {
  const begun = performance.now();
  const page = await openPage(chrome, address);
  await page.evaluate(() => window.swarmscope.run('node1', 'docker node ls'));
  const elapsed = performance.now() - begun;
  await page.close();
  return elapsed;
}
