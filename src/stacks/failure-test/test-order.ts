/** Everything that a caller gives the failure test. */
import type { FailureTestOptions, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { Start } from '../../protocol/start.ts';
import type { TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { FileSystem } from '../../shell/process.ts';

/** A result that a student has handed in keeps its score, so a lesson's goal never becomes stricter. */
export interface Criteria {
  /** Keeps to the criteria of release a6967708. */
  isLenient: boolean;
  /** Leaves out every rule that release 2dd8a4c0 lacked. */
  isGraded: boolean;
}

export interface TestOrder extends FailureTestOptions, Partial<Criteria> {
  world: World;
  start: Start;
  /** The first host's disk, which has the imported files. */
  disk: FileSystem | undefined;
  platform: TrialPlatform;
  onProgress(progress: FailureTestProgress): void;
  isCancelled(): boolean;
}
