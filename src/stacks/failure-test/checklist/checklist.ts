/** Runs the failure test for the checklist, which judges the stack that was deployed last by five promises. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../../protocol/call-error.ts';
import { type Checklist, PROMISES, type PromiseId, type Remedies, type Remedy } from '../../../protocol/checklist.ts';
import type { Experiment } from '../../../protocol/failure-test.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import { plansFor } from '../experiments/table.ts';
import { beginTest } from '../failure-test.ts';
import { type OwnRequest, ownRequestsOf, signatureOf } from '../own-requests.ts';
import type { Plan } from '../plan.ts';
import { idOf, type Outcome, runExperiments, type Script } from '../run-experiments.ts';
import type { TestOrder } from '../test-order.ts';
import { firstStartBreach } from './first-start.ts';
import { remediesFor } from './promise-remedies.ts';
import { withOwnRequests } from './repeat-requests.ts';
import { isDown, promiseOfKind, verdictsOf } from './verdicts.ts';

export { unlessCancelled } from '../../../sandbox/copy/run-copies.ts';

export interface JudgedStack {
  checklist: Checklist;
  remediesFor(promise: PromiseId, onRemedies: (remedies: readonly Remedy[]) => void): Promise<Remedies>;
  /** Returns true if the user has since sent a request, or stored data, that may change a verdict. */
  hasNews(order: TestOrder): boolean;
  /** The experiments after the first, and what they depend on. Null if they have not run. */
  later: { basis: string; ran: readonly Experiment[] } | null;
}

/** Requests of the user's change the later experiments only if they lead to further services. */
const basisOf = ({ routes, services, markers }: Baseline): string =>
  JSON.stringify([
    [...new Set(routes.flatMap(({ reaches }) => [...reaches]))].sort(),
    services.map(({ id, live }) => [id, live.length]),
    markers.length,
  ]);

const filledStoresIn = ({ world }: TestOrder): string =>
  [...standingsOf(world.snapshot()).values()]
    .flatMap(({ service, live }) => (live.some(({ container }) => container.holds?.count) ? service.id : []))
    .join();

/** A plain read of an address that has answered the test tells nothing new. */
function hasNewRequests({ requests, visit }: Baseline, now: TestOrder): boolean {
  const counts = ({ isPlain, port, path }: OwnRequest): boolean =>
    !isPlain || !visit.answered.some((one) => one.port === port && one.path === path);
  return signatureOf(ownRequestsOf(now).filter(counts)) !== signatureOf(requests.filter(counts));
}

/**
 * `onChecklist` gets the verdicts after each experiment. `earlier` is a test of the same cluster, since which the user has
 * only used the application. While its experiments still apply, they are not run again, and `onChecklist` gets nothing.
 * Throws `CallError` and `Cancelled`.
 */
export async function judgeStack(
  order: TestOrder,
  onChecklist: (checklist: Checklist) => void,
  earlier?: JudgedStack,
): Promise<JudgedStack> {
  const filled = filledStoresIn(order);
  const baseline = await withOwnRequests(await beginTest(order, true), order);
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
  const experimentsOf = (outcomes: readonly Outcome[]): Experiment[] => outcomes.map(({ experiment }) => experiment);
  const ran = experimentsOf(await runExperiments(plans.slice(0, 1), baseline));
  const basis = `${basisOf(baseline)} ${plans.map(idOf)}`;
  let later = earlier?.later?.basis === basis ? earlier.later : null;
  // The first experiment only waits for the services. If they do not answer, the others would show nothing new.
  if (!isDown(ran, baseline)) {
    if (!later) {
      onChecklist(checklistOf(ran));
      const report = (soFar: readonly Outcome[]): void => onChecklist(checklistOf([...ran, ...experimentsOf(soFar)]));
      later = { basis, ran: experimentsOf(await runExperiments(plans.slice(1), baseline, undefined, report)) };
    }
    ran.push(...later.ran);
  }
  const tested = checklistOf(ran);
  const [answers, ...others] = tested.verdicts;
  const isKept = /^(kept|assumed)$/.test(answers!.state) && others.every(({ state }) => state !== 'broken');
  const first = isKept ? await firstStartBreach(baseline) : null;
  const checklist: Checklist = first
    ? { ...tested, verdicts: [{ ...answers!, state: 'broken', note: first.lead, breach: first }, ...others] }
    : tested;
  return {
    checklist,
    later,
    hasNews: (now) =>
      hasNewRequests(baseline, now) || (others.some(({ awaitsData }) => awaitsData) && filledStoresIn(now) !== filled),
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
