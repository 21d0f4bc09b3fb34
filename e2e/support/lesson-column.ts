/** The lesson player, as a learner uses it. */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import type { SwarmPage } from './swarm-page.ts';

export class LessonColumn {
  readonly region: Locator;
  /** The title of the step. */
  readonly step: Locator;
  readonly goals: Locator;
  readonly next: Locator;
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    this.#swarm = swarm;
    this.region = swarm.page.getByRole('region', { name: 'Lesson', exact: true });
    this.step = this.region.getByRole('heading', { level: 3 });
    this.goals = this.region.getByRole('list', { name: 'Goals' });
    this.next = this.region.getByRole('button', { name: /^(Next|Finish)$/ });
  }

  /** A command that has failed has the reason after its name. */
  button(name: string): Locator {
    const failed = this.region.getByRole('button', { name: `${name};` });
    return this.region.getByRole('button', { name, exact: true }).or(failed);
  }

  /** Opens a lesson by its URL and waits until its cluster is set up. */
  async open(id: string): Promise<void> {
    await this.#swarm.openRunning(`./?lesson=${id}`);
    await expect(this.step).toBeVisible();
    await expect(this.region.getByText('Setting up the cluster for this lesson')).toBeHidden();
  }

  /** Opens `sample.lesson.md` as one of the user's own lessons. */
  openSample(): Promise<void> {
    return this.openOwn(readFileSync('e2e/support/sample.lesson.md', 'utf8'));
  }

  async openOwn(markdown: string): Promise<void> {
    const stored = JSON.stringify({ 'own-sample': { markdown } });
    await this.#swarm.page.addInitScript((text) => localStorage.setItem('swarmscope.own-lessons', text), stored);
    await this.open('own-sample');
  }

  /** Answers the step's question by keyboard. The indexes are those of the lesson's file; several are submitted together. */
  async answer(indexes: readonly number[]): Promise<void> {
    for (const index of indexes) await this.region.locator(`[data-answer="${index}"]`).press('Enter');
    if (indexes.length > 1) await this.button('Submit answer').press('Enter');
  }

  /** Advances virtual time until the condition holds. */
  async advanceUntil(condition: () => Promise<boolean>): Promise<void> {
    const check = async (): Promise<boolean> => {
      if (await condition()) return true;
      await this.#swarm.advance(2);
      return false;
    };
    await expect.poll(check, { intervals: [0], timeout: 60_000 }).toBe(true);
  }

  /** While a story waits, the button is named Continue. */
  advanceUntilDone(): Promise<void> {
    return this.advanceUntil(() => this.next.and(this.region.locator(':enabled')).isVisible());
  }
}
