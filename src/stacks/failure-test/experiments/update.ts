/** Each service gets a forced rolling update, which must lose no request if there are several replicas. */
import { plural, t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { LABEL_PREFIX } from '../../../docker/behaviour/labels.ts';
import type { Service, ServiceSpec } from '../../../docker/engine-api.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { DropReason } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../../sandbox/copy/trial.ts';
import type { Standing } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import { type Evidence, failure, findingAbout } from '../evidence.ts';
import { changeSpec, type Plan, type Steps, wait } from '../plan.ts';
import { isBehindTraefik } from '../routes.ts';
import { type Subject, startsFirst } from '../subjects.ts';
import type { Traffic } from '../traffic.ts';

/** Real programs need a moment before they listen, and that moment is when an update loses requests. */
export const ASSUMED_STARTUP_SECONDS = 2;

export function updates(baseline: Baseline): Plan[] {
  const old = new Set(baseline.snapshot.tasks.map(({ id }) => id));
  return baseline.services.map((subject) => {
    const service = subject.name;
    const mayMeetInRollback = subject.store?.isExclusive && subject.spec.RollbackConfig?.Order === 'start-first';
    const isPolled = subject.live.length > 1 && isBehindTraefik(subject, baseline);
    return {
      kind: 'update',
      subject: subject.service.name,
      serviceId: subject.id,
      title: t`${service} is updated`,
      // An update loses requests only for a moment, so it gets more.
      rate: 5,
      isUpdate: true,
      runsAlone: needsRoom(subject),
      act: (trial) => forceUpdate(trial, subject, baseline),
      ...(isPolled && { followUp: (trial: Trial) => updateAgain(trial, subject, baseline) }),
      ...(mayMeetInRollback && { followUp: (trial: Trial) => rollBack(trial, subject) }),
      isShort: ({ live, wanted }) => live.filter(({ task }) => !old.has(task.id)).length < wanted,
      judge: (evidence) => lossyUpdate(subject, evidence),
    };
  });
}

const LONGEST_DELAY_NANOS = 30e9;

/** A longer pause between the tasks shows nothing more. */
export function withShortDelay(spec: ServiceSpec): ServiceSpec {
  const { UpdateConfig: config } = spec;
  return config?.Delay
    ? { ...spec, UpdateConfig: { ...config, Delay: Math.min(config.Delay, LONGEST_DELAY_NANOS) } }
    : spec;
}

export const updateStateOf = (id: string, { services }: Snapshot): string =>
  services.find((one) => one.id === id)?.updateStatus?.state ?? '';

const isUnderWay = ({ world }: Trial, { id }: Subject): boolean =>
  /updating|rollback_started/.test(updateStateOf(id, world.snapshot()));

function* untilOver(trial: Trial, subject: Subject): Steps {
  do yield;
  while (isUnderWay(trial, subject));
}

function* rollBack(trial: Trial, subject: Subject): Steps {
  yield* untilOver(trial, subject);
  if (updateStateOf(subject.id, trial.world.snapshot()) !== 'completed') return;
  changeSpec<Service>(trial, `/services/${subject.id}`, ({ Spec }) => Spec, { rollback: 'previous' });
  yield* untilOver(trial, subject);
}

const TRAEFIK_POLL = 15 * SECOND;

/** A poll at the right moment can spare one update, but not also one that begins half a period later. */
function* updateAgain(trial: Trial, subject: Subject, baseline: Baseline): Steps {
  const { world } = trial;
  yield* wait(trial, TRAEFIK_POLL / 2);
  while (isUnderWay(trial, subject)) yield* wait(trial, TRAEFIK_POLL);
  const hasFailedAlready = world.snapshot().network?.loads.every(({ failed }) => failed > 0);
  if (hasFailedAlready) return;
  forceUpdate(trial, subject, baseline);
  yield* untilOver(trial, subject);
}

export const needsRoom = (subject: Subject): boolean =>
  startsFirst(subject) && subject.live.some(({ task }) => task.reservations);

function forceUpdate(trial: Trial, subject: Subject, { isChecklist }: Baseline): void {
  // Real Node.js takes far longer to load a program than the simulated one.
  const isTooQuick = startsAtOnce(subject) || (isChecklist && subject.isOwnCode && !subject.behaviour.startup);
  const slow = isTooQuick && { [`${LABEL_PREFIX}startup`]: `${ASSUMED_STARTUP_SECONDS}s` };
  changeSpec<Service>(trial, `/services/${subject.id}`, ({ Spec }) => {
    const { ContainerSpec, ForceUpdate = 0 } = Spec.TaskTemplate;
    const container = { ...ContainerSpec, Labels: { ...ContainerSpec?.Labels, ...slow } };
    return {
      ...withShortDelay(Spec),
      TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec: container, ForceUpdate: ForceUpdate + 1 },
    };
  });
}

/** Returns true if something stands in for the service's program, and nobody has said how long that takes to start. */
export function startsAtOnce({ live: [first] }: Standing): boolean {
  const { standIn, ownPage, behaviour = [] } = first?.container ?? {};
  const defines = (pattern: RegExp): boolean => behaviour.some((setting) => pattern.test(setting));
  return (standIn || ownPage !== undefined || defines(/^(ports|calls|response|status):/)) && !defines(/^startup:/);
}

function lossyUpdate(subject: Subject, evidence: Evidence): Failure | null {
  const { name, service, store } = subject;
  const { short, failing, traffic, baseline } = evidence;
  // On a host-mode port, the clients' own load balancer decides how soon a stopping task is left alone.
  const isDirect = ({ route }: Traffic): boolean =>
    subject.live.length > 1 && service.ports.some(({ mode, published }) => mode === 'host' && published === route.port);
  const lost = traffic.filter((one) => !isDirect(one)).reduce((sum, one) => sum + one.lost, 0);
  if (short.length > 0 || failing.length > 0 || lost === 0) return null;
  // The clients of a store connect again, or turn to another member.
  if (store || (!baseline.isChecklist && (service.mode !== 'replicated' || service.desired <= 1))) return null;
  const isGossipBlocked = evidence
    .findings()
    .some((one) => one.code === 'port-blocked' && one.figures.carries === 'gossip');
  const symptom = sentences(
    plural(lost, { one: `The update of ${name} loses # request.`, other: `The update of ${name} loses # requests.` }),
    isGossipBlocked && t`A gossip port was blocked before the test, which can cause that too.`,
  );
  const loss = { is: 'requests-lost', problem: 'update-loses-requests', symptom } as const;
  if (hasNetworkDropped(evidence))
    return failure(subject, evidence, {
      ...loss,
      problem: 'dead-route',
      cause: t`A fault in the network, which was there before the test, dropped requests during the update.`,
      remedy: t`Repair the network, and run the test again.`,
      setting: null,
    });
  const finding = findingAbout(subject.id, ['update-drops-requests'], evidence)?.code ?? null;
  const isPolled = isBehindTraefik(subject, baseline);
  const isAway = subject.live.length === 1 && !startsFirst(subject);
  const isUnchecked = subject.live[0]!.container.health === undefined;
  const cause = sentences(
    isAway && t`The only task stops before the new one starts.`,
    (finding || (baseline.isChecklist && isUnchecked)) &&
      t`The service has no health check, so a new task gets requests before it listens.`,
    isPolled && t`Traefik keeps the addresses of the old tasks until it polls the swarm again.`,
  );
  return failure(subject, evidence, {
    ...loss,
    finding,
    cause: cause || t`Requests found no task of ${name} that was listening.`,
    remedy: isUnchecked
      ? sentences(
          isAway && t`Run two replicas, or use \`order: start-first\`.`,
          t`Add a \`healthcheck\` that passes once the program listens, unless the image has one. Try its command in the real image first, whose tools and port this test does not know.`,
          isPolled && t`Also let Traefik use the service's virtual IP, with its label \`lbswarm\`.`,
        )
      : t`See that its health check passes only once the program listens, and that its callers follow its tasks.`,
    setting: isAway ? ['deploy', 'replicas'] : finding ? ['image'] : ['deploy', isPolled ? 'labels' : 'update_config'],
  });
}

/** No update makes the network drop a packet in one of these ways. */
const NETWORK_FAULTS: readonly (DropReason | null)[] = [
  'node unreachable',
  'port closed',
  'lost on the way',
  'too large',
];

function hasNetworkDropped({ snapshot, traffic }: Evidence): boolean {
  const since = Math.min(...traffic.flatMap(({ lostAt }) => lostAt));
  const runs = (snapshot.network?.connections ?? []).flatMap(({ failures = [] }) => failures);
  return runs.some(({ at, drop }) => at >= since && NETWORK_FAULTS.includes(drop));
}
