/** Runs the failure test for the checklist, which judges the stack that was deployed last by five promises. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../../protocol/call-error.ts';
import { type Checklist, PROMISES, type PromiseId, type Remedies, type Remedy } from '../../../protocol/checklist.ts';
import type { Experiment } from '../../../protocol/failure-test.ts';
import { plansFor } from '../experiments/table.ts';
import { beginTest } from '../failure-test.ts';
import type { Plan } from '../plan.ts';
import { idOf, runExperiments, type Script } from '../run-experiments.ts';
import type { TestOrder } from '../test-order.ts';
import { firstStartBreach } from './first-start.ts';
import { remediesFor } from './promise-remedies.ts';
import { promiseOfKind, verdictsOf } from './verdicts.ts';

export { unlessCancelled } from '../../../sandbox/copy/run-copies.ts';

export interface JudgedStack {
  checklist: Checklist;
  remediesFor(promise: PromiseId, onRemedies: (remedies: readonly Remedy[]) => void): Promise<Remedies>;
}

/** `onChecklist` gets the verdicts after each experiment. Throws `CallError` and `Cancelled`. */
export async function judgeStack(order: TestOrder, onChecklist: (checklist: Checklist) => void): Promise<JudgedStack> {
  const baseline = await beginTest(order, true);
  const { stack, host, project } = baseline.source!;
  // The promises are judged in their order, so that the goal is known early.
  const rank = ({ kind }: Plan): number => PROMISES.indexOf(promiseOfKind(kind));
  const plans = plansFor(baseline).sort((a, b) => rank(a) - rank(b));
  const checklistOf = (ran: readonly Experiment[]): Checklist => ({
    stack,
    host,
    project,
    verdicts: verdictsOf(plans, ran, baseline),
  });
  const ran: Experiment[] = [];
  // The first experiment only waits for the services. If they do not answer, the others would show nothing new.
  for (const batch of [plans.slice(0, 1), plans.slice(1)]) {
    if (checklistOf(ran).verdicts[0]!.state === 'broken') break;
    const outcomes = await runExperiments(batch, baseline, undefined, (soFar) =>
      onChecklist(checklistOf([...ran, ...soFar.map(({ experiment }) => experiment)])),
    );
    ran.push(...outcomes.map(({ experiment }) => experiment));
  }
  const tested = checklistOf(ran);
  const [answers, ...others] = tested.verdicts;
  const isKept = answers!.state === 'kept' && others.every(({ state }) => state !== 'broken');
  const first = isKept ? await firstStartBreach(baseline) : null;
  const checklist: Checklist = first
    ? { ...tested, verdicts: [{ ...answers!, state: 'broken', note: first.lead, breach: first }, ...others] }
    : tested;
  return {
    checklist,
    async remediesFor(promise, onRemedies) {
      const { breach } = checklist.verdicts.find(({ id }) => id === promise)!;
      // A change would be tried on the leftover data, where that fault does not show.
      return breach && !first
        ? remediesFor(breach, { ...order, baseline, ran }, onRemedies)
        : { remedies: [], whyNone: '' };
    },
  };
}

/** Runs one experiment on the cluster as it is now, with the data that it has gained since the test. */
export async function repeatExperiment(order: TestOrder, id: string): Promise<Script> {
  const baseline = await beginTest(order, true);
  const [outcome] = await runExperiments(
    plansFor(baseline).filter((plan) => idOf(plan) === id),
    baseline,
  );
  if (!outcome || outcome.experiment.passed)
    throw new CallError(t`The cluster has changed since the test, and no longer fails in this way.`);
  return outcome.script;
}
