/** Each service gets a forced rolling update, which must lose no request if there are several replicas. */
import { plural, t } from '@lingui/core/macro';
import { preventionOf } from '../../../diagnosis/findings/finding-words.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { LABEL_PREFIX } from '../../../lib/behaviour/labels.ts';
import type { Service } from '../../../lib/engine-api.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { DropReason } from '../../../protocol/network-view.ts';
import type { Trial } from '../../../sandbox/copy/trial.ts';
import { type Evidence, failure, findingAbout } from '../failures.ts';
import { changeSpec, type Plan, type Subjects } from '../plan.ts';
import type { Standing } from '../standing.ts';

/** Real programs need a moment before they listen, and that moment is when an update loses requests. */
export const ASSUMED_STARTUP_SECONDS = 2;

export function updates({ services }: Subjects): Plan[] {
  return services.map(({ name: service, ...standing }) => ({
    kind: 'update',
    subject: standing.service.name,
    serviceId: standing.service.id,
    title: t`${service} is updated`,
    // An update loses requests only for a moment, so it gets more.
    rate: 5,
    isUpdate: true,
    act: (trial) => forceUpdate(trial, standing),
    judge: lossyUpdate,
  }));
}

function forceUpdate(trial: Trial, standing: Standing): number {
  const slow = startsAtOnce(standing) && { [`${LABEL_PREFIX}startup`]: `${ASSUMED_STARTUP_SECONDS}s` };
  return changeSpec<Service>(trial, `/services/${standing.service.id}`, ({ Spec }) => {
    const { ContainerSpec, ForceUpdate = 0 } = Spec.TaskTemplate;
    const container = { ...ContainerSpec, Labels: { ...ContainerSpec?.Labels, ...slow } };
    return { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec: container, ForceUpdate: ForceUpdate + 1 } };
  });
}

/** Returns true if something stands in for the service's program, and nobody has said how long that takes to start. */
export function startsAtOnce({ live: [first] }: Standing): boolean {
  const { standIn, behaviour = [] } = first?.container ?? {};
  const defines = (pattern: RegExp): boolean => behaviour.some((setting) => pattern.test(setting));
  return (standIn || defines(/^(ports|calls|response|status):/)) && !defines(/^startup:/);
}

function lossyUpdate(evidence: Evidence): Failure | null {
  const { lostRequests, places, snapshot, plan } = evidence;
  const service = snapshot.services.find(({ id }) => id === plan.serviceId);
  if (lostRequests === 0 || service?.mode !== 'replicated' || service.desired <= 1) return null;
  const name = places.nameOf(service.name);
  const finding = findingAbout(service, ['update-drops-requests'], evidence);
  const prevention = finding && preventionOf(finding, true);
  const symptom = plural(lostRequests, { one: '# request fails.', other: '# requests fail.' });
  if (hasNetworkDropped(evidence))
    return failure('requests-lost', service, evidence, {
      symptom,
      finding: null,
      cause: t`A fault in the network, which was there before the test, dropped requests during the update.`,
      remedy: t`Repair the network, and run the test again.`,
      setting: null,
    });
  const isGossipBlocked = evidence
    .findings()
    .some((one) => one.code === 'port-blocked' && one.figures.carries === 'gossip');
  return failure('requests-lost', service, evidence, {
    symptom: sentences(
      symptom,
      isGossipBlocked && t`A gossip port was blocked before the test, which can cause that too.`,
    ),
    ...(prevention
      ? {
          ...prevention,
          finding: finding.code,
          cause: t`${name} has no health check, so it gets requests before it listens.`,
        }
      : {
          finding: null,
          cause: t`Requests found no task of ${name} that was listening.`,
          remedy: t`Update one task at a time, with order: start-first and a healthcheck that passes only once the program listens.`,
          setting: ['deploy', 'update_config'],
        }),
  });
}

/** No update makes the network drop a packet in one of these ways. */
const NETWORK_FAULTS: readonly (DropReason | null)[] = [
  'node unreachable',
  'port closed',
  'lost on the way',
  'too large',
];

function hasNetworkDropped({ snapshot, loads }: Evidence): boolean {
  const since = Math.min(...loads.flatMap(({ failedBetween }) => failedBetween?.from ?? []));
  const runs = (snapshot.network?.connections ?? []).flatMap(({ failures = [] }) => failures);
  return runs.some(({ at, drop }) => at >= since && NETWORK_FAULTS.includes(drop));
}
