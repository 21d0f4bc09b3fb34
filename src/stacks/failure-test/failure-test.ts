/** The failure test: each experiment runs on its own copy of a cluster, with traffic. See `docs/your-stack.md`. */

import { t } from '@lingui/core/macro';
import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Experiment, FailureReport, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { Assumption } from '../../protocol/import.ts';
import { reachabilityOf } from '../../protocol/reachability.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import { fieldsOf, text } from '../../protocol/untrusted.ts';
import { Cancelled, SECOND, Trial, type TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import type { FileSystem } from '../../shell/process.ts';
import { type Marker, missingMarkers, writeMarkers, writtenMarkers } from './data-markers.ts';
import { startPlan } from './experiments/start.ts';
import { EXPERIMENTS } from './experiments/table.ts';
import { failuresOf } from './failures.ts';
import { type Observation, observe } from './observe.ts';
import type { Plan } from './plan.ts';
import { basisOf, summaryOf, verdictOf } from './report.ts';
import { findRoutes, isBroken, loadOn, type Route, works } from './routes.ts';
import { homePath, StackPlaces } from './stack-places.ts';
import { type Standing, standingsOf } from './standing.ts';
import { Writers } from './writers.ts';

export interface TestOrder {
  world: World;
  start: Start;
  /** The first host's disk, which has the imported files. */
  disk: FileSystem | undefined;
  platform: TrialPlatform;
  /** The seconds for which a service may have no running task. */
  maxOutage?: number;
  /** Keeps to the criteria of release a6967708, by which the results that students have handed in were scored. */
  isLenient?: boolean;
  onProgress(progress: FailureTestProgress): void;
  isCancelled(): boolean;
}

/** The inputs that repeat an experiment from the moment of the test. `until` is when its fault was caused. */
export interface Script {
  inputs: readonly RecordedInput[];
  until: Micros;
}

export interface TestResult {
  report: FailureReport;
  /** By the experiment's id. */
  scripts: ReadonlyMap<string, Script>;
}

/** The cluster as every experiment finds it. */
interface Baseline {
  copy(): Trial;
  routes: readonly Route[];
  markers: readonly Marker[];
  /** The ids of the services that are judged. Null: all. */
  services: ReadonlySet<string> | null;
  places: StackPlaces;
  isLenient: boolean;
  maxOutage: number;
  supplied: readonly Assumption[];
}

/** Requests per second on each route. */
const RATE = 2;
const MAX_OUTAGE = 120;
/** A port that does not answer at first is tried again after this time. */
const SLOW_START = 120 * SECOND;

/** Returns null if it was cancelled. Throws `CallError` if the cluster cannot be tested. */
export async function runFailureTest(order: TestOrder): Promise<TestResult | null> {
  try {
    return await runAll(order);
  } catch (error) {
    if (error instanceof Cancelled) return null;
    throw error;
  }
}

async function runAll(order: TestOrder): Promise<TestResult> {
  const { world, start, disk, platform, isLenient = false, onProgress, isCancelled } = order;
  if (world.isLarge) throw new CallError(t`This cluster is too large to be copied for every experiment.`);
  const { services, quorum, nodes, machines, seed, now } = world.snapshot();
  if (!quorum && machines.some(({ role, swarm }) => role === 'manager' || swarm === 'locked'))
    throw new CallError(t`No manager is running. Bring the managers back first.`);
  if (services.length === 0) throw new CallError(t`There is no service to test. Deploy a stack first.`);
  const first = startPlan();
  onProgress({ done: 0, total: 1 + 2 * (nodes.length + services.length), title: first.title });
  const trial = Trial.of(world, platform, isCancelled);
  const earlier = trial.world.snapshot();
  const settled = await observe(trial, { plan: first, services: null, loads: [], earlier, isLenient });
  if (!trial.world.snapshot().quorum?.leader)
    throw new CallError(quorum ? t`The swarm has no leader. Restore its quorum first.` : t`There is no swarm to test.`);
  const paths = Object.keys(start.files ?? {}).map(homePath);
  const written = writeMarkers(trial, !isLenient, (folder) => paths.some((path) => path.startsWith(`${folder}/`)));
  await trial.advance(SECOND);
  const routes = await awaitRoutes(trial, Object.values(start.files ?? {}), isLenient ? 0 : SLOW_START);
  const snapshot = trial.world.snapshot();
  const copy = trial.freeze();
  const places = new StackPlaces(start, disk, snapshot);
  const broken = new Set(settled.short.map(({ service }) => service.id));
  const sound = [...standingsOf(snapshot).values()].filter(({ service }) => !broken.has(service.id));
  if (broken.size === 0 && sound.every(({ live }) => live.length === 0))
    throw new CallError(t`No task keeps running, so there is nothing to test.`);
  const supplied = start.imported?.assumptions ?? [];
  const baseline: Baseline = {
    copy,
    routes: routes.filter(works),
    markers: writtenMarkers(trial, written).filter(({ serviceId }) => !broken.has(serviceId)),
    services: new Set(sound.map(({ service }) => service.id)),
    places,
    isLenient,
    maxOutage: isLenient ? Infinity : (order.maxOutage ?? MAX_OUTAGE),
    supplied,
  };
  // A fault in the network can spare a probe and fail the requests after it.
  const isFaulty = diagnose(trial.world, snapshot).findings.some(
    ({ code }) => TRAITS[code].aspect === 'firewall' || TRAITS[code].aspect === 'link',
  );
  const suspect = routes.filter((route) => isBroken(route) || (isFaulty && works(route)));
  const atStart: Baseline = { ...baseline, services: null, routes: suspect };
  const plans = [first, ...(sound.length > 0 ? plansFor(snapshot, sound, places.nameOf) : [])];
  const experiments: Experiment[] = [];
  const scripts = new Map<string, Script>();
  for (const plan of plans) {
    onProgress({ done: experiments.length, total: plans.length, title: plan.title });
    const { experiment, script } = await runExperiment(plan, plan === first ? atStart : baseline);
    experiments.push(experiment);
    scripts.set(experiment.id, script);
  }
  const name = places.onlyStack ?? start.title;
  const report: FailureReport = {
    name,
    at: now,
    seed,
    passed: experiments.every(({ passed }) => passed),
    ...verdictOf(name, experiments),
    experiments,
    ...basisOf({ snapshot, supplied, routes, markers: baseline.markers, nameOf: places.nameOf }),
  };
  return { report, scripts };
}

/** Without a health check, a task counts as running before its program listens. The trial waits only if that helps. */
async function awaitRoutes(trial: Trial, files: readonly string[], patience: Micros): Promise<Route[]> {
  const copy = trial.freeze();
  const routes = await findRoutes(copy(), files);
  if (patience === 0 || routes.every(works)) return routes;
  const later = copy();
  await later.advance(patience);
  const more = await findRoutes(later, files);
  if (more.filter(works).length <= routes.filter(works).length) return routes;
  await trial.advance(patience);
  return more;
}

function plansFor(snapshot: Snapshot, sound: readonly Standing[], nameOf: (service: string) => string): Plan[] {
  const nodes = snapshot.machines.flatMap(({ power, nodeId }) =>
    snapshot.nodes.filter(({ id, state }) => power && id === nodeId && state === 'ready'),
  );
  const services = sound.flatMap((one) => (one.live.length > 0 ? { ...one, name: nameOf(one.service.name) } : []));
  return Object.values(EXPERIMENTS).flatMap((plansOf) => plansOf({ snapshot, nodes, services }));
}

async function runExperiment(plan: Plan, baseline: Baseline): Promise<{ experiment: Experiment; script: Script }> {
  const { kind, subject, title, serviceId } = plan;
  const { services, markers, places, isLenient } = baseline;
  const trial = baseline.copy();
  const { world } = trial;
  const routes = baseline.routes.filter(({ reaches }) => serviceId === undefined || reaches.has(serviceId));
  const loads = routes.map((route) => trial.startLoad(loadOn(route, plan.rate ?? RATE)));
  await trial.advance(SECOND);
  const [began, earlier] = [world.now, world.snapshot()];
  const writers = new Writers(trial, markers);
  writers.note(earlier);
  const request = plan.act(trial);
  const observation = await observe(trial, { plan, services, loads, earlier, writers, isLenient });
  throwIfRefused(world, request, title);
  const figures = figuresOf(observation, began);
  const failures = failuresOf({
    ...observation,
    plan,
    brokenRoutes: routes.filter((_, index) => observation.failing.some(({ id }) => id === loads[index])),
    lostRequests: figures.requests.lost,
    markers,
    writerPairs: writers.pairs,
    maxOutage: baseline.maxOutage,
    supplied: baseline.supplied,
    lostMarkers: missingMarkers(trial, markers),
    findings: () => diagnose(world, world.snapshot()).findings,
    places,
  });
  const passed = failures.length === 0;
  const hasLeader = reachabilityOf(observation.snapshot).leader !== null;
  const untested = earlier.services
    .filter(({ id }) => observation.stopped.has(id) && !routes.some(({ reaches }) => reaches.has(id)))
    .map(({ name }) => places.nameOf(name));
  const summary = plan.isBaseline ? '' : summaryOf(figures, hasLeader, plan, untested);
  const leadership = hasLeader ? {} : { isLeaderless: true as const };
  return {
    experiment: {
      id: `${kind}:${subject}`,
      kind,
      subject,
      title,
      passed,
      failures,
      ...figures,
      ...leadership,
      ...(untested.length > 0 && { untested }),
      summary,
    },
    script: { inputs: trial.inputs, until: began },
  };
}

/** An experiment that did not take place must not pass. */
function throwIfRefused(world: World, request: number | null, title: string): void {
  for (const reply of world.takeReplies()) {
    if (reply.type !== 'response' || reply.id !== request || reply.response.status < 400) continue;
    const message = text(fieldsOf(reply.response.body), 'message');
    throw new CallError(t`The experiment "${title}" could not be carried out: ${message}`);
  }
}

function figuresOf({ loads, short, recoveredAt }: Observation, began: Micros) {
  const seconds = (span: Micros): number => Math.ceil(span / SECOND);
  const spans = loads.flatMap(({ failedBetween }) => failedBetween ?? []);
  const interruption = Math.max(...spans.map(({ to }) => to)) - Math.min(...spans.map(({ from }) => from));
  return {
    recoverySeconds: short.length > 0 ? null : seconds(recoveredAt - began),
    interruptionSeconds: spans.length > 0 ? Math.max(1, seconds(interruption)) : 0,
    requests: {
      sent: loads.reduce((sum, { sent }) => sum + sent, 0),
      lost: loads.reduce((sum, { failed }) => sum + failed, 0),
    },
  } satisfies Partial<Experiment>;
}
