/** Moves between the page's activities as a user does, and describes what the page shows of one. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Shown, ShownCluster } from '../../src/testing/walk/walk.ts';
import { LessonColumn } from './lesson-column.ts';
import { PresenterBar } from './presenter-bar.ts';
import type { SwarmPage } from './swarm-page.ts';

export class ActivityPage {
  readonly page: Page;
  readonly lesson: LessonColumn;
  readonly presenter: PresenterBar;
  readonly comparison: Locator;
  readonly undo: Locator;
  readonly redo: Locator;

  constructor(swarm: SwarmPage) {
    const { page } = swarm;
    this.page = page;
    this.lesson = new LessonColumn(swarm);
    this.presenter = new PresenterBar(page);
    this.comparison = page.getByRole('region', { name: 'Comparison', exact: true });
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

  /** Presses the browser's Back or Forward. */
  async go(direction: 'back' | 'forward'): Promise<void> {
    await this.page.evaluate(
      (delta) =>
        new Promise((resolve) => {
          addEventListener('popstate', () => resolve(null), { once: true });
          history.go(delta);
        }),
      direction === 'back' ? -1 : 1,
    );
    await this.settle();
  }

  async openDialog(name: 'Learn' | 'Teach'): Promise<Locator> {
    await this.page.getByRole('banner').getByRole('button', { name, exact: true }).click();
    return this.page.getByRole('dialog');
  }

  /** Chooses the entry with this beginning in Learn or Teach. */
  async start(dialogName: 'Learn' | 'Teach', title: string): Promise<void> {
    const dialog = await this.openDialog(dialogName);
    await dialog
      .getByRole('listitem')
      .getByRole('button', { name: new RegExp(`^${title}`) })
      .first()
      .click();
    await expect(dialog).toBeHidden();
    await this.settle();
  }

  async compareBranch(): Promise<void> {
    await this.page.keyboard.press('Control+k');
    await this.page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('Compare with branch');
    const offered = this.page.getByRole('option', { name: /Compare with branch|End the comparison/ });
    await offered.first().click();
    await expect(this.page.getByRole('dialog')).toBeHidden();
    await this.settle();
  }

  async leave(): Promise<void> {
    await this.page.getByRole('button', { name: /^(Leave the (lesson|sheet)|End the comparison|End)$/ }).click();
    await this.settle();
  }

  /** Goes to a step by its bar. */
  async goToStep(number: number): Promise<void> {
    await this.lesson.region.getByRole('button', { name: new RegExp(`^Step ${number}:`) }).click();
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

  /** Describes the activity, its position and its state. */
  describe(): Promise<Shown> {
    return this.page.evaluate(async () => {
      const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];
      const texts = (selector: string): string[] => all(selector).map(({ textContent }) => textContent ?? '');
      const clusterOf = async ({ swarmscope }: Window): Promise<ShownCluster | null> => {
        if (!swarmscope) return null;
        const { at, hash, file } = await swarmscope.share();
        const { files = {} } = JSON.parse(file) as { files?: Record<string, { files: object }> };
        const paths = Object.entries(files).flatMap(([host, disk]) =>
          Object.keys(disk.files).map((path) => host + path),
        );
        return { at, hash, notes: paths.filter((path) => path.includes('note-')).sort() };
      };
      const other = document.querySelector('iframe')?.contentWindow;
      const next = all('[data-lesson] button').find(({ textContent }) => /^(Next|Finish)$/.test(textContent ?? ''));
      return {
        kind: history.state.record.activity.kind,
        address: location.search,
        // A count of problems comes a little later.
        title: document.title.replace(/^\d+ \w+ · /, '').replace(/^Swarmscope.*/, ''),
        position: texts('[data-lesson] header, [data-lesson] h3, [aria-label="Presenter"] [aria-haspopup="menu"]'),
        answers: texts('[data-lesson] [data-answer][aria-pressed="true"][aria-disabled="true"]'),
        canContinue: next ? !next.matches(':disabled') : null,
        isSlide: document.querySelector('section[aria-label="Slide"]') !== null,
        hasTerminal: document.getElementById('terminal') !== null,
        undo: all('header [aria-keyshortcuts^="Ctrl"]').map(({ ariaLabel }) => ariaLabel ?? ''),
        branches: window.swarmscope.branches().length,
        cluster: (await clusterOf(window))!,
        other: other ? await clusterOf(other) : null,
      };
    });
  }
}
