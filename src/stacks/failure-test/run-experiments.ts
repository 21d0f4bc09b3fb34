/** Carries out experiments on copies of the baseline, with traffic. */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Experiment } from '../../protocol/failure-test.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { text } from '../../protocol/untrusted.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import type { Baseline } from './baseline.ts';
import { missingMarkers } from './data-markers.ts';
import type { Evidence } from './evidence.ts';
import { excuseFor } from './failures/excuses.ts';
import { lastExit } from './failures/exits.ts';
import { failuresOf } from './failures/failures.ts';
import { loggedError } from './failures/own-errors.ts';
import type { Plan } from './plan.ts';
import { type Observation, STEP, watchPlan } from './plan-watch.ts';
import { summaryOf } from './report.ts';
import { roundsOf, routesFor } from './rounds.ts';
import { loadOn } from './routes.ts';
import { withCallers } from './subjects.ts';
import { Writers } from './writers.ts';

/** The inputs that repeat an experiment from the moment of the test. `until` is when its fault was caused. */
export interface Script {
  inputs: readonly RecordedInput[];
  until: Micros;
}

export interface Outcome {
  experiment: Experiment;
  script: Script;
}

/** Requests per second on each route. */
const RATE = 2;

export const idOf = ({ kind, subject }: Plan): string => `${kind}:${subject}`;

/** The outcomes are in the order of the plans. */
export async function runExperiments(
  plans: readonly Plan[],
  baseline: Baseline,
  onRound?: (done: number, title: string) => void,
  onOutcomes?: (outcomes: readonly Outcome[]) => void,
): Promise<Outcome[]> {
  const outcomes = new Map<Plan, Outcome>();
  for (const round of roundsOf(plans, baseline)) {
    onRound?.(outcomes.size, round[0]!.title);
    await runRound(round, baseline, outcomes);
    onOutcomes?.([...outcomes.values()]);
  }
  return plans.map((plan) => outcomes.get(plan)!);
}

async function runRound(plans: readonly Plan[], baseline: Baseline, outcomes: Map<Plan, Outcome>): Promise<void> {
  const { markers, broken, ignored } = baseline;
  const trial = baseline.copy();
  const { world } = trial;
  const loads = plans.map(
    (plan) =>
      new Map(routesFor(plan, baseline).map((route) => [trial.startLoad(loadOn(route, plan.rate ?? RATE)), route])),
  );
  await trial.advance(SECOND);
  world.takeReplies();
  const earlier = world.snapshot();
  const writers = new Writers(trial, markers);
  writers.note(earlier);
  const watches = plans.map((plan, at) => {
    const scope = plans.length > 1 ? withCallers(plan.serviceId!, earlier) : null;
    const judges = (id: string): boolean =>
      !ignored.has(id) && (plan.isBaseline ?? (!broken.has(id) && (scope?.has(id) ?? true)));
    return { plan, judges, look: watchPlan(trial, plan, judges, loads[at]!) };
  });
  for (const plan of plans) plan.act(trial);
  while (plans.some((plan) => !outcomes.has(plan))) {
    await trial.advance(STEP);
    const snapshot = world.snapshot();
    writers.note(snapshot);
    for (const { plan, judges, look } of watches) {
      const observation = outcomes.has(plan) ? null : look(snapshot);
      if (!observation) continue;
      throwIfRefused(trial, plan.title);
      const own = markers.filter(({ serviceId }) => judges(serviceId));
      const evidence: Evidence = {
        ...observation,
        plan,
        baseline,
        writerPairs: writers.pairs.filter(([{ serviceId }]) => judges(serviceId)),
        lostMarkers: missingMarkers(trial, own, (id) => baseline.subjects.get(id)?.cluster?.serviceIds),
        findings: () => diagnose(world, snapshot).findings,
        lastExit: (serviceId) => lastExit(world, serviceId),
        excuseFor: (subject) => excuseFor(subject, trial, baseline),
        loggedError: (serviceId) => loggedError(trial, serviceId),
      };
      const experiment = experimentOf(evidence, earlier.now);
      outcomes.set(plan, { experiment, script: { inputs: trial.inputs, until: earlier.now } });
    }
  }
  world.discard();
}

function experimentOf(evidence: Evidence, began: Micros): Experiment {
  const { plan, baseline, stopped, traffic, snapshot } = evidence;
  const { kind, subject, title } = plan;
  const failures = failuresOf(evidence);
  const untested = [...baseline.subjects.values()]
    .filter(({ id }) => stopped.has(id) && !traffic.some(({ route }) => route.reaches.has(id)))
    .map(({ name }) => name);
  const result = {
    id: idOf(plan),
    kind,
    subject,
    title,
    passed: failures.length === 0,
    failures,
    ...figuresOf(evidence, began),
    ...(assess(snapshot).quorum.leader === null && { isLeaderless: true as const }),
    ...(evidence.isCutOff && { isCutOff: true as const }),
    ...(untested.length > 0 && { untested }),
  };
  return { ...result, summary: plan.isBaseline ? '' : summaryOf(result) };
}

/** An experiment that did not take place must not pass. */
function throwIfRefused({ world }: Trial, title: string): void {
  for (const reply of world.takeReplies()) {
    if (reply.type !== 'response' || reply.response.status < 400) continue;
    const message = text(fieldsOf(reply.response.body), 'message');
    throw new CallError(t`The experiment "${title}" could not be carried out: ${message}`);
  }
}

function figuresOf(
  { traffic, recoveredAt }: Observation,
  began: Micros,
): Pick<Experiment, 'recoverySeconds' | 'interruptionSeconds' | 'requests'> {
  const seconds = (span: Micros): number => Math.ceil(span / SECOND);
  const times = traffic.flatMap(({ lostAt }) => lostAt);
  return {
    recoverySeconds: recoveredAt === null ? null : seconds(recoveredAt - began),
    interruptionSeconds: times.length > 0 ? Math.max(1, seconds(Math.max(...times) - Math.min(...times))) : 0,
    requests: {
      sent: traffic.reduce((sum, { sent }) => sum + sent, 0),
      lost: traffic.reduce((sum, { lost }) => sum + lost, 0),
    },
  };
}
