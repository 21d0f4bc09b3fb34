/** The predicted effect of a command, found on a copy of the simulation that is then discarded. */
import type { TaskView } from './snapshot.ts';

/** One sentence about the effect. It is grave if something would be lost or become impossible. */
export interface PreviewVerdict {
  text: string;
  grave: boolean;
}

export interface Preview {
  host: string;
  command: string;
  /** How long the copy ran. */
  seconds: number;
  verdicts: PreviewVerdict[];
  /** The ids of running tasks that would stop. */
  goes: string[];
  /** Tasks that would be created. */
  comes: TaskView[];
}
