// Takes a lesson as a student would, frame by frame at the page's own pace. The wall clock is Vitest's, so nothing sleeps.
import { vi } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { BareProfile } from '../fixtures/worker/bare-profile.ts';
import { BareTab } from '../fixtures/worker/bare-tab.ts';

/** The longest frame in which the worker still plays in full. Stories change at their events, whatever the frame rate. */
const FRAME_MS = 100;
/** A student reads for this long before each action, and before going on. */
const READING_SECONDS = 2;
const LONGEST_WAIT_SECONDS = 300;

export class PacedLesson extends BareTab {
  hurry = 1;
  /** Everything that has appeared unasked, with its step. */
  remarks = new Set();
  #notes = [];

  /** `step` counts from 1. */
  static async open(code, id, step) {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
    const tab = new PacedLesson(
      code,
      `http://localhost/?lesson=${id}${step ? `&step=${step}` : ''}`,
      new BareProfile(false, {}),
    );
    tab.load('navigate');
    tab.page.onChange(() => tab.#noteRemarks());
    await tab.until('the lesson opens', ({ step, isBusy }) => step !== null && !isBusy);
    return tab;
  }

  close() {
    super.close();
    vi.useRealTimers();
  }

  #noteRemarks() {
    const { step, hint, warning, notes, story } = this.page.shown();
    const early = story && story.phase.is !== 'recap' ? notes.filter((note) => !this.#notes.includes(note)) : [];
    this.#notes = notes;
    for (const text of [hint, warning, ...early.map((note) => `During the story: ${note}`)])
      if (text) this.remarks.add(`${step?.title}: ${text}`);
  }

  /** Plays frames until the condition holds, and returns the seconds that this took. */
  async until(what, holds) {
    const start = performance.now();
    for (let frame = 0; !holds(this.page.shown()); frame++) {
      if (performance.now() - start > LONGEST_WAIT_SECONDS * 1000)
        throw new Error(`${this.page.shown().step?.title}: waited in vain until ${what}`);
      vi.advanceTimersByTime(FRAME_MS);
      await this.idle();
      if (frame % 10 === 0) {
        await vi.dynamicImportSettled();
        this.page.continueStory();
      }
    }
    return (performance.now() - start) / 1000;
  }

  wait(seconds) {
    const end = performance.now() + seconds * 1000;
    return this.until('time has passed', () => performance.now() >= end);
  }

  /** Presses an action's button, and waits until the action has ended. */
  async play(move) {
    let hasEnded = false;
    const ending = this.page.press(move).finally(() => {
      hasEnded = true;
    });
    await this.until('the action ends', () => hasEnded);
    await ending;
  }

  /** Answers the step's question, plays its solution, and presses Next. A patient student watches each story to its end. */
  async solveStep({ isPatient = false } = {}) {
    const { step } = this.page.shown();
    await this.until('the step is open', ({ isBusy }) => !isBusy);
    this.page.answer();
    for (const move of solutionOf(step)) {
      if (isPatient) await this.until('the story ends', ({ story }) => !story || story.phase.is === 'recap');
      if (move.kind !== 'wait') await this.wait(READING_SECONDS);
      await this.play(move);
    }
    await this.until('its goals are met', ({ canContinue }) => canContinue);
    await this.wait(READING_SECONDS);
    this.page.nextStep();
    await this.until('the next step opens', (shown) => shown.step !== step);
  }
}
