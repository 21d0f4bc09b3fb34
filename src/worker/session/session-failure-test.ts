/**
 * Runs the failure test on a session's cluster. The test tries one fault after another (its "experiments") and reports
 * what breaks. The latest result is kept, so that the user can watch an experiment or apply a suggested fix.
 */
import { t } from '@lingui/core/macro';
import { retrying } from '../../lib/retry.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { FailureReport, FailureTestOptions } from '../../protocol/failure-test.ts';
import type { Position, RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { TestResult } from '../../stacks/failure-test/failure-test.ts';
import type { FixedFiles } from '../../stacks/failure-test/remedies/try-remedies.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { SessionContext } from './session-context.ts';

interface LatestTest extends TestResult {
  loaded: LoadedWorld;
  branch: number;
  position: Position;
  /** The last input before `position`. If the recording no longer has it there, the tested state was undone. */
  lastInput: RecordedInput | undefined;
}

export class SessionFailureTest {
  readonly #context: SessionContext;
  #latest: LatestTest | null = null;
  /** Counts the cancellations, each of which ends the tests that were asked for before it. */
  #stops = 0;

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
      const { travel, start } = loaded;
      const { branch, position } = travel;
      const moment = { loaded, branch: branch.id, position, lastInput: branch.recording.inputs[position.inputs - 1] };
      const result = await runFailureTest({
        world: travel.shown,
        start,
        disk: runner.host(start.hosts[0]!.name)?.files,
        platform,
        ...options,
        onProgress: (progress) => this.#context.post({ type: 'failure-test-progress', progress }),
        isCancelled: () => this.#stops !== stops,
        // The wall time spent on the test is not caught up.
      }).finally(() => pacer.tick(platform.wallNow()));
      if (result) this.#latest = { ...moment, ...result };
      return result?.report ?? null;
    });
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
      if (this.#context.follower()) throw new CallError(t`End the comparison first.`);
      if (!playback.loaded.travel.branches.every(({ recording }) => recording.complete))
        throw new CallError(t`This cluster's history is too long to go back to the time of the test.`);
      const { recording, world } = playback.loaded.travel.branches[latest.branch - 1]!;
      if (recording.inputs[latest.position.inputs - 1] !== latest.lastInput || world.now < latest.position.at)
        throw new CallError(t`The cluster that was tested has been undone. Run the test again.`);
      playback.repeat(latest.branch, latest.position, script.inputs, script.until);
    });
  }
}
