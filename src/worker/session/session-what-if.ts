/**
 * Answers a session's What if calls. They work on copies, so the session's own time goes on meanwhile. The latest
 * experiment is kept, because the next question is usually about the same action.
 */

import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import { latestSubject, type Repeatable } from '../../protocol/repeatable.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { Answer, Circumstances, Question, Run, RunRef, WatchedSpan } from '../../protocol/what-if.ts';
import { unlessCancelled } from '../../sandbox/copy/run-copies.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { Experiment } from '../../sandbox/what-if/experiment/experiment.ts';
import { repeatableActions } from '../../sandbox/what-if/experiment/repeatable.ts';
import { experimentOn } from '../../sandbox/what-if/experiment/subjects.ts';
import type { SessionContext } from './session-context.ts';
import { replayTo } from './undo.ts';

/** A dot's run as the history of a cluster of its own. */
export interface WatchedRun {
  start: Start;
  travel: TimeTravel;
  span: WatchedSpan;
  run: Run;
}

/** The page gets new dots at most this often. */
const PROGRESS_MS = 150;

export class SessionWhatIf {
  readonly #context: SessionContext;
  /** `origin` is the action's first input, or else the loaded cluster. Undo and a new cluster replace it. */
  #latest: { key: string; origin: object; experiment: Experiment } | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #isCancelled = (): boolean => false;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  actions(): Repeatable[] {
    return repeatableActions(this.#context.current().loaded.travel);
  }

  circumstances(question: Question, isCancelled: () => boolean): Promise<Circumstances | null> {
    return this.#with(question, isCancelled, (experiment) => experiment.circumstances());
  }

  answer(question: Question, isCancelled: () => boolean, onProgress: (answer: Answer) => void): Promise<Answer | null> {
    const { platform } = this.#context;
    let postedAt = Number.NEGATIVE_INFINITY;
    return this.#with(question, isCancelled, (experiment) =>
      experiment.answer(question, (answer) => {
        if (platform.wallNow() - postedAt < PROGRESS_MS) return;
        postedAt = platform.wallNow();
        onProgress(answer);
      }),
    );
  }

  ends(question: Question, dots: readonly RunRef[], isCancelled: () => boolean): Promise<Snapshot[] | null> {
    return this.#with(question, isCancelled, async (experiment) =>
      (await experiment.record(question, dots)).map(({ last }) => last),
    );
  }

  /** Runs these dots again. All get the length of the longest, so that they can play on one clock. */
  record(question: Question, dots: readonly RunRef[], isCancelled: () => boolean): Promise<WatchedRun[] | null> {
    return this.#with(question, isCancelled, async (experiment) => {
      const recorded = await experiment.record(question, dots);
      const length = Math.max(...recorded.map(({ from, end }) => end - from));
      return recorded.map(({ world, inputs, run, from, actionAt }) => {
        const travel = new TimeTravel(world.start, world, inputs);
        const end = { at: from + length, executed: 0, inputs: inputs.length };
        replayTo(travel.branch, 0, end, () => this.#context.platform.wallNow());
        return { start: world.start, travel, run, span: { from, actionAt, end: end.at } };
      });
    });
  }

  /** Questions take turns, because they share the experiment. */
  #with<Result>(
    { subject = latestSubject(this.actions()), instead }: Question,
    isCancelled: () => boolean,
    work: (experiment: Experiment) => Promise<Result>,
  ): Promise<Result | null> {
    if (!subject) throw new CallError(t`There is no action to repeat. Cause a fault or change the cluster first.`);
    const { platform } = this.#context;
    const { loaded } = this.#context.current();
    const { travel, start } = loaded;
    const key = JSON.stringify([subject, instead]);
    const origin = (subject.is === 'history' && travel.branch.recording.inputs[subject.from]) || loaded;
    const result = this.#queue.then(async () => {
      this.#isCancelled = () => isCancelled() || loaded.isGone;
      if (this.#isCancelled()) return null;
      if (this.#latest?.key !== key || this.#latest.origin !== origin) {
        const runner = await loaded.commands();
        const source = { travel, start, runner, platform, isCancelled: () => this.#isCancelled() };
        this.#latest = { key, origin, experiment: await experimentOn(subject, instead, source) };
      }
      return work(this.#latest.experiment);
    });
    this.#queue = Promise.allSettled([result]);
    return unlessCancelled(result);
  }
}
