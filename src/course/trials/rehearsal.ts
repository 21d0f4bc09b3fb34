/** Finds out whether a step's actions would complete it from here, by playing them on a copy of the cluster. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { CallError } from '../../protocol/call-error.ts';
import { copySandbox, type Sandbox } from '../../sandbox/copy/sandbox.ts';
import type { Check } from '../format/check.ts';
import { checkSchema } from '../format/lesson-schema.ts';
import { isMove, parseMove } from '../format/move.ts';
import { TrialPlayer } from './trials.ts';

/** Virtual seconds that the goals may take after the last action. */
const TIMEOUT_SECONDS = 90;

/** Resolves to true if all checks hold at some moment. The copy is taken before this returns. Throws `CallError`. */
export async function rehearse(actions: readonly string[], checks: unknown, original: Sandbox): Promise<boolean> {
  if (!actions.every(isMove) || !v.is(v.array(checkSchema), checks))
    throw new CallError(t`These are not the actions and checks of a lesson.`);
  return new Rehearsal(copySandbox(original, { keepsShells: true })).completes(actions, checks);
}

class Rehearsal extends TrialPlayer {
  #wasDone = false;

  async completes(actions: readonly string[], checks: readonly Check[]): Promise<boolean> {
    const goals = checks.map((check) => ({ say: '', check }));
    this.#wasDone = this.watch({ title: '', text: [], goals, solution: actions }).done;
    for (const text of actions) {
      if (this.#wasDone) break;
      await this.playIfPossible(parseMove(text));
    }
    for (let left = TIMEOUT_SECONDS; left > 0 && !this.#wasDone; left--) await this.pass(1);
    return this.#wasDone;
  }

  protected override observe(): void {
    super.observe();
    this.#wasDone ||= this.stepWatch!.state.done;
  }

  protected override async betweenSlices(): Promise<void> {
    const { done } = await this.evaluateGoals();
    this.#wasDone ||= done;
    await super.betweenSlices();
  }
}
