/**
 * The page object for browser tests. It opens the page, advances virtual time (it never waits for it), finds objects in
 * the view (`canvas-page.ts`) and reads terminals. A test fails if the page logs an error or warning, throws, or has a
 * failed request.
 */
import { setTimeout } from 'node:timers/promises';
import { test as base, expect, type Locator, type Page } from '@playwright/test';
import type { MachineView, NodeView, Snapshot, TaskView } from '../../src/protocol/snapshot.ts';
import type { AdvanceResult, RunResult } from '../../src/protocol/worker-messages.ts';
import type { Swarmscope } from '../../src/ui/app/scripting.ts';
import { CanvasPage } from './canvas-page.ts';
import { TerminalPane } from './terminal-pane.ts';

declare global {
  interface Window {
    swarmscope: Swarmscope;
  }
}

export const test = base.extend<{ swarm: SwarmPage }>({
  swarm: async ({ page, context, browser }, use) => {
    const swarm = new SwarmPage(page);
    if (process.env.SWARMSCOPE_LAG) await lag(page, Number(process.env.SWARMSCOPE_LAG));
    await use(swarm);
    // A second user's page would go on playing through all later tests.
    for (const other of browser.contexts()) if (other !== context) await other.close();
    expect(swarm.errors, 'what the page complained of').toEqual([]);
  },
});

/**
 * Delays about a third of the scripts by up to `longestMs`, to expose code or tests that depend on the order in which
 * chunks load.
 */
async function lag(page: Page, longestMs: number): Promise<void> {
  await page.route(/\.js$/, async (route) => {
    if (Math.random() < 1 / 3) await setTimeout(Math.random() * longestMs);
    await route.fallback();
  });
}

/**
 * The test machine gained or lost a network interface, as happens with containers. The page retries, and the test
 * notices anything still missing.
 */
const NETWORK_CHANGED = 'net::ERR_NETWORK_CHANGED';

/** The warning that Playwright logs when it blocks a service worker. */
const NO_SERVICE_WORKER = 'Service Worker registration blocked by Playwright';

/** Resolves once this tab's cluster has been autosaved. */
export const waitForAutosave = (page: Page) =>
  page.waitForFunction(() => sessionStorage.getItem('swarmscope.kept') !== null);

export const viewNames = ['Overview', 'Application', 'Raft', 'Network', 'Scheduler'] as const;

/** xterm warns when a busy machine makes one of its idle tasks late. Speed is not asserted in tests. */
const XTERM_WAS_SLOW = 'task queue exceeded allotted deadline';

export class SwarmPage extends CanvasPage {
  readonly inspector: Locator;
  /** The inspector's heading, which names the selected object. */
  readonly selected: Locator;
  readonly caption: Locator;
  readonly clock: Locator;
  /** Uncaught errors, console errors and warnings, and failed requests. A test that expects some must remove them. */
  readonly errors: string[] = [];

  constructor(page: Page) {
    super(page);
    this.inspector = page.getByLabel('Inspector', { exact: true });
    this.selected = this.inspector.getByRole('heading', { level: 2 });
    this.caption = page.getByRole('main').getByRole('status').first();
    this.clock = page.getByRole('region', { name: 'Time' }).getByRole('timer', { name: 'Virtual time' }).first();
    page.on('pageerror', (error) => this.errors.push(`uncaught: ${error.stack ?? error.message}`));
    page.on('console', (message) => {
      if (!['error', 'warning'].includes(message.type())) return;
      if ([NETWORK_CHANGED, NO_SERVICE_WORKER, XTERM_WAS_SLOW].some((text) => message.text().includes(text))) return;
      this.errors.push(`${message.type()}: ${message.text()}`);
    });
    page.on('requestfailed', (request) => {
      // The browser aborts pending requests when it leaves a page, which is harmless.
      const reason = request.failure()?.errorText;
      if (reason !== 'net::ERR_ABORTED' && reason !== NETWORK_CHANGED)
        this.errors.push(`failed: ${request.url()} ${reason}`);
    });
  }

  /** Opens the page and stops its clock, so that time passes only by `advance`. */
  async open(address = './'): Promise<void> {
    await this.openRunning(address);
    await this.page.evaluate(() => window.swarmscope.time.pause());
    await this.painted();
  }

  /**
   * Like `open`, but also waits until every chunk has loaded. Registering the service worker is the page's last step.
   */
  async openFullyLoaded(): Promise<void> {
    const asked = this.page.waitForEvent('console', (message) => message.text().includes(NO_SERVICE_WORKER));
    await this.open();
    await asked;
    await this.painted();
  }

  /** Opens the page as a user does, with its clock running. */
  async openRunning(address = './'): Promise<void> {
    await this.page.goto(address, { waitUntil: 'domcontentloaded' });
    await this.page.waitForFunction(() => 'swarmscope' in window);
    await this.page.evaluate(() => window.swarmscope.ready);
  }

  /** Blocks matching requests until the returned function is called. */
  async holdBack(address: RegExp): Promise<() => void> {
    let release = (): void => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    await this.page.route(address, (route) => released.then(() => route.continue()));
    return release;
  }

  // --- simulation -------------------------------------------------------------------------------------------------------

  /** Advances virtual time and waits until the result is painted. */
  async advance(seconds: number): Promise<AdvanceResult> {
    const result = await this.page.evaluate((count) => window.swarmscope.time.advance(count), seconds);
    await this.painted();
    return result;
  }

  /** Advances time one second at a time until the condition holds. Returns the virtual seconds that passed. */
  async advanceUntil(what: string, condition: (snapshot: Snapshot) => boolean, limitSeconds = 60): Promise<number> {
    for (let passed = 0; passed <= limitSeconds; passed++) {
      if (condition(await this.snapshot())) {
        await this.painted();
        return passed;
      }
      await this.page.evaluate(() => window.swarmscope.time.advance(1));
    }
    throw new Error(`${what}: not within ${limitSeconds} virtual seconds`);
  }

  /** The elements of a drawing. `more` continues the selector. */
  drawn(name: string, more = ''): Locator {
    return this.stage.locator(`[data-drawing="${name}"]${more}`);
  }

  async stepUntilDrawn(drawing: Locator, seconds = 0.25): Promise<void> {
    for (let step = 0; step < 80 && (await drawing.count()) === 0; step++) await this.advance(seconds);
    await expect(drawing.first()).toBeAttached();
  }

  /** Goes from one decision to the next until a drawing is there. A labelled message lasts less than a millisecond. */
  async nextUntilDrawn(drawing: Locator): Promise<void> {
    for (let step = 0; step < 30 && (await drawing.count()) === 0; step++) {
      const before = await this.page.evaluate(() => window.swarmscope.time.now());
      await this.stepForward();
      await this.page.waitForFunction((then) => window.swarmscope.time.now() > then, before);
      await this.painted();
    }
    await expect(drawing.first()).toBeAttached();
  }

  /** A narrow time bar has this in its speed menu. */
  async stepForward(): Promise<void> {
    const button = this.page.getByRole('button', { name: 'Step forward' });
    if (await button.isVisible()) return button.click();
    await this.speedButton.click();
    await this.page.getByRole('menuitem', { name: 'Step forward' }).click();
  }

  painted(): Promise<void> {
    return this.page.evaluate(() => window.swarmscope.painted());
  }

  snapshot(): Promise<Snapshot> {
    return this.page.evaluate(() => window.swarmscope.snapshot());
  }

  run(host: string, command: string): Promise<RunResult> {
    return this.page.evaluate(([on, line]) => window.swarmscope.run(on, line), [host, command] as const);
  }

  async machine(name: string): Promise<MachineView> {
    return findOrThrow((await this.snapshot()).machines, (machine) => machine.name === name, `machine ${name}`);
  }

  async node(name: string): Promise<NodeView> {
    return findOrThrow((await this.snapshot()).nodes, (node) => node.machine === name, `node ${name}`);
  }

  async leader(): Promise<string> {
    const leader = (await this.snapshot()).quorum?.leader;
    if (!leader) throw new Error('there is no leader');
    return leader;
  }

  /** Returns the tasks whose desired state is Running, of one service or of all. */
  async desiredTasks(service?: string): Promise<TaskView[]> {
    const { tasks } = await this.snapshot();
    return tasks.filter((task) => task.desiredState === 'running' && (!service || task.serviceName === service));
  }

  // --- panels -----------------------------------------------------------------------------------------------------------

  /** A host's terminal. It is visible only while that host is chosen. */
  terminal(host: string): TerminalPane {
    return new TerminalPane(this.page, host);
  }

  /** The button that names the terminal's host and opens the host menu. */
  get hostButton(): Locator {
    return this.page.getByRole('button', { name: /^Terminal host: / });
  }

  /** Chooses a host in the terminal's menu, which focuses its terminal. It is raised, so that output has room. */
  async openTerminal(host: string): Promise<TerminalPane> {
    await this.raiseTerminal();
    if ((await this.hostButton.getAttribute('aria-haspopup')) === null) await this.hostButton.click();
    await this.hostButton.click();
    await this.page.getByRole('menuitemradio', { name: host, exact: true }).click();
    const terminal = this.terminal(host);
    await terminal.expectText(terminal.prompt);
    await expect(terminal.input).toBeFocused();
    return terminal;
  }

  /** The terminal with the time bar. `data-dock` says whether it is low, raised or folded. */
  get dock(): Locator {
    return this.page.locator('[data-dock]');
  }

  /** Raises the terminal over the stage, unless it is raised already or the layout cannot do that. */
  async raiseTerminal(): Promise<void> {
    for (const name of ['Show the terminal', 'More room for the terminal']) {
      const button = this.dock.getByRole('button', { name });
      if (await button.isVisible()) await button.click();
    }
  }

  /** Takes rows from the stage by moving the divider up. */
  async enlargeTerminal(presses = 10): Promise<void> {
    const divider = this.page.getByRole('separator', { name: 'Height of the terminal' });
    if ((await this.dock.getAttribute('data-dock')) === 'folded')
      await this.dock.getByRole('button', { name: 'Show the terminal' }).click();
    for (let press = 0; press < presses; press++) await divider.press('ArrowUp');
  }

  /** Switches Step by step on or off in the speed menu. */
  async toggleStepByStep(): Promise<void> {
    await this.speedButton.click();
    await this.page.getByRole('menuitemcheckbox', { name: 'Step by step' }).click();
  }

  get browserButton(): Locator {
    return this.page.getByRole('region', { name: 'Terminals' }).getByRole('button', { name: 'Browser', exact: true });
  }

  async openBrowser(): Promise<void> {
    if ((await this.browserButton.getAttribute('aria-pressed')) !== 'true') await this.browserButton.click();
  }

  /** The region with the scrubber. */
  get timeBar(): Locator {
    return this.page.getByRole('region', { name: 'Time', exact: true });
  }

  /** Shows the History in `inspector`. This clears the selection. */
  async openHistory(): Promise<void> {
    const button = this.timeBar.getByRole('button', { name: 'History', exact: true });
    if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
    await expect(this.inspector.getByRole('heading', { name: 'History' })).toBeVisible();
  }

  /** Chooses an item of the top bar's More menu. */
  async more(item: string): Promise<void> {
    await this.page.locator('header').getByRole('button', { name: 'More', exact: true }).click();
    await this.page.getByRole('menuitem', { name: item }).click();
  }

  /** The speed menu's button. Its accessible name also has the reason why time runs at another speed. */
  get speedButton(): Locator {
    return this.timeBar.getByRole('button', { name: /^Speed: / });
  }

  async chooseSpeed(speed: number): Promise<void> {
    await this.speedButton.click();
    await this.page.getByRole('menuitemradio', { name: `×${speed}`, exact: true }).click();
  }

  get scenarioButton(): Locator {
    return this.page.getByRole('button', { name: /^Scenario: / });
  }

  /** An action button of the selected object. */
  actionButton(name: string): Locator {
    return this.inspector.getByRole('group', { name: 'Actions' }).getByRole('button', { name });
  }

  /** The tab of a view. */
  view(name: (typeof viewNames)[number]): Locator {
    return this.page.getByRole('tablist', { name: 'View', exact: true }).getByRole('tab', { name });
  }

  /** Blurs the focused text field, so that keyboard shortcuts work. */
  async blur(): Promise<void> {
    await this.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  }
}

function findOrThrow<Row>(rows: readonly Row[], predicate: (row: Row) => boolean, what: string): Row {
  const row = rows.find(predicate);
  if (!row) throw new Error(`there is no ${what}`);
  return row;
}
