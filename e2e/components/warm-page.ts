/**
 * The fixture of component tests. The tests of a file share one loaded page, whose engine makes a new cluster for each.
 * `README.md` says how to write one.
 */
import { test as base, expect, type Page } from '@playwright/test';
import { defaultScenario } from '../../src/content/scenarios/scenarios.ts';
import type { Snapshot } from '../../src/protocol/snapshot.ts';
import type { OpeningClients } from '../../src/protocol/worker-messages.ts';
import type { Swarmscope } from '../../src/ui/app/scripting.ts';
import { SwarmPage, type viewNames } from '../support/swarm-page.ts';
import { installPageReset } from './page-reset.ts';

export { button } from '../support/button.ts';
export { expect };

const VIEW_IDS = {
  Overview: 'cluster',
  Application: 'application',
  Raft: 'raft',
  Network: 'network',
  Scheduler: 'orchestration',
} as const;

interface Shown {
  /** A scenario's name, or a size such as `3+2` or `10x40`. */
  start?: string;
  view?: (typeof viewNames)[number];
  /** Published ports get background requests by default. */
  clients?: OpeningClients;
  /** The window's size, if it differs from the file's. */
  size?: { width: number; height: number };
}

/** Matches the menus, popovers and dialogs that are open. */
const OVERLAYS = '[data-overlay], dialog[open]';

export class WarmPage extends SwarmPage {
  readonly #address: string;
  readonly #size: Shown['size'];
  #loads = 0;

  constructor(page: Page, address: string) {
    super(page);
    this.#address = address;
    this.#size = page.viewportSize()!;
    page.on('domcontentloaded', () => this.#loads++);
  }

  /** Shows a new cluster with time paused, in a page that is as it was after loading. */
  async show({ start = defaultScenario, view = 'Overview', clients = true, size }: Shown = {}): Promise<void> {
    const { page } = this;
    if (this.#loads === 0) {
      await page.addInitScript(installPageReset);
      await this.open(`${this.#address}?paused`);
      await page.evaluate(() => window.pageReset.remember());
    } else await this.resize(this.#size!);
    await page.evaluate((all) => window.pageReset.reset(...all), [start, clients, VIEW_IDS[view]] as const);
    if (size) await this.resize(size);
  }

  async resize(size: NonNullable<Shown['size']>): Promise<void> {
    await this.page.setViewportSize(size);
    await this.painted();
  }

  /** Follows the system's theme, as the page does until the user chooses one. */
  async setTheme(colorScheme: 'light' | 'dark'): Promise<void> {
    await this.page.emulateMedia({ colorScheme });
    await expect(this.page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await this.painted();
  }

  async fault(...words: Parameters<Swarmscope['fault']>): Promise<void> {
    expect(await this.page.evaluate((all) => window.swarmscope.fault(...all), words)).toMatchObject({ ok: true });
  }

  /** Lets time run by the wall clock, for what moves only then. */
  play(): Promise<void> {
    return this.page.evaluate(() => window.swarmscope.time.play());
  }

  /** Text crosses from the page four times as fast as an object. */
  override async snapshot(): Promise<Snapshot> {
    return JSON.parse(await this.page.evaluate(async () => JSON.stringify(await window.swarmscope.snapshot())));
  }

  /** Ends a test's use of the page. Returns false if the next test needs another. */
  async release(): Promise<boolean> {
    const { page } = this;
    if (page.isClosed() || this.#loads !== 1 || page.context().pages().length > 1) return false;
    if (!(await page.evaluate(() => window.pageReset?.isReusable()))) return false;
    await page.evaluate(() => window.swarmscope.time.pause());
    await page.unrouteAll();
    await page.mouse.move(0, 0);
    for (let presses = 0; await page.locator(OVERLAYS).count(); presses++) {
      if (presses === 3) return false;
      await page.keyboard.press('Escape');
      await this.painted();
    }
    await this.blur();
    return true;
  }
}

/** The page that the last test has left, and the file and options that it was made for. */
let kept: { key: string; swarm: WarmPage } | undefined;

export const test = base.extend<{ swarm: WarmPage; language: 'en' | 'de' }>({
  language: ['en', { option: true }],
  swarm: async ({ browser, language, viewport, hasTouch, isMobile, locale, colorScheme }, use, info) => {
    const key = JSON.stringify([info.file, language, viewport, hasTouch, isMobile, locale, colorScheme]);
    const last = kept;
    kept = undefined;
    let swarm = last?.key === key && !last.swarm.page.isClosed() ? last.swarm : undefined;
    if (swarm) await swarm.page.emulateMedia({ colorScheme, reducedMotion: 'no-preference', forcedColors: 'none' });
    else {
      await last?.swarm.page.context().close();
      swarm = new WarmPage(await (await browser.newContext()).newPage(), language === 'en' ? './' : `./${language}/`);
    }
    await use(swarm);
    const errors = swarm.errors.splice(0);
    if (info.status === 'passed' && (await swarm.release())) kept = { key, swarm };
    else await swarm.page.context().close();
    expect(errors, 'what the page complained of').toEqual([]);
  },
  page: ({ swarm }, use) => use(swarm.page),
  context: ({ swarm }, use) => use(swarm.page.context()),
});
