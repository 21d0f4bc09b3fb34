/** What all activities share: Undo, Redo and a reload. */
import type { Locator, Page } from '@playwright/test';
import { LessonColumn } from './lesson-column.ts';
import type { SwarmPage } from './swarm-page.ts';

export class ActivityPage {
  readonly page: Page;
  readonly lesson: LessonColumn;
  readonly undo: Locator;
  readonly redo: Locator;

  constructor(swarm: SwarmPage) {
    const { page } = swarm;
    this.page = page;
    this.lesson = new LessonColumn(swarm);
    this.undo = swarm.timeBar.getByRole('button', { name: /^Undo/ });
    this.redo = swarm.timeBar.getByRole('button', { name: /^Redo/ });
  }

  /** Waits until the activity has its cluster, and pauses it. */
  async settle(): Promise<void> {
    await this.page.waitForFunction(
      () =>
        'swarmscope' in window &&
        !document.querySelector('[data-switching], [data-busy], [aria-label="Presenter"][aria-busy="true"]'),
    );
    await this.page.evaluate(async () => {
      await window.swarmscope.ready;
      await window.swarmscope.time.pause();
      await window.swarmscope.time.advance(0);
    });
  }

  /** The page saves a change within moments, but a test is quicker than any user. */
  async saved(): Promise<void> {
    await this.page.waitForFunction(() => {
      const { cluster } = history.state.record;
      return cluster === null || sessionStorage.getItem('swarmscope.kept') === cluster;
    });
    await this.page.evaluate(() => window.swarmscope.painted().then(() => window.swarmscope.time.advance(0)));
  }

  async reload(): Promise<void> {
    await this.saved();
    await this.page.reload({ waitUntil: 'commit' });
    await this.settle();
  }

  services(): Promise<string[]> {
    return this.page.evaluate(async () => (await window.swarmscope.snapshot()).services.map(({ name }) => name).sort());
  }

  poweredOff(): Promise<string[]> {
    return this.page.evaluate(async () =>
      (await window.swarmscope.snapshot()).machines.filter(({ power }) => !power).map(({ name }) => name),
    );
  }
}
