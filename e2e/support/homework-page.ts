/** An assignment, as a student takes it and hands it in. */
import { readFile } from 'node:fs/promises';
import { expect, type Locator } from '@playwright/test';
import { LessonColumn } from './lesson-column.ts';
import { type SwarmPage, test } from './swarm-page.ts';

export class HomeworkPage {
  readonly dialog: Locator;
  readonly name: Locator;
  readonly lesson: LessonColumn;
  readonly #swarm: SwarmPage;

  constructor(swarm: SwarmPage) {
    const { page } = swarm;
    this.#swarm = swarm;
    this.dialog = page.getByRole('dialog').filter({ has: page.getByRole('list', { name: 'Items', exact: true }) });
    this.name = this.dialog.getByRole('textbox', { name: 'Your name' });
    this.lesson = new LessonColumn(swarm);
  }

  button(name: string): Locator {
    return this.dialog.getByRole('button', { name, exact: true });
  }

  /** The row of an item, with its state and points. */
  item(title: string): Locator {
    return this.dialog.getByRole('listitem').filter({ hasText: title });
  }

  /** Opens an assignment that the page's own host serves. */
  async open(file: string): Promise<void> {
    await this.#swarm.page.route('**/week-1.md', (route) =>
      route.fulfill({ body: file, contentType: 'text/markdown' }),
    );
    const address = new URL('week-1.md', test.info().project.use.baseURL).href;
    await this.#swarm.openRunning(`./?lesson=${encodeURIComponent(address)}`);
  }

  /** Opens a stored assignment from the Learn dialog. */
  async openFromLearn(title: string): Promise<void> {
    const { page } = this.#swarm;
    await page.getByRole('banner').getByRole('button', { name: 'Learn' }).click();
    await page
      .getByRole('region', { name: 'Your assignments' })
      .getByRole('button', { name: `Open ${title}` })
      .click();
  }

  async enterName(name: string): Promise<void> {
    await this.name.fill(name);
    await this.name.press('Enter');
    await expect(this.button('Another student')).toBeVisible();
  }

  /** Starts or continues an item, and waits for its cluster. */
  async take(title: string): Promise<void> {
    await this.item(title).getByRole('button').click();
    // Until the list closes, the step that is shown may be that of a practice run or of another student.
    await expect(this.dialog).toBeHidden();
    await this.ready();
  }

  /** Waits until the step's cluster is set up. */
  async ready(): Promise<void> {
    await expect(this.lesson.step).toBeVisible();
    await expect(this.lesson.region.getByText('Setting up the cluster')).toBeHidden({ timeout: 60_000 });
  }

  /** Goes to the next step, and waits for the cluster of a graded challenge. */
  async next(): Promise<void> {
    await this.lesson.next.click();
    await this.ready();
  }

  /** Runs commands on a host, and lets time pass until the replay has confirmed the goals. */
  async solve(host: string, ...commands: string[]): Promise<void> {
    for (const command of commands) await this.#swarm.run(host, command);
    await this.lesson.advanceUntilDone();
  }

  /** Presses Finish in the last step, and returns to the assignment. */
  async finish(): Promise<void> {
    await this.lesson.button('Finish').click();
    await this.lesson.button('Back to the assignment').click();
  }

  /** Opens the assignment from the running item. */
  async show(): Promise<void> {
    await this.lesson.button('Show the assignment').click();
  }

  /** Returns the downloaded result file. */
  async handIn(): Promise<{ name: string; text: string }> {
    const downloaded = this.#swarm.page.waitForEvent('download');
    await this.button('Hand in').click();
    const withText = this.#swarm.page.getByRole('button', { name: 'Hand in with the ticked text' });
    await withText.or(this.#swarm.page.getByText('from your downloads to your teacher')).waitFor({ timeout: 120_000 });
    if (await withText.isVisible()) await withText.click();
    const download = await downloaded;
    return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
  }
}
