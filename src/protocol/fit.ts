/** Why a task is not on a node, and which changes brought it there on a copy of the simulation. */
import type { Fault } from './faults.ts';
import type { NodeRejection } from './reasons.ts';

export interface TriedChange {
  /** The change as one or more imperative sentences. */
  words: string;
  /** The faults are applied first, then the commands run on a manager. */
  faults: readonly Fault[];
  commands: readonly string[];
  /** `here`: the task was assigned to the node. `fits`: the node became eligible, but another was chosen. `not`: neither. */
  result: 'here' | 'fits' | 'not';
  /** The node that the task was assigned to, if any. */
  machine: string | null;
  /** Virtual seconds until it was assigned. */
  seconds: number;
  /** The error output, if a command failed. */
  error?: string;
}

export interface Fit {
  service: string;
  task: string;
  machine: string;
  /** Why the scheduler rejects the node; empty if the node is eligible or already has the task. */
  rejections: readonly NodeRejection[];
  isHere: boolean;
  /** The node is out of service, and the managers have not noticed. No change is tested then. */
  isSilent?: true;
  /** Smallest first. */
  changes: readonly TriedChange[];
}
