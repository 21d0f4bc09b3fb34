/** The experiments, in the order in which they run. The leader fails in its turn among the nodes. */
import type { ExperimentKind } from '../../../protocol/failure-test.ts';
import type { Baseline } from '../baseline.ts';
import type { Plan } from '../plan.ts';
import { startPlan } from '../start-plan.ts';
import { brokenReleases } from './broken-release.ts';
import { crashes, secondCrashes } from './crash.ts';
import { drains } from './drain.ts';
import { nodeFailures } from './node.ts';
import { placements } from './placement.ts';
import { restart } from './restart.ts';
import { updates } from './update.ts';
import { zoneFailures } from './zone.ts';

const EXPERIMENTS: Readonly<Record<Exclude<ExperimentKind, 'start' | 'leader'>, (baseline: Baseline) => Plan[]>> = {
  node: nodeFailures,
  drain: drains,
  crash: crashes,
  update: updates,
  'second-crash': secondCrashes,
  'broken-release': brokenReleases,
  restart,
  zone: zoneFailures,
  placement: placements,
};

export function plansFor(baseline: Baseline): Plan[] {
  const kinds = baseline.services.length > 0 ? Object.values(EXPERIMENTS) : [];
  return [startPlan(), ...kinds.flatMap((plansOf) => plansOf(baseline))];
}
