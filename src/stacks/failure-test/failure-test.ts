/**
 * The entry point of the failure test. It injects faults (experiments), such as a node failure, into copies of a
 * cluster, groups what fails into problems, tries a fix for each, and returns the report. See `docs/your-stack.md`.
 */

import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import type { FixedFiles } from '../../protocol/checklist.ts';
import type { FailureReport } from '../../protocol/failure-test.ts';
import { firstCopy, unlessCancelled } from '../../sandbox/copy/run-copies.ts';
import { type Baseline, prepareBaseline } from './baseline.ts';
import { plansFor } from './experiments/table.ts';
import { ownRequestsOf } from './own-requests.ts';
import { acceptancesOf, problemsOf, withVerdict } from './problems.ts';
import { tryRemedies } from './remedies/try-remedies.ts';
import { basisOf, coverageOf, verdictOf } from './report.ts';
import { runExperiments, type Script } from './run-experiments.ts';
import { StackPlaces } from './stack-places.ts';
import { sourceOf } from './stack-source.ts';
import { startPlan } from './start-plan.ts';
import type { TestOrder } from './test-order.ts';

export interface TestResult {
  report: FailureReport;
  /** By the experiment's id. */
  scripts: ReadonlyMap<string, Script>;
  /** By the problem's id. They hold private values, so the report has only their diffs. */
  fixedFiles: ReadonlyMap<string, FixedFiles>;
}

const MAX_OUTAGE_SECONDS = 120;

/** Returns null if it was cancelled. Throws `CallError` if the cluster cannot be tested. */
export const runFailureTest = (options: TestOrder): Promise<TestResult | null> => unlessCancelled(runAll(options));

/** Copies the cluster and its files before it first waits, so the original may go on. Throws `CallError` and `Cancelled`. */
export async function beginTest(options: TestOrder, isChecklist: boolean): Promise<Baseline> {
  const { world, start, platform, maxOutage = MAX_OUTAGE_SECONDS, onProgress, isCancelled } = options;
  const trial = firstCopy(world, platform, isCancelled);
  const snapshot = world.snapshot();
  const { services, quorum, nodes, machines } = snapshot;
  if (!quorum && machines.some(({ role, swarm }) => role === 'manager' || swarm === 'locked'))
    throw new CallError(t`No manager is running. Bring the managers back first.`);
  const source = sourceOf(options);
  if (!services.some(({ stack }) => !isChecklist || (source && stack === source.stack)))
    throw new CallError(t`There is no service to test. Deploy a stack first.`);
  // The total is an estimate until the experiments are planned.
  onProgress({ done: 0, total: 2 * nodes.length + 4 * services.length, title: startPlan().title });
  const places = new StackPlaces(source, snapshot, isChecklist);
  const requests = isChecklist ? ownRequestsOf(options) : [];
  return prepareBaseline(trial, { start, places, source, maxOutage, isChecklist, requests });
}

async function runAll(options: TestOrder): Promise<TestResult> {
  const { world, start, failOn = 'risk', onProgress } = options;
  const { seed, now } = world.snapshot();
  const baseline = await beginTest(options, false);
  const { places } = baseline;
  const plans = plansFor(baseline);
  const outcomes = await runExperiments(plans, baseline, (done, title) =>
    onProgress({ done, total: plans.length, title }),
  );
  const ran = outcomes.map(({ experiment }) => experiment);
  const { problems, fixedFiles } = await tryRemedies(problemsOf(ran, baseline), { ...options, baseline, ran });
  const name = places.onlyStack ?? start.title;
  const results = {
    problems,
    acceptances: acceptancesOf(ran, baseline),
    coverage: coverageOf(baseline),
    experiments: ran.map((experiment) => withVerdict(experiment, problems, failOn)),
  };
  const passed = results.experiments.every((one) => one.passed);
  return {
    report: { name, at: now, seed, passed, ...verdictOf(name, results), ...results, ...basisOf(baseline) },
    scripts: new Map(outcomes.map(({ experiment, script }) => [experiment.id, script])),
    fixedFiles,
  };
}
