/**
 * Runs the failure test on a session's cluster. The test tries one fault after another (its "experiments") and reports
 * what breaks. The latest result is kept, so that the user can watch an experiment or apply a suggested fix.
 */
import { t } from '@lingui/core/macro';
import { retrying } from '../../lib/retry.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Checklist, FixedFiles, PromiseId, Remedies } from '../../protocol/checklist.ts';
import type { FailureReport, FailureTestOptions } from '../../protocol/failure-test.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { Position, RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { JudgedStack } from '../../stacks/failure-test/checklist/checklist.ts';
import type { TestResult } from '../../stacks/failure-test/failure-test.ts';
import type { StackSource } from '../../stacks/failure-test/stack-source.ts';
import type { TestOrder } from '../../stacks/failure-test/test-order.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { SessionContext } from './session-context.ts';

interface LatestTest extends TestResult {
  loaded: LoadedWorld;
  branch: number;
  position: Position;
  /** The last input before `position`. If the recording no longer has it there, the tested state was undone. */
  lastInput: RecordedInput | undefined;
}

const MOST_COPIED_INPUTS = 200;

const loadChecklist = () => retrying(() => import('../../stacks/failure-test/checklist/checklist.ts'));

export class SessionFailureTest {
  readonly #context: SessionContext;
  #latest: LatestTest | null = null;
  /** Counts the cancellations, each of which ends the tests that were asked for before it. */
  #stops = 0;
  /** The checklist that was asked for last. */
  #checklist: { ticket: number; judged?: JudgedStack } | null = null;
  /** A terminal forgets them as soon as time goes on. */
  readonly #copiedInputs = new WeakMap<LoadedWorld, RecordedInput[]>();

  constructor(context: SessionContext) {
    this.#context = context;
  }

  stop(): void {
    this.#stops++;
  }

  /** Returns null if it was cancelled. */
  async run(options: FailureTestOptions): Promise<FailureReport | null> {
    const { platform, pacer } = this.#context;
    const stops = this.#stops;
    const { runFailureTest } = await retrying(() => import('../../stacks/failure-test/failure-test.ts'));
    const { loaded } = this.#context.current();
    const runner = await loaded.unlessReplaced(loaded.commands());
    return this.#context.exclusive(async () => {
      if (loaded.isGone) return null;
      const { branch, position } = loaded.travel;
      const moment = { loaded, branch: branch.id, position, lastInput: branch.recording.inputs[position.inputs - 1] };
      const result = await runFailureTest({
        ...this.#orderFor(loaded, runner),
        ...options,
        onProgress: (progress) => this.#context.post({ type: 'failure-test-progress', progress }),
        isCancelled: () => this.#stops !== stops,
        // The wall time spent on the test is not caught up.
      }).finally(() => pacer.tick(platform.wallNow()));
      if (result) this.#latest = { ...moment, ...result };
      return result?.report ?? null;
    });
  }

  #copiedInputsOf(loaded: LoadedWorld): RecordedInput[] {
    const known = this.#copiedInputs.get(loaded) ?? [];
    const all = [...new Set([...known, ...(loaded.routes?.copiedInputs ?? [])])].slice(-MOST_COPIED_INPUTS);
    this.#copiedInputs.set(loaded, all);
    return all;
  }

  #orderFor(loaded: LoadedWorld, runner: CommandRunner): TestOrder {
    return {
      world: loaded.travel.shown,
      run: loaded.travel.run,
      copiedInputs: this.#copiedInputsOf(loaded),
      start: loaded.start,
      shells: { runner, terminalOn: (host) => loaded.terminals?.shellOf(host) },
      platform: this.#context.platform,
      onProgress: () => {},
      isCancelled: () => loaded.isGone,
    };
  }

  /**
   * Fills in the checklist while time goes on. Returns null if a later one has taken its place. With the ticket of the
   * latest one, it only takes in how the user has used the application since, and returns null if that is nothing new.
   */
  async judge(ticket: number): Promise<Checklist | null> {
    const mine = this.#checklist?.ticket === ticket ? this.#checklist : (this.#checklist = { ticket });
    const earlier = mine.judged;
    const { loaded } = this.#context.current();
    const { judgeStack, unlessCancelled } = await loadChecklist();
    const runner = await loaded.unlessReplaced(loaded.commands());
    const isCancelled = (): boolean => loaded.isGone || this.#checklist !== mine;
    const post = (checklist: Checklist): void => this.#context.post({ type: 'checklist-progress', ticket, checklist });
    // Only the copying needs the cluster to itself, so the promise is wrapped.
    const [judging] = await this.#context.exclusive(async () => {
      const order = { ...this.#orderFor(loaded, runner), isCancelled };
      const isDue = !isCancelled() && (earlier?.hasNews(order) ?? true);
      return [isDue ? unlessCancelled(judgeStack(order, post, earlier)) : null];
    });
    const judged = await judging;
    if (judged) mine.judged = judged;
    return judged?.checklist ?? null;
  }

  stopChecklist(): void {
    this.#checklist = null;
  }

  async remedies(promise: PromiseId): Promise<Remedies | null> {
    const { ticket = 0, judged } = this.#checklist ?? {};
    if (!judged) return null;
    const { unlessCancelled } = await loadChecklist();
    return unlessCancelled(
      judged.remediesFor(promise, (remedies) =>
        this.#context.post({ type: 'remedies-progress', ticket, promise, remedies }),
      ),
    );
  }

  /** Carries out an experiment of the checklist on the visible cluster, in a new branch that begins now. */
  async watchBreach(id: string): Promise<void> {
    const { platform, pacer } = this.#context;
    const { repeatExperiment } = await loadChecklist();
    const playback = this.#context.current();
    const { loaded } = playback;
    const runner = await loaded.unlessReplaced(loaded.commands());
    await this.#context.exclusive(async () => {
      if (loaded.isGone) return;
      this.#refuseBranch();
      const { branch, position } = loaded.travel;
      const order = { ...this.#orderFor(loaded, runner), isCancelled: () => false };
      const script = await repeatExperiment(order, id).finally(() => pacer.tick(platform.wallNow()));
      playback.repeat(branch.id, position, script.inputs, script.until);
    });
  }

  /** Throws if no branch can be made for an experiment. */
  #refuseBranch(): void {
    if (this.#context.follower()) throw new CallError(t`End the comparison first.`);
    if (!this.#context.current().loaded.travel.branches.every(({ recording }) => recording.complete))
      throw new CallError(t`This cluster's history is too long to go back to the time of the test.`);
  }

  async source(): Promise<Pick<StackSource, 'host' | 'command' | 'texts'>> {
    const { loaded } = this.#context.current();
    const { sourceOf } = await retrying(() => import('../../stacks/failure-test/stack-source.ts'));
    const source = sourceOf(this.#orderFor(loaded, await loaded.unlessReplaced(loaded.commands())));
    if (!source) throw new CallError(t`There is no service to test. Deploy a stack first.`);
    const { host, command, texts } = source;
    return { host, command, texts };
  }

  /** Returns the files before and after the fix that the latest test suggests for a problem. */
  fixedFiles(problem: string): FixedFiles {
    const files = this.#latest?.loaded === this.#context.current().loaded && this.#latest.fixedFiles.get(problem);
    if (!files) throw new CallError(t`The latest failure test has no change for "${problem}".`);
    return files;
  }

  /** Repeats an experiment on the visible cluster, in a new branch that begins at the time of the test. */
  watch(id: string): Promise<void> {
    return this.#context.exclusive(async () => {
      const playback = this.#context.current();
      const latest = this.#latest?.loaded === playback.loaded ? this.#latest : null;
      const script = latest?.scripts.get(id);
      if (!latest || !script) throw new CallError(t`The latest failure test has no experiment "${id}".`);
      this.#refuseBranch();
      const { recording, world } = playback.loaded.travel.branches[latest.branch - 1]!;
      if (recording.inputs[latest.position.inputs - 1] !== latest.lastInput || world.now < latest.position.at)
        throw new CallError(t`The cluster that was tested has been undone. Run the test again.`);
      playback.repeat(latest.branch, latest.position, script.inputs, script.until);
    });
  }
}
