/** The screen that keeps a lecture as a lesson. */
import { expect, type Locator } from '@playwright/test';
import type { Snapshot } from '../../src/protocol/snapshot.ts';
import type { SwarmPage } from './swarm-page.ts';

/** The leader, and where each task runs. Without a manager, only the hosts' containers show that. */
export function endOf({ quorum, tasks, machines }: Snapshot): unknown {
  const listed = tasks
    .filter(({ state, desiredState }) => state === 'running' && desiredState === 'running')
    .map(({ serviceName, slot, machine }) => `${serviceName}.${slot} ${machine}`);
  const unlisted = machines.flatMap(({ name: host, containers }) =>
    containers
      .filter(({ taskId, state }) => taskId !== null && state === 'running')
      .map(({ name, taskId }) => `${name.replace(`.${taskId}`, '')} ${host}`),
  );
  return { leader: quorum?.leader, tasks: (tasks.length > 0 ? listed : unlisted).sort() };
}

export class KeepPage {
  readonly screen: Locator;
  /** The dialog about the teacher's own text. */
  readonly choice: Locator;
  readonly chapters: Locator;
  /** The chapter that is shown. */
  readonly chapter: Locator;
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    this.#swarm = swarm;
    this.screen = swarm.page.getByRole('dialog', { name: 'Keep as a lesson' });
    this.choice = swarm.page.getByRole('dialog', { name: 'Your text in the lesson' });
    this.chapters = this.screen.getByRole('list', { name: 'Chapters' }).getByRole('listitem');
    this.chapter = this.screen.getByRole('region', { name: 'Chapter', exact: true });
  }

  button(name: string): Locator {
    return this.screen.getByRole('button', { name, exact: true });
  }

  /** Opens it from Teach, with the text that begins ticked. */
  async open(): Promise<void> {
    const teach = this.#swarm.page.getByRole('button', { name: 'Teach', exact: true });
    await ((await teach.isVisible()) ? teach.click() : this.#swarm.more('Teach'));
    await this.#swarm.page.getByRole('dialog').getByRole('button', { name: 'Keep as a lesson' }).click();
    const isRead = this.chapters.or(this.screen.getByText('Nothing has happened'));
    await this.choice.or(isRead).first().waitFor({ timeout: 120_000 });
    if (await this.choice.isVisible()) await this.takeTickedText();
  }

  async takeTickedText(): Promise<void> {
    await this.choice.getByRole('button', { name: 'Keep with the ticked text' }).click();
  }

  async expectSameEnd(): Promise<void> {
    await expect(this.screen.getByRole('status')).toContainText('The replay ends as your class did.', {
      timeout: 120_000,
    });
  }

  async show(title: string): Promise<void> {
    await this.chapters.getByRole('button', { name: title }).click();
  }

  /** Returns the link for the class. */
  async share(title: string | RegExp = /^Share /): Promise<string> {
    await this.button('Share with the class').click();
    return this.#swarm.page.getByRole('dialog', { name: title }).getByLabel('Link to this lesson').inputValue();
  }
}
