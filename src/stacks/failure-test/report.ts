/** Puts the results of a failure test, and what they rest on, into words. */
import { plural, t } from '@lingui/core/macro';
import { duration, listOf } from '../../diagnosis/words/wording.ts';
import type { Experiment, FailureReport } from '../../protocol/failure-test.ts';
import type { Assumption, AssumptionKind } from '../../protocol/import.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { describeAssumption } from '../report/assumption-words.ts';
import { describeSource } from '../report/inferred-calls.ts';
import type { Marker } from './data-markers.ts';
import { ASSUMED_STARTUP_SECONDS, startsAtOnce } from './experiments/update.ts';
import type { Plan } from './plan.ts';
import { type Route, routeText } from './routes.ts';
import { standingsOf } from './standing.ts';

export interface Basis {
  /** The cluster before the experiments. */
  snapshot: Snapshot;
  supplied: readonly Assumption[];
  routes: readonly Route[];
  markers: readonly Marker[];
  nameOf(service: string): string;
}

type Figures = Pick<Experiment, 'recoverySeconds' | 'interruptionSeconds' | 'requests'>;

export function summaryOf(
  { recoverySeconds, interruptionSeconds, requests }: Figures,
  hasLeader: boolean,
  { isUpdate }: Plan,
  untested: readonly string[],
): string {
  const unfinished = isUpdate ? t`not finished` : t`does not recover`;
  const [back, span] = [duration(recoverySeconds ?? 0), duration(interruptionSeconds)];
  const { sent, lost } = requests;
  const services = listOf(untested);
  return [
    recoverySeconds === null ? unfinished : recoverySeconds > 0 ? t`back in ${back}` : t`no task to replace`,
    lost > 0 && plural(lost, { one: `# request lost`, other: `# requests lost in ${span}` }),
    lost === 0 && sent > 0 && t`no request lost`,
    lost === 0 && sent > 0 && services && t`but none tested the outage of ${services}`,
    !hasLeader && t`no leader is left`,
  ]
    .filter(Boolean)
    .join(', ');
}

export function verdictOf(name: string, experiments: readonly Experiment[]): Pick<FailureReport, 'headline' | 'lead'> {
  const tried = experiments.filter(({ kind }) => kind !== 'start');
  const [total, passed] = [tried.length, tried.filter((one) => one.passed).length];
  const weight = ({ kind, failures: [first] }: Experiment): number =>
    !first ? 0 : kind === 'start' ? 1000 : first.is === 'tasks-missing' ? 10 + first.callers.length : 1;
  const worst = experiments.reduce((a, b) => (weight(b) > weight(a) ? b : a));
  const [title, symptom] = [worst.title, worst.failures[0]?.symptom];
  const node = tried.find(({ isLeaderless }) => isLeaderless)?.subject;
  if (symptom === undefined)
    return {
      headline: t`${name} survives all ${total} failures.`,
      lead: node ? t`Without ${node}, no leader is left. The tasks keep running, but none would be replaced.` : '',
    };
  if (worst.kind === 'start') return { headline: t`${name} has a problem before any experiment.`, lead: symptom };
  return {
    headline: t`${name} survives ${passed} of ${total} failures.`,
    lead: t`Result of the experiment "${title}": ${symptom}`,
  };
}

export function basisOf({
  snapshot,
  supplied,
  routes,
  markers,
  nameOf,
}: Basis): Pick<FailureReport, 'assumptions' | 'assumed' | 'caveat'> {
  const { nodes, services, inferredCalls = [] } = snapshot;
  const managers = nodes.filter(({ role }) => role === 'manager').length;
  const [managerCount, workerCount] = [
    plural(managers, { one: '# manager', other: '# managers' }),
    plural(nodes.length - managers, { one: '# worker', other: '# workers' }),
  ];
  const calls = inferredCalls.filter(({ isOff }) => !isOff);
  const named = (id: string): string => nameOf(services.find((service) => service.id === id)?.name ?? id);
  const answering = routes.filter(({ status }) => status !== null);
  const [addresses, silent] = [answering, routes.filter(({ status }) => status === null)].map((some) =>
    listOf(some.map(routeText)),
  );
  const standings = [...standingsOf(snapshot).values()];
  const unreached = listOf(
    standings
      .filter(({ service }) => !answering.some(({ reaches }) => reaches.has(service.id)))
      .map(({ service }) => nameOf(service.name)),
  );
  const withData = listOf([...new Set(markers.map(({ serviceId }) => named(serviceId)))]);
  const slow = listOf(standings.filter(startsAtOnce).map(({ service }) => nameOf(service.name)));
  const startup = duration(ASSUMED_STARTUP_SECONDS);
  const assumptions = [
    t`The swarm has ${managerCount} and ${workerCount}.`,
    addresses
      ? t`Clients send requests to ${addresses}, through a load balancer that avoids a failed node at once.`
      : t`No published port answers, so no requests were sent.`,
    silent && t`${silent} did not answer before the test, and got no requests.`,
    addresses && unreached && t`No client request reaches ${unreached}, so no requests were checked there.`,
    withData
      ? t`Data was checked only in the writable mounts of ${withData}. Data outside a mount ends with its task.`
      : t`No data was checked, because no running service has a writable mount for it. Data outside a mount ends with its task.`,
    slow &&
      t`After an update, the programs of ${slow} need ${startup} to listen, and their images bring no health check.`,
    ...calls.map((call) => {
      const [from, to, source] = [named(call.from), named(call.to), describeSource(call)];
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
