/** Everything that a caller gives the failure test. */
import type { FailureTestOptions, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { Start } from '../../protocol/start.ts';
import type { TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { FileSystem } from '../../shell/process.ts';

export interface TestOrder extends FailureTestOptions {
  world: World;
  start: Start;
  /** The first host's disk, which has the imported files. */
  disk: FileSystem | undefined;
  platform: TrialPlatform;
  onProgress(progress: FailureTestProgress): void;
  isCancelled(): boolean;
}
