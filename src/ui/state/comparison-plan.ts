/** A comparison as data: two clusters, and the actions that bring out their difference. */
import type { Fault } from '../../protocol/faults.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { CompareWith } from '../../protocol/worker-messages.ts';

/** Something that is done to both sides at once. */
export interface Move {
  label: string;
  command?: { host: string; command: string };
  faults?: readonly Fault[];
  load?: LoadOrder;
}

/** Two worlds to look at side by side. */
export interface Comparison {
  id: string;
  title: string;
  /** What is to be seen, in a sentence. */
  about: string;
  left: string;
  right: string;
  with: CompareWith;
  moves: readonly Move[];
}
