/** Drives the presenter as a clicker does. */
import { expect, type Locator, type Page } from '@playwright/test';
import { sceneMoves } from '../../src/course/talks/scene.ts';
import { positionsOf, questionAt, type Talk } from '../../src/course/talks/talk.ts';

export class PresenterBar {
  readonly page: Page;
  readonly bar: Locator;
  /** The question or answer above the picture. */
  readonly band: Locator;
  readonly slide: Locator;
  /** The rows of the shown terminal, including those that are scrolled out of sight. */
  readonly terminalRows: Locator;
  /** The command above them. */
  readonly command: Locator;

  constructor(page: Page) {
    this.page = page;
    this.bar = page.getByRole('complementary', { name: 'Presenter' });
    this.band = page.getByRole('region', { name: 'Scene', exact: true });
    this.terminalRows = page.locator('.xterm-rows > div').filter({ visible: true });
    this.command = page.locator('[data-pinned-command]');
    this.slide = page.getByRole('region', { name: 'Slide', exact: true });
  }

  /** Waits until the class sees the whole row or command with this text. */
  async expectOutput(text: string | RegExp): Promise<void> {
    const [pinned, row] = [this.command.filter({ hasText: text }), this.terminalRows.filter({ hasText: text }).last()];
    // A pinned command's own row is scrolled out of sight, and comes later in the page.
    await expect(pinned.or(row).first()).toBeInViewport({ ratio: 0.95 });
  }

  /** Returns the names of the buttons and tabs that the class can see, besides the objects in the picture. */
  shownControls(): Promise<string[]> {
    return this.page.locator('button.inline-flex, button[data-control], [role=tab]').evaluateAll((all) =>
      all
        .filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
        .filter((one) => !one.closest('#stage [role=tablist], [data-clients] h2'))
        .map((one) => one.ariaLabel ?? one.textContent),
    );
  }

  async toggleControls(): Promise<void> {
    await this.bar.getByRole('button', { name: 'Show all controls' }).click();
  }

  /** Waits until the presenter rests at a position, counted from 1. */
  async expectAt(position: number): Promise<void> {
    await expect(this.bar).toContainText(new RegExp(` ${position}/\\d+(?!\\d| …)`));
  }

  /** Presses Page Down, and again if that has begun a step. */
  async skipToNext(): Promise<void> {
    await this.page.keyboard.press('PageDown');
    // The check and the press share one task, because a short step can end between two.
    await this.bar.evaluate((bar) => {
      if (bar.ariaBusy === 'true') bar.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    });
  }

  /** Presses Page Down to reach the position with this index, and again to skip the rest of a step that plays. */
  async stepTo(talk: Talk, index: number): Promise<void> {
    const { stop, step, phase } = positionsOf(talk)[index]!;
    const shown = talk.stops[stop]!;
    const left = positionsOf(talk)[index - 1];
    if (left?.phase === 'after' && questionAt(talk, left)?.experiment) {
      await this.page.keyboard.press('PageDown');
      await expect(this.page.getByRole('dialog', { name: 'What if…' })).toBeVisible();
    }
    if (shown.kind === 'scene' && phase === 'after' && sceneMoves(shown.scene.steps[step]!).length > 0)
      await this.skipToNext();
    else await this.page.keyboard.press('PageDown');
    await this.expectAt(index + 1);
    await this.finishStory();
  }

  /** Presses Page Down through the steps of a followed request, if there is one, up to its answer. */
  async finishStory(): Promise<void> {
    while (await this.page.locator('[data-following] [data-caption]').isVisible()) {
      const before = await this.band.textContent();
      await this.page.keyboard.press('PageDown');
      await expect(this.band).not.toHaveText(before!);
    }
  }
}
