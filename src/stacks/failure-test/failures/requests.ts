/** The failures in which requests fail although every service runs. */
import { t } from '@lingui/core/macro';
import { thrownError } from '../../../diagnosis/facts/situation/crash-line.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import { PATIENCE } from '../../../sandbox/observer/observer.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import { type Evidence, explainFinding, failure, findingAbout } from '../evidence.ts';
import { hasFailed } from '../form-writes.ts';
import { hasRulesOnlyOnContainers, isTraefik, type Route, routeText } from '../routes.ts';
import type { Subject } from '../subjects.ts';
import { lineInCode } from './exits.ts';
import { callToItself, loggedError } from './own-errors.ts';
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
    requestFindings.find(({ figures: { from, port } }) => from === null && port === route.port);
  const caller = servicesOnRoute.find(({ service }) => service.name === finding?.figures.from);
  const errorConnection = finding ? undefined : errorSource(route, snapshot);
  // Blames the unreached service, else the one whose call fails, else the one that answers 5xx, else the entry.
  const subject = subjects.get(route.misses ?? '') ?? caller ?? subjects.get(errorConnection?.to?.id ?? '') ?? entry;
  const login = finding ? undefined : findingAbout(subject.id, ['login-refused'], evidence);
  const explanation = route.misses && route.status === 404 ? null : explainFinding(finding ?? login, evidence);
  const { name } = subject;
  const target = finding?.figures.target ?? '';
  const status = errorConnection?.lastStatus;
  const hasStaleAddress = !plan.isBaseline && caller !== undefined && finding?.figures.reason === 'no such address';
  const { text: log = '', trace = [] } = (errorConnection && evidence.loggedError(subject.id)) || {};
  const isOwnError = errorConnection && plan.isBaseline && !route.misses;
  const selfCall = isOwnError ? callToItself(subject, snapshot, log) : null;
  const [thrown] = isOwnError && !selfCall && !explanation ? thrownError(baseline.source?.project ?? {}, trace) : [];
  const fallbackCause = route.misses
    ? t`The labels of ${name} ask for that route, but ${proxy} answers 404 or not at all.`
    : status
      ? sentences(t`${name} answers with status ${status}.`, selfCall?.cause, log && t`Its log says: “${log}”`)
      : t`The diagnosis finds no cause.`;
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
    ...(thrown && { place: { file: thrown.file, line: thrown.line } }),
    ...(route.misses &&
      route.status === 404 &&
      hasRulesOnlyOnContainers(subject.spec) && {
        remedy: t`Move Traefik's labels to \`deploy.labels\`. In swarm mode, it does not read those of containers.`,
        setting: ['labels'],
      }),
  });
}

export function failedWrites(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  return baseline.writes.filter(hasFailed).map(({ serviceId, path, body, status, aftermath }) => {
    const log = aftermath && loggedError(aftermath(), serviceId)?.text;
    const subject = baseline.subjects.get(serviceId)!;
    const { name } = subject;
    const handler = `.post(${path.replace(/\?.*/, '')},`;
    const place = lineInCode(baseline, (line) => line.replace(/['"`\s]/g, '').includes(handler));
    return failure(subject, evidence, {
      is: 'requests-failing',
      problem: 'dead-route',
      symptom: t`${name} fails when its form is submitted.`,
      cause: sentences(
        status === null
          ? t`After \`POST ${path}\` with \`${body}\`, ${name} does not answer.`
          : t`After \`POST ${path}\` with \`${body}\`, ${name} answers with status ${status}.`,
        log && t`Its log says: “${log}”`,
      ),
      setting: [],
      ...(place && { place }),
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
