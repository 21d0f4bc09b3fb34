/** The failures in which requests fail although every service runs. */
import { t } from '@lingui/core/macro';
import { thrownError } from '../../../diagnosis/facts/situation/crash-line.ts';
import { explainLoopback } from '../../../diagnosis/words/findings/loopback-words.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { duration } from '../../../diagnosis/words/wording.ts';
import { loopbackErrorIn } from '../../../docker/loopback-error.ts';
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import { PATIENCE } from '../../../sandbox/observer/observer.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import { hasFailed } from '../attempts.ts';
import { handlerOf, loopbackInCode } from '../code-lines.ts';
import { type Evidence, explainFinding, failure, findingAbout } from '../evidence.ts';
import { callText, isInstanceOf } from '../page/page-call.ts';
import { hasRulesOnlyOnContainers, isTraefik, PATIENT_MS, type Route, routeText } from '../routes.ts';
import type { Subject } from '../subjects.ts';
import { excuseFor } from './excuses.ts';
import { callToItself, loggedError, shunsStores } from './own-errors.ts';
import { guessedLabels, guessedSettings, hasGuessedConfiguration } from './premises.ts';

/**
 * Explains a route (a published port, host and path) whose requests fail, and picks the service to blame. `entry`
 * publishes the port. `route.misses` is the id of a service whose proxy labels ask for the route, but which no request
 * reaches. `plan.isBaseline` means that no fault was injected.
 */
export function brokenRoute(route: Route, evidence: Evidence): Failure {
  const { snapshot, plan, baseline } = evidence;
  const { subjects } = baseline;
  const address = routeText(route);
  const seconds = PATIENCE / SECOND;
  const symptom = plan.isBaseline
    ? t`Requests to ${address} fail.`
    : t`Requests to ${address} still fail ${seconds} s after every service is back.`;
  const entry = subjects.get(route.serviceId)!;
  const proxy = entry.name;
  const labels = guessedLabels(entry, baseline);
  // Traefik on a worker cannot list the services, so it knows no route.
  if (readsSwarmOnWorker(entry, snapshot) && evidence.traffic.some((one) => one.route === route && one.rejected > 0))
    return failure(entry, evidence, {
      is: 'requests-failing',
      problem: labels.length > 0 ? 'unconfirmed' : 'needs-manager',
      restsOn: labels,
      symptom,
      cause: t`${proxy} answers 404, because it can read the services' labels only on a manager.`,
      setting: ['deploy', 'placement', 'constraints'],
    });
  const requestFindings = evidence.findings().filter((one) => one.code === 'requests-failing');
  const servicesOnRoute = [...route.reaches].flatMap((id) => subjects.get(id) ?? []);
  // The innermost failure is the cause of the others.
  const finding =
    requestFindings.find(({ figures: { from } }) => servicesOnRoute.some(({ service }) => service.name === from)) ??
    requestFindings.find(({ figures: { from, port } }) => from === null && port === route.port && !route.isSilent);
  const caller = servicesOnRoute.find(({ service }) => service.name === finding?.figures.from);
  const errorConnection = finding ? undefined : errorSource(route, snapshot);
  // Blames the unreached service, else the one whose call fails, else the one that answers 5xx, else the entry.
  const silent = route.isSilent ? servicesOnRoute.findLast(({ isOwnCode }) => isOwnCode) : undefined;
  const subject =
    subjects.get(route.misses ?? '') ?? caller ?? subjects.get(errorConnection?.to?.id ?? '') ?? silent ?? entry;
  const login = finding ? undefined : findingAbout(subject.id, ['login-refused'], evidence);
  const explanation = route.misses && route.status === 404 ? null : explainFinding(finding ?? login, evidence);
  const { name } = subject;
  const target = finding?.figures.target ?? '';
  const status = errorConnection?.lastStatus;
  const hasStaleAddress = !plan.isBaseline && caller !== undefined && finding?.figures.reason === 'no such address';
  const { text: log = '', trace = [] } = (errorConnection && evidence.loggedError(subject.id)) || {};
  const isOwnError = errorConnection && plan.isBaseline && !route.misses;
  const isInCode = baseline.isChecklist && plan.isBaseline && subject.isOwnCode && !route.misses;
  const loopback = isInCode ? loopbackInCode(subject, baseline) : undefined;
  // A program may catch the error, and log nothing.
  const unlogged =
    loopback && !log && shunsStores(subject, baseline, snapshot) ? { ...explainLoopback(), setting: [] } : null;
  const selfCall = isOwnError ? (callToItself(subject, snapshot, log) ?? unlogged) : null;
  const [thrown] = isOwnError && !selfCall && !explanation ? thrownError(baseline.source?.project ?? {}, trace) : [];
  const patience = duration(PATIENT_MS / 1000);
  const fallbackCause = route.misses
    ? t`The labels of ${name} ask for that route, but ${proxy} answers 404 or not at all.`
    : status
      ? sentences(t`${name} answers with status ${status}.`, selfCall?.cause, log && t`Its log says: “${log}”`)
      : route.isSilent
        ? t`${name} accepts the request, but gives no answer within ${patience}.`
        : t`The diagnosis finds no cause.`;
  const handler = isInCode && (status || route.isSilent) && !explanation && !selfCall;
  const place =
    (thrown && { file: thrown.file, line: thrown.line }) ??
    (selfCall && loopback) ??
    (handler ? handlerOf({ method: 'GET', path: route.path }, baseline) : undefined);
  // A failure from the start may be due to values that the import made up. Then it is only 'unconfirmed'.
  const suspects = plan.isBaseline ? [...new Set([subject, entry])] : [];
  const restsOn = suspects.flatMap((one) => guessedSettings(one, baseline));
  const isInDoubt =
    suspects.some((one) => hasGuessedConfiguration(one, baseline)) ||
    (route.misses && restsOn.some(({ option }) => option.includes('variable:')));
  const otherProblem = isInDoubt ? 'unconfirmed' : 'dead-route';
  const variable = login?.code === 'login-refused' ? login.figures.mismatch.given.place : undefined;
  const ownSetting = variable ? ['environment', variable] : (selfCall?.setting ?? []);
  const callSetting = caller || errorConnection ? ownSetting : ['ports'];
  return failure(subject, evidence, {
    is: 'requests-failing',
    problem: hasStaleAddress ? 'stale-address' : otherProblem,
    finding: explanation?.finding ?? null,
    symptom,
    cause: hasStaleAddress
      ? t`${name} still calls ${target}, which no task has any more.`
      : (explanation?.cause ?? fallbackCause),
    remedy: hasStaleAddress
      ? t`Let ${name} look the name up again, or call the service by its own name, whose virtual IP outlives its tasks.`
      : ((explanation ?? selfCall)?.remedy ?? ''),
    setting: route.misses ? ['deploy', 'labels'] : callSetting,
    restsOn,
    ...(place !== undefined && { place }),
    ...(route.misses &&
      route.status === 404 &&
      hasRulesOnlyOnContainers(subject.spec) && {
        remedy: t`Move Traefik's labels to \`deploy.labels\`. In swarm mode, it does not read those of containers.`,
        setting: ['labels'],
      }),
  });
}

/** A form's made-up values count only until the user has sent real ones. */
export function failedAttempts(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  const counted = baseline.attempts.filter(
    (one) =>
      hasFailed(one) &&
      (one.source === 'form'
        ? !baseline.requests.some((own) => own.isCurrent && isInstanceOf(one, own))
        : one.source === 'user'),
  );
  return counted.map((one) => {
    const { serviceId, source, body, status, aftermath } = one;
    const trial = aftermath!();
    const { text: log = '', trace = [] } = loggedError(trial, serviceId) ?? {};
    const subject = baseline.subjects.get(serviceId)!;
    const { name } = subject;
    const call = callText(one);
    const selfCall = loopbackErrorIn(log) && callToItself(subject, baseline.snapshot, log);
    const [thrown] = /^\w+Error\b/.test(log) ? thrownError(baseline.source?.project ?? {}, trace) : [];
    const inCode = selfCall ? loopbackInCode(subject, baseline) : (thrown ?? handlerOf(one, baseline));
    const formCause =
      status === null
        ? t`After ${call} with \`${body}\`, ${name} does not answer.`
        : t`After ${call} with \`${body}\`, ${name} answers with status ${status}.`;
    const ownCause =
      status === null ? t`${name} does not answer ${call}.` : t`${name} answers ${call} with status ${status}.`;
    return failure(subject, evidence, {
      is: 'requests-failing',
      problem: 'dead-route',
      symptom:
        source === 'form' ? t`${name} fails when its form is submitted.` : t`${name} fails on your request ${call}.`,
      cause: sentences(source === 'form' ? formCause : ownCause, selfCall?.cause, log && t`Its log says: “${log}”`),
      remedy: selfCall?.remedy ?? '',
      setting: selfCall?.setting ?? null,
      ...(inCode && { place: { file: inCode.file, line: inCode.line } }),
      ...excuseFor(subject, trial, baseline, one),
    });
  });
}

function readsSwarmOnWorker({ id, service }: Subject, snapshot: Snapshot): boolean {
  const live = standingsOf(snapshot).get(id)?.live ?? [];
  return (
    isTraefik(service) &&
    (service.mounts ?? []).some(({ source }) => source.endsWith('docker.sock')) &&
    live.some((task) => snapshot.nodes.some(({ machine, role }) => machine === task.machine && role === 'worker'))
  );
}

/** Returns the connection to the innermost service that answers 5xx. Its callers only pass the error on. */
function errorSource({ reaches }: Route, { network }: Snapshot): ConnectionView | undefined {
  const errors = (network?.connections ?? []).filter(
    ({ to, lastStatus }) => lastStatus >= 500 && to && reaches.has(to.id),
  );
  return errors.find(({ to }) => !errors.some(({ from }) => from?.id === to?.id));
}
