/** Plays a lesson's steps without a page, as "Show me" does, and runs the trials of their goals as the page does. */
import { copySandbox, type Sandbox } from '../../sandbox/copy/sandbox.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { Step } from '../format/lesson.ts';
import type { StepState } from '../goals/step-watch.ts';
import type { Freshness } from '../goals/trial-schedule.ts';
import { MovePlayer } from '../trials/move-player.ts';
import { runTrial } from '../trials/trials.ts';

export class StepPlayer<Simulation extends World = World> extends MovePlayer<Simulation> {
  /** The goals have all been met at some moment of the step, which completes it in the page. */
  wasDone = false;

  /** Returns a player on a copy of the cluster as it is now. It watches no step yet. */
  fork(): StepPlayer<Simulation> {
    const copy = copySandbox(this.sandbox, { keepsShells: true });
    return new StepPlayer(copy as Sandbox<Simulation>, this.yieldIfDue);
  }

  override watch(step: Step): StepState {
    this.wasDone = false;
    return super.watch(step);
  }

  get state(): StepState {
    if (!this.stepWatch) throw new Error('no step is watched');
    this.observe();
    return this.stepWatch.state;
  }

  /** Lets time pass until the step is done. */
  async passUntilDone(limitSeconds: number): Promise<boolean> {
    for (let passed = 0; passed < limitSeconds && !this.state.done; passed++) await this.pass(1);
    return this.state.done;
  }

  async runTrials(freshness?: Freshness): Promise<void> {
    await this.stepWatch?.runTrials((check) => runTrial(check, this.sandbox), freshness);
    this.wasDone ||= this.stepWatch?.state.done === true;
  }

  protected override async betweenSlices(): Promise<void> {
    await this.runTrials();
    await this.yieldIfDue();
  }

  protected override observe(): void {
    super.observe();
    this.wasDone ||= this.stepWatch?.state.done === true;
  }
}
