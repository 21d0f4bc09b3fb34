/** Serves the last build to a Chromium of its own, outside the test runner. */
import { chromium } from '@playwright/test';
import config from '../../playwright.config.ts';
import type { Moment } from '../../src/testing/gallery/moments.ts';
import { findChromium } from '../../src/tooling/chromium.mjs';
import { readRelease, startStaticHost } from '../support/static-host.ts';
import { SwarmPage } from '../support/swarm-page.ts';
import { reach } from './reach.ts';

export interface Camera {
  /** Reaches the moment in a fresh profile, and calls `use` once the page stands still. */
  visit(moment: Moment, use: (swarm: SwarmPage) => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

export async function openCamera(): Promise<Camera> {
  const port = Number(process.env.SWARMSCOPE_PORT ?? 4179);
  const host = await startStaticHost({ folder: '/', port });
  host.deploy(readRelease('dist'));
  const browser = await chromium.launch({ ...config.use?.launchOptions, executablePath: await findChromium() });
  return {
    async visit(moment, use) {
      const page = await browser.newPage({ baseURL: `http://localhost:${port}/`, serviceWorkers: 'block' });
      try {
        const swarm = new SwarmPage(page);
        await reach(swarm, moment);
        await page.waitForLoadState('networkidle');
        await page.waitForFunction(() => !document.getAnimations().some((one) => one instanceof CSSTransition));
        await use(swarm);
      } finally {
        await page.close();
      }
    },
    async close() {
      await browser.close();
      host.close();
    },
  };
}
