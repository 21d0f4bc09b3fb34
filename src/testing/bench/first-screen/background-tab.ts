/** A tab that can really be hidden. Playwright keeps its own pages visible. */
import type { Browser } from '@playwright/test';
import { openPlainTab, type PlainTab } from './plain-tab.ts';

export interface Tab extends PlainTab {
  hide(): Promise<void>;
}

const READY = `(async () => {
  for (let tries = 0; !window.swarmscope && tries < 600; tries++) await new Promise((go) => setTimeout(go, 50));
  await swarmscope.ready;
})()`;

export async function openTab(chrome: Browser, url: string): Promise<Tab> {
  const tab = await openPlainTab(chrome);
  await tab.send('Page.navigate', { url });
  await tab.evaluate(READY);
  return {
    ...tab,
    async hide() {
      // Freezing hides a page, and it stays hidden when it runs again.
      for (const state of ['frozen', 'active']) await tab.send('Page.setWebLifecycleState', { state });
      if (!(await tab.evaluate('document.hidden'))) throw new Error('Chromium did not hide the tab.');
    },
  };
}
