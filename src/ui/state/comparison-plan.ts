/** A comparison as data: two clusters, and the actions that bring out their difference. */
import type { Fault } from '../../protocol/faults.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { CompareWith } from '../../protocol/worker-messages.ts';

/** An action that is applied to both sides at once. */
export interface ComparisonAction {
  label: string;
  command?: { host: string; command: string };
  faults?: readonly Fault[];
  load?: LoadOrder;
}

/** Two clusters to show side by side. */
export interface Comparison {
  id: string;
  title: string;
  /** A sentence that says what to look for. */
  about: string;
  left: string;
  right: string;
  with: CompareWith;
  /** Only a preset of an earlier release has any. */
  moves: readonly ComparisonAction[];
}
