/** Everything that a caller gives the failure test. */
import type { FailureTestOptions, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { Start } from '../../protocol/start.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { RecordedRun } from '../../sandbox/simulation/recorded-run.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { Shell } from '../../shell/shell.ts';

export interface TestOrder extends FailureTestOptions {
  world: World;
  /** How it came about. The checklist repeats the user's requests from it. */
  run?: RecordedRun | null;
  /** The reads that were typed while time stood still. They ran on copies, so `run` lacks them. */
  copiedInputs?: readonly RecordedInput[];
  start: Start;
  /** The hosts' files and shells. Without them, no line is named and no change is tried. */
  shells?: { runner: CommandRunner; terminalOn(host: string): Shell | undefined };
  platform: TrialPlatform;
  onProgress(progress: FailureTestProgress): void;
  isCancelled(): boolean;
}
