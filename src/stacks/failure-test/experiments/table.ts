/** The experiments that follow `start`, in the order in which they run. The leader fails in its turn among the nodes. */
import type { ExperimentKind } from '../../../protocol/failure-test.ts';
import type { Plan, Subjects } from '../plan.ts';
import { crashes } from './crash.ts';
import { drains } from './drain.ts';
import { nodeFailures } from './node.ts';
import { updates } from './update.ts';

export const EXPERIMENTS: Readonly<
  Record<Exclude<ExperimentKind, 'start' | 'leader'>, (subjects: Subjects) => Plan[]>
> = {
  node: nodeFailures,
  drain: drains,
  crash: crashes,
  update: updates,
};
