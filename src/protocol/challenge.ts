/** The recording of a graded challenge, and what its replay shows. */
import type { Micros } from './events.ts';

export interface ChallengeRecording {
  /** The run, in the format of a shared link. The student's inputs follow `reseed`; any before it are ignored. */
  link: string;
  /** The time at which the student's page saw the goals met. The replay looks there too. */
  metAt?: Micros;
  /** Ties the number of hints to this run. */
  seal: string;
  /** The student has kept values at home that the run needed, so this is the run with their placeholders. */
  lacksValues?: boolean;
}

export interface ChallengeReplay {
  /** All goals held at one moment. */
  isSolved: boolean;
  /** Each goal at that moment, or else at the end, with what an unmet one saw. */
  goals: { isMet: boolean; saw: string }[];
  /**
   * - `exact`: event for event what was recorded.
   * - `adapted`: another release or another version of the lesson made it, so its inputs were applied by time.
   * - `altered`: this release made it, and yet it does not lead where it says.
   */
  match: 'exact' | 'adapted' | 'altered';
  /** The number of hints that the seal confirms, or null if it confirms none. */
  hints: number | null;
  seed: number;
  /** The version of the engine that the recording states. */
  engine: number;
  /** The event hash that the recording states. No two students reach the same. */
  hash: string;
  /** The student's command lines, oldest first. */
  commands: string[];
  /** The virtual time at which the student took over. */
  began: Micros;
  /** The virtual time at which the recording was made. */
  recordedAt: Micros;
  /** The replayed run as a session file, if it was asked for. */
  session?: string;
}
