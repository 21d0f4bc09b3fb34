/** Puts the results of a failure test, and what they rest on, into words. */
import { plural, t } from '@lingui/core/macro';
import { sentences } from '../../diagnosis/words/findings/words.ts';
import { duration, shortList } from '../../diagnosis/words/wording.ts';
import type { Coverage, Experiment, FailureReport } from '../../protocol/failure-test.ts';
import type { AssumptionKind } from '../../protocol/import.ts';
import { describeAssumption } from '../report/assumption-words.ts';
import { describeSource } from '../report/inferred-calls.ts';
import type { Baseline } from './baseline.ts';
import { ASSUMED_STARTUP_SECONDS, startsAtOnce } from './experiments/update.ts';
import { COPIES } from './rounds.ts';
import { isReached, MOST_ROUTES, REQUEST_TIMEOUT_MS, routeText } from './routes.ts';
import { startsFirst } from './subjects.ts';

/** Returns a line such as "back in 12 s, no request lost". */
export function summaryOf(experiment: Omit<Experiment, 'summary'>): string {
  const { kind, passed, recoverySeconds, interruptionSeconds, requests, isLeaderless, untested = [] } = experiment;
  const notBack = experiment.isCutOff ? t`not back when the test gave up` : t`does not recover`;
  const failed = kind === 'update' ? t`not finished` : notBack;
  const unfinished = passed ? t`enough members are left` : failed;
  const unharmed = kind === 'broken-release' ? t`keeps running` : t`no task to replace`;
  const [back, span] = [duration(recoverySeconds ?? 0), duration(interruptionSeconds)];
  const { sent, lost } = requests;
  const services = shortList(untested);
  return [
    recoverySeconds === null ? unfinished : recoverySeconds > 0 ? t`back in ${back}` : unharmed,
    lost > 0 && plural(lost, { one: `# request lost`, other: `# requests lost in ${span}` }),
    lost === 0 && sent > 0 && t`no request lost`,
    lost === 0 && sent > 0 && services && t`but none tested the outage of ${services}`,
    isLeaderless && t`no leader is left`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Says for each service whether its tasks, requests and data were tested. `data` is null if it seems to keep none. */
export function coverageOf({ snapshot, subjects, services, routes, markers, places }: Baseline): Coverage[] {
  const all = snapshot.services.map(({ id, name, mounts }) => {
    const { store, behaviour, live = [] } = subjects.get(id) ?? {};
    const tasks = services.some((one) => one.id === id);
    const volumes = snapshot.machines.find((one) => one.name === live[0]?.machine)?.volumes ?? [];
    const hasVolume = volumes.some(({ containers }) => containers.includes(live[0]!.container.id));
    const hasStorage = tasks ? hasVolume : mounts !== undefined;
    const mayKeepData = behaviour?.data !== 'none' && (store ? !store.isCache : hasStorage);
    // A marker is a piece of test data. False means that the service may keep data, but got no marker.
    const data = markers.some(({ serviceId }) => serviceId === id) || (mayKeepData ? false : null);
    return { name: places.nameOf(name), tasks, requests: tasks && isReached(id, routes), data };
  });
  return all.sort((a, b) => (a.name < b.name ? -1 : 1));
}

export function verdictOf(
  name: string,
  found: Pick<FailureReport, 'problems' | 'experiments' | 'coverage' | 'acceptances'>,
): Pick<FailureReport, 'headline' | 'lead'> {
  const { problems, experiments, coverage, acceptances } = found;
  const [worst] = problems;
  if (worst) {
    const errorCount = problems.filter(({ severity }) => severity === 'error').length;
    const errors = plural(errorCount, { 0: 'no error', one: '# error', other: '# errors' });
    const risks = plural(problems.length - errorCount, { 0: 'no risk', one: '# risk', other: '# risks' });
    const { symptom, experiment } = worst.cases[0]!;
    const { title, kind } = experiments.find(({ id }) => id === experiment)!;
    return {
      headline: t`The test of ${name} found ${errors} and ${risks}.`,
      lead: kind === 'start' ? t`Before any failure: ${symptom}` : t`Result of the experiment "${title}": ${symptom}`,
    };
  }
  // The first experiment only starts the services.
  const total = experiments.length - 1;
  const node = experiments.find(({ isLeaderless }) => isLeaderless)?.subject;
  const namesWhere = (holds: (one: Coverage) => boolean): string =>
    shortList(coverage.filter(holds).map((one) => one.name));
  const idle = namesWhere(({ tasks }) => !tasks);
  const unreached = namesWhere(({ tasks, requests }) => tasks && !requests);
  const unmarked = namesWhere(({ tasks, data }) => tasks && data === false);
  const gaps = sentences(
    idle && t`Not tested at all: ${idle}.`,
    unreached && t`No request reached ${unreached}.`,
    unmarked && t`The data of ${unmarked} was not tested.`,
  );
  const claim = acceptances.some(({ applies }) => applies)
    ? t`${name}: the tested parts showed only accepted problems in ${total} failures.`
    : gaps
      ? t`${name}: the tested parts showed no problem in ${total} failures.`
      : t`${name} survives all ${total} failures.`;
  return {
    headline: claim,
    lead: sentences(
      node && t`Without ${node}, no leader is left. The tasks keep running, but none would be replaced.`,
      gaps,
    ),
  };
}

/** Lists what the test assumed: `assumptions` as sentences, and `assumed` as counts, such as "2 variables". */
export function basisOf(baseline: Baseline): Pick<FailureReport, 'assumptions' | 'assumed' | 'caveat'> {
  const { snapshot, probed: routes, start, places, services: runningServices } = baseline;
  const supplied = start.imported?.assumptions ?? [];
  const { nodes, services, inferredCalls = [] } = snapshot;
  const managers = nodes.filter(({ role }) => role === 'manager').length;
  const managerCount = plural(managers, { one: '# manager', other: '# managers' });
  const workerCount = plural(nodes.length - managers, { one: '# worker', other: '# workers' });
  const calls = inferredCalls.filter(({ isOff }) => !isOff);
  const nameOfId = (id: string): string => places.nameOf(services.find((service) => service.id === id)?.name ?? id);
  const addresses = shortList(routes.filter(({ status }) => status !== null).map(routeText));
  const silent = shortList(routes.filter(({ status }) => status === null).map(routeText));
  const slow = shortList(runningServices.filter(startsAtOnce).map(({ name }) => name));
  const caches = shortList(
    runningServices.flatMap(({ id, name, store }) =>
      store?.isCache && !baseline.markers.some((one) => one.serviceId === id) ? name : [],
    ),
  );
  const sharers = shortList(
    runningServices
      .filter((one) => !one.store?.folder && (one.live.length > 1 || startsFirst(one)))
      .flatMap(({ id, name }) => (baseline.markers.some(({ serviceId }) => serviceId === id) ? name : [])),
  );
  const copies = shortList(
    runningServices.flatMap(({ name, store, cluster }) => (store?.isCopy && !cluster ? name : [])),
  );
  const unchecked = shortList(runningServices.flatMap(({ name, isCheckAssumed }) => (isCheckAssumed ? name : [])));
  const startup = duration(ASSUMED_STARTUP_SECONDS);
  const timeout = duration(REQUEST_TIMEOUT_MS / 1000);
  const assumptions = [
    t`The swarm has ${managerCount} and ${workerCount}.`,
    addresses
      ? t`Clients send requests to ${addresses}, through a load balancer that avoids a failed node at once.`
      : t`No published port answers, so no requests were sent.`,
    addresses && t`A request counts as lost after ${timeout}. A client that waits longer may still get an answer.`,
    silent && t`${silent} did not answer before the test, and got no requests.`,
    baseline.routes.length > MOST_ROUTES && t`One experiment sends requests to at most ${MOST_ROUTES} addresses.`,
    runningServices.length > COPIES && t`Services that do not depend on each other crash and are updated side by side.`,
    ...[...new Set(runningServices.flatMap(({ cluster }) => cluster ?? []))].map(({ serviceIds, size, needed }) => {
      const names = shortList(serviceIds.map(nameOfId));
      return t`The ${size} tasks of ${names} are configured as a cluster, which works with ${needed} of them.`;
    }),
    sharers &&
      t`Tasks of ${sharers} may use the same files at once. If they must not, name their folder as \`data\` in \`x-swarmscope\`.`,
    copies && t`Taken for a copy that a primary fills again: ${copies}.`,
    caches && t`Taken for a cache, whose data need not last: ${caches}.`,
    slow &&
      t`After an update, the programs of ${slow} need ${startup} to listen, and their images bring no health check.`,
    unchecked && t`The health checks of ${unchecked} are assumed to pass, because they need the real programs.`,
    ...calls.map((call) => {
      const [from, to, source] = [nameOfId(call.from), nameOfId(call.to), describeSource(call)];
      return t`${from} needs ${to}: ${source}.`;
    }),
    ...supplied.map(describeAssumption),
  ].filter((text): text is string => Boolean(text));
  const count = (...kinds: AssumptionKind[]): number => supplied.filter(({ kind }) => kinds.includes(kind)).length;
  const [dependencies, variables, labels] = [calls.length, count('variable'), count('label')];
  const others = supplied.length - variables - labels;
  const assumed = [
    dependencies > 0 && plural(dependencies, { one: '# dependency', other: '# dependencies' }),
    variables > 0 && plural(variables, { one: '# variable', other: '# variables' }),
    labels > 0 && plural(labels, { one: '# node label', other: '# node labels' }),
    others > 0 && plural(others, { one: '# other prerequisite', other: '# other prerequisites' }),
  ];
  return {
    assumptions,
    assumed: assumed.filter(Boolean).join(', '),
    caveat: t`The real images did not run. This test simulates how Swarm handles the stack, not how its programs behave.`,
  };
}
