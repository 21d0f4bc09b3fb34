/** Drives the Browser tab. Its requests run in virtual time, so each visit advances the clock. */
import { expect, type Locator } from '@playwright/test';
import type { SwarmPage } from './swarm-page.ts';

export class BrowserWindow {
  readonly window: Locator;
  readonly answer: Locator;
  readonly load: Locator;
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    this.#swarm = swarm;
    const { page } = swarm;
    this.window = page.getByRole('region', { name: 'Browser', exact: true });
    this.answer = page.getByRole('status', { name: 'Response' });
    this.load = page.getByRole('region', { name: 'Load generator' });
  }

  get address(): Locator {
    return this.window.getByRole('textbox', { name: 'Address' });
  }

  async visit(address: string, seconds = 1): Promise<void> {
    await this.address.fill(address);
    await this.window.getByRole('button', { name: 'Go' }).click();
    await this.arrive(seconds);
  }

  async press(name: string, seconds = 1): Promise<void> {
    await this.window.getByRole('button', { name, exact: true }).click();
    await this.arrive(seconds);
  }

  /** Advances time until the page has loaded; a redirect needs a further round. */
  async arrive(seconds = 1): Promise<void> {
    for (let tries = 0; tries < 4; tries++) {
      await this.#swarm.advance(seconds);
      await this.#swarm.painted();
      if (!(await this.answer.innerText()).startsWith('Waiting')) return;
    }
    await expect(this.answer).not.toContainText('Waiting');
  }
}

export async function openBrowser(swarm: SwarmPage): Promise<BrowserWindow> {
  await swarm.openBrowser();
  const browser = new BrowserWindow(swarm);
  await expect(browser.window).toBeVisible();
  return browser;
}
