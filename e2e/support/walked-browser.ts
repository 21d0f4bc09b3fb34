/** Lets the random walk use the built page through its controls. */
import { expect, type Locator } from '@playwright/test';
import {
  ASSIGNMENT,
  type Control,
  type Pick,
  SHEET,
  type Shown,
  type ShownCluster,
  type WalkedPage,
} from '../../src/testing/walk/walk.ts';
import { ActivityPage } from './activity-page.ts';
import { HomeworkPage } from './homework-page.ts';
import { SwarmPage } from './swarm-page.ts';

const LESSONS = ['Swarm in ten minutes', 'The leader dies', 'Create and scale'];

export class WalkedBrowser extends ActivityPage implements WalkedPage {
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    super(swarm);
    this.#swarm = swarm;
  }

  async begin(): Promise<void> {
    const homework = new HomeworkPage(this.#swarm);
    await homework.open(ASSIGNMENT);
    await homework.enterName('Student');
    await this.page.keyboard.press('Escape');
    // A route turns the browser's cache off.
    await this.page.unrouteAll();
  }

  script(path: string, ...args: unknown[]): Promise<unknown> {
    return this.page.evaluate(`swarmscope.${path}(...${JSON.stringify(args)})`);
  }

  /** Also waits for the parts of the page that load late. */
  override async settle(): Promise<void> {
    await super.settle();
    await this.page.waitForFunction(() => {
      const { kind } = history.state.record.activity;
      const has = (selector: string): boolean => document.querySelector(selector) !== null;
      if (kind === 'talk')
        return has('[aria-label="Presenter"]') && has('section[aria-label="Slide"], #stage [data-ref]');
      if (kind === 'comparison' && !document.querySelector('iframe')?.contentWindow?.swarmscope) return false;
      return (
        has('[aria-keyshortcuts="Ctrl+Z"]') &&
        (kind === 'free' || kind === 'comparison' || has('[data-lesson], [aria-label="Lab sheet"]'))
      );
    });
    await this.#swarm.painted();
  }

  entry(): Promise<{ index: number; count: number }> {
    return this.page.evaluate('({ index: navigation.currentEntry.index, count: navigation.entries().length })');
  }

  stored(): Promise<Record<string, string>> {
    return this.page.evaluate(() => ({ ...localStorage }));
  }

  autosaves(): ReturnType<WalkedPage['autosaves']> {
    return this.page.evaluate(async () => {
      const answer = (request) =>
        new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const database = await answer(indexedDB.open('swarmscope'));
      return answer(database.transaction('heads').objectStore('heads').getAll()).finally(() => database.close());
    });
  }

  async openTab(address: string): Promise<WalkedBrowser> {
    const tab = new WalkedBrowser(new SwarmPage(await this.page.context().newPage()));
    const headers = { 'Access-Control-Allow-Origin': '*' };

    await tab.page.route(SHEET.address, (route) => route.fulfill({ body: SHEET.text, headers }));
    await tab.#swarm.openRunning(address);
    await tab.settle();
    return tab;
  }

  async closeTab(): Promise<void> {
    if (this.page.isClosed()) return;
    await this.saved();
    expect(this.#swarm.errors).toEqual([]);
    await this.page.close();
  }

  async openElsewhere(address: string): Promise<ShownCluster> {
    const other = new SwarmPage(await this.page.context().browser()!.newPage({ serviceWorkers: 'block' }));
    const opened = new ActivityPage(other);
    await other.openRunning(address);
    await opened.settle();
    const { cluster } = await opened.describe();
    await other.page.close();
    return cluster;
  }

  async press(control: Control, pick: Pick, shown: Shown): Promise<boolean> {
    const { lesson } = this;
    const one = async (buttons: Locator): Promise<boolean> => {
      const usable = await buttons.and(this.page.locator(':enabled:not([aria-disabled="true"]):visible')).all();
      // The lesson ignores a second click that follows at once, but no key.
      if (usable.length > 0) await pick(usable).press('Enter');
      return usable.length > 0;
    };
    const presses: Record<Control, () => Promise<unknown>> = {
      undo: () => one(this.undo),
      redo: () => one(this.redo),
      'start a lesson': () => this.start('Learn', pick(LESSONS)),
      'start homework': () => this.#takeHomework(pick([0, 1])),
      'start a talk': () => this.start('Teach', pick(['Swarm in 45', 'The leader fails'])),
      'start a comparison': async () => shown.branches > 1 && this.compareBranch(),
      'start over': () => this.#startOver(),
      leave: () => this.leave(),
      'next step': () => one(lesson.next),
      'previous step': () => one(lesson.button('Back')),
      'any step': () => one(lesson.region.getByRole('toolbar').getByRole('button')),
      answer: () => one(lesson.region.locator('[data-asking] button')),
      "the step's button": async () => (await one(lesson.region.locator('[data-move]'))) && this.#finishCommands(),
      hint: () => one(lesson.button('Hint')),
      'restart the step': () => one(lesson.button('Restart the step')),
      'next position': () => this.presenter.skipToNext(),
      'previous position': () => this.page.keyboard.press('PageUp'),
    };
    return (await presses[control]()) !== false;
  }

  /** No reload keeps a command running. */
  async #finishCommands(): Promise<void> {
    const running = this.lesson.region.locator('[aria-busy="true"]');
    for (let second = 0; second < 120 && (await running.count()) > 0; second += 3) await this.#swarm.advance(3);
  }

  async #takeHomework(item: number): Promise<void> {
    const homework = new HomeworkPage(this.#swarm);
    await homework.openFromLearn('Walk');
    await homework.dialog.getByRole('listitem').nth(item).getByRole('button').click();
    await homework.ready();
  }

  async #startOver(): Promise<void> {
    const clusterNow = (): Promise<string> => this.page.evaluate(() => history.state.record.cluster);
    const before = await clusterNow();
    await this.#swarm.more('Start over');
    await expect.poll(clusterNow).not.toBe(before);
  }
}
