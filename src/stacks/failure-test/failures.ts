/** Says why an experiment has failed. The run gives the symptoms, and the diagnosis their causes and remedies. */
import { t } from '@lingui/core/macro';
import { hintFor } from '../../diagnosis/caption/finding-caption.ts';
import { SHORTAGES } from '../../diagnosis/findings/finding-traits.ts';
import { causeOf, preventionOf, wordsOf } from '../../diagnosis/findings/finding-words.ts';
import { shareStorage } from '../../diagnosis/words/findings/service-words.ts';
import { type Prevention, sentences } from '../../diagnosis/words/findings/words.ts';
import { listOf } from '../../diagnosis/words/wording.ts';
import type { ConnectionView } from '../../protocol/connection-view.ts';
import type { Failure } from '../../protocol/failure-test.ts';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import type { Assumption } from '../../protocol/import.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import type { LostMarker, Marker } from './data-markers.ts';
import { type Observation, REQUEST_PATIENCE, TASK_PATIENCE } from './observe.ts';
import type { Plan } from './plan.ts';
import { type Route, routeText } from './routes.ts';
import type { StackPlaces } from './stack-places.ts';
import type { Standing } from './standing.ts';
import type { Writer } from './writers.ts';

export interface Evidence extends Observation {
  plan: Plan;
  /** The routes whose requests still fail. */
  brokenRoutes: readonly Route[];
  lostRequests: number;
  markers: readonly Marker[];
  lostMarkers: readonly LostMarker[];
  writerPairs: readonly [Writer, Writer][];
  maxOutage: number;
  supplied: readonly Assumption[];
  /** Computed on demand, because it reads the whole trace. */
  findings(): readonly Finding[];
  places: StackPlaces;
}

type Explanation = Pick<Failure, 'cause' | 'finding'> & Prevention;

export function failuresOf(evidence: Evidence): Failure[] {
  const { short, brokenRoutes, lostMarkers, plan } = evidence;
  const failures = short.map((standing) => shortage(standing, evidence));
  // While a service is missing, the requests that fail are its effect.
  if (short.length === 0) failures.push(...brokenRoutes.map((route) => brokenRoute(route, evidence)));
  const own = failures.length === 0 && plan.judge?.(evidence);
  if (own) failures.push(own);
  if (short.length === 0) failures.push(...longOutages(evidence));
  failures.push(...evidence.writerPairs.map((pair) => twoWriters(pair, evidence)));
  failures.push(...lostMarkers.map((marker) => lostData(marker, evidence)));
  const keyOf = ({ is, service }: Failure): string => `${is} ${service}`;
  return failures.filter((one, index) => failures.findIndex((other) => keyOf(other) === keyOf(one)) === index);
}

function shortage({ service, live, wanted }: Standing, evidence: Evidence): Failure {
  const { plan, places, snapshot, markers } = evidence;
  const [name, running, desired] = [places.nameOf(service.name), live.length, Math.max(1, wanted)];
  const isUpdate = plan.isUpdate && plan.serviceId === service.id;
  const callers = running === 0 ? callersOf(service, snapshot) : [];
  const names = listOf(callers.map(places.nameOf));
  const minutes = TASK_PATIENCE / SECOND / 60;
  const finding = findingAbout(service, SHORTAGES, evidence);
  if (isUpdate && finding?.code === 'update-running' && finding.severity === 'progress')
    return failure('tasks-missing', service, evidence, {
      symptom: t`The update of ${name} has made no progress for ${minutes} minutes.`,
      cause: t`It is still under way, but the test does not wait longer.`,
      remedy: t`Check its update delay and its health check.`,
      finding: finding.code,
      setting: ['deploy', 'update_config'],
    });
  const explanation = explain(finding, evidence, isUpdate) ?? {
    cause: t`It has gained no task for ${minutes} minutes.`,
    remedy: t`Check its restart delay and its health check.`,
    finding: null,
    setting: ['deploy'],
  };
  const isPinnedToData =
    explanation.setting?.includes('constraints') && markers.some((one) => one.serviceId === service.id);
  const symptom = isUpdate
    ? t`The update of ${name} does not finish.`
    : plan.isBaseline
      ? t`${name} has ${running} of ${desired} tasks running.`
      : t`${name} does not recover: ${running} of ${desired} tasks run.`;
  return failure('tasks-missing', service, evidence, {
    ...explanation,
    symptom: sentences(symptom, names && t`Calls from ${names} fail as a result.`),
    remedy: sentences(
      explanation.remedy,
      isPinnedToData && !plan.isBaseline && !hasSeveralStores(service, evidence) && shareStorage(),
    ),
    callers,
  });
}

function brokenRoute(route: Route, evidence: Evidence): Failure {
  const { snapshot, plan } = evidence;
  const failing = evidence.findings().filter((one) => one.code === 'requests-failing');
  // The innermost failure is the cause of the others.
  const finding =
    failing.find(({ figures: { from } }) =>
      snapshot.services.some(({ id, name }) => name === from && route.reaches.has(id)),
    ) ?? failing.find(({ figures: { from, port } }) => from === null && port === route.port);
  const caller = snapshot.services.find(({ name }) => name === finding?.figures.from);
  const erring = finding ? undefined : errorSource(route, snapshot);
  const service = caller ?? serviceWithId(snapshot, erring?.to?.id) ?? serviceWithId(snapshot, route.serviceId)!;
  const [address, seconds] = [routeText(route), REQUEST_PATIENCE / SECOND];
  const explanation = explain(finding, evidence);
  const [fullName, name] = [service.name, evidence.places.nameOf(service.name)];
  const [target, status] = [finding?.figures.target ?? '', erring?.lastStatus];
  const isStale = !plan.isBaseline && caller !== undefined && finding?.figures.reason === 'no such address';
  return failure('requests-failing', service, evidence, {
    finding: explanation?.finding ?? null,
    symptom: plan.isBaseline
      ? t`Requests to ${address} fail.`
      : t`Requests to ${address} still fail ${seconds} s after every service is back.`,
    cause: isStale
      ? t`${name} still calls ${target}, which no task has any more.`
      : (explanation?.cause ?? (status ? t`${name} answers with status ${status}.` : t`The diagnosis finds no cause.`)),
    remedy: isStale
      ? t`Let ${name} look the name up again, or call a service with a virtual IP (endpoint_mode: vip), which outlives its tasks.`
      : explanation?.remedy || t`Check the settings of ${name}, and read docker service logs ${fullName}.`,
    setting: caller || erring ? [] : ['ports'],
  });
}

/** Returns the connection to the innermost service that answers 5xx. Its callers only pass the error on. */
function errorSource({ reaches }: Route, { network }: Snapshot): ConnectionView | undefined {
  const errors = (network?.connections ?? []).filter(
    ({ to, lastStatus }) => lastStatus >= 500 && to && reaches.has(to.id),
  );
  return errors.find(({ to }) => !errors.some(({ from }) => from?.id === to?.id));
}

function longOutages(evidence: Evidence): Failure[] {
  const { stopped, maxOutage, snapshot, places } = evidence;
  return snapshot.services.flatMap((service) => {
    const [name, seconds] = [places.nameOf(service.name), Math.ceil((stopped.get(service.id) ?? 0) / SECOND)];
    if (seconds <= maxOutage) return [];
    return failure('long-outage', service, evidence, {
      symptom: t`${name} has no running task for ${seconds} s, and ${maxOutage} s are allowed.`,
      cause: t`Its new task starts late, or takes long to become healthy.`,
      remedy: t`Check its restart delay and its health check.`,
      finding: null,
      setting: ['deploy', 'restart_policy'],
    });
  });
}

const hasSeveralStores = ({ id }: ServiceView, { markers }: Evidence): boolean =>
  markers.filter(({ serviceId, isExclusive }) => serviceId === id && isExclusive).length > 1;

const separateStores = (): string =>
  t`Run one replica. If the servers replicate their data, give each a service, a volume and a node of its own.`;

function twoWriters([{ serviceId, folder }, other]: [Writer, Writer], evidence: Evidence): Failure {
  const service = serviceWithId(evidence.snapshot, serviceId)!;
  const name = evidence.places.nameOf(service.name);
  const isByUpdate = evidence.plan.isUpdate && evidence.plan.serviceId === serviceId && service.desired === 1;
  return failure('two-writers', service, evidence, {
    symptom: t`A task of ${name} and another server use the same files in ${folder} at once.`,
    cause: t`Its server needs that folder to itself, so the second one fails to start or corrupts the data.`,
    remedy: isByUpdate
      ? t`Update it with \`order: stop-first\`, and let no other server mount that storage.`
      : separateStores(),
    finding: null,
    setting: isByUpdate ? ['deploy', 'update_config', 'order'] : ['deploy', 'replicas'],
    ...(other.serviceId !== serviceId && { remedy: t`Give each service a volume of its own.`, setting: ['volumes'] }),
  });
}

function lostData(marker: LostMarker, evidence: Evidence): Failure {
  const { serviceId, kind, source, target, node: from, to, isExclusive } = marker;
  const assumption = evidence.supplied.find(
    (one) => one.kind === 'bind' && `${source}/`.startsWith(`${one.name}/`),
  )?.id;
  const service = serviceWithId(evidence.snapshot, serviceId)!;
  const name = evidence.places.nameOf(service.name);
  const finding = kind === 'named' ? findingAbout(service, ['volume-left-behind'], evidence) : undefined;
  const cause = {
    named: t`A volume belongs to one node, so ${to} has a separate one named ${source}.`,
    bind: t`${source} is a folder of one node, so ${to} has a separate one.`,
    anonymous: t`No volume is named for ${target}, so every new task gets an empty one.`,
  }[kind];
  return failure('data-lost', service, evidence, {
    symptom:
      from === to
        ? t`${name} comes back without its data.`
        : t`${name} comes back on ${to} without the data that it had on ${from}.`,
    cause: finding ? wordsOf(finding, evidence.findings()).cause : cause,
    remedy: sentences(
      kind === 'anonymous' && t`Mount a named volume at ${target}.`,
      ...(hasSeveralStores(service, evidence)
        ? [separateStores()]
        : [
            isExclusive &&
              t`A constraint that pins it to one node keeps its data, but it is down while that node is, and this test fails. To survive that too:`,
            shareStorage(),
          ]),
      assumption &&
        t`The test assumes that the folder is local. If your nodes share it, change that assumption: \`--assume ${assumption}=shared\`.`,
      kind === 'bind' && t`If the folder holds no data, mount it read-only.`,
    ),
    finding: finding?.code ?? null,
    setting: kind === 'anonymous' ? ['image'] : ['volumes'],
  });
}

export function failure(
  is: Failure['is'],
  { name }: ServiceView,
  { places }: Evidence,
  {
    setting,
    callers = [],
    symptom,
    cause,
    remedy,
    finding,
  }: Explanation & Pick<Failure, 'symptom'> & { callers?: string[] },
): Failure {
  const place = setting && places.placeOf(name, setting);
  return { is, service: name, callers, symptom, cause, remedy, finding, place };
}

export function findingAbout(
  { id }: ServiceView,
  codes: readonly FindingCode[],
  { findings }: Evidence,
): Finding | undefined {
  const relevant = findings().filter(({ subject }) => subject.id === id || subject.kind === 'cluster');
  return codes.flatMap((wanted) => relevant.filter(({ code }) => code === wanted))[0];
}

function explain(finding: Finding | undefined, { findings, plan }: Evidence, isUpdate = false): Explanation | null {
  if (!finding) return null;
  const all = findings();
  const { symptom, cause, details, remedy: own } = wordsOf(finding, all);
  // An effect leaves the remedy to its cause.
  const behind = causeOf(finding, all);
  const hint = hintFor(finding, all);
  const likely = hint && wordsOf(hint, all);
  const remedy = likely?.remedy || own || (behind ? wordsOf(behind, all).remedy : '');
  // Before anything has failed, there is nothing to prevent.
  const prevention = preventionOf(finding, isUpdate);
  return {
    finding: finding.code,
    cause: sentences(symptom, cause, details, likely?.symptom),
    remedy: plan.isBaseline || !prevention ? remedy : prevention.remedy,
    setting: prevention ? prevention.setting : [],
  };
}

const serviceWithId = ({ services }: Snapshot, wanted?: string): ServiceView | undefined =>
  services.find(({ id }) => id === wanted);

/** Returns the names of the services whose calls lead to one that has no task. */
function callersOf(service: ServiceView, { services, network, inferredCalls = [] }: Snapshot): string[] {
  const seen = (network?.connections ?? []).flatMap(({ from, to, lastFailure, lastSuccessAt, lastStatus }) => {
    const isFailing = lastStatus >= 500 || (lastFailure?.at ?? -1) > (lastSuccessAt ?? -1);
    return from && to && isFailing ? { from: from.id, to: to.id } : [];
  });
  const calls = [...seen, ...inferredCalls.filter(({ isOff }) => !isOff)];
  const hit = new Set([service.id]);
  for (const id of hit) for (const { from, to } of calls) if (to === id) hit.add(from);
  return services.filter(({ id }) => id !== service.id && hit.has(id)).map(({ name }) => name);
}
