/** Reads the settings of a copy that a question can change. */

import type { Service } from '../../../docker/engine-api.ts';
import { RAFT_TIMING } from '../../../engine/manager/raft-node.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Circumstances, ServiceSettings } from '../../../protocol/what-if.ts';
import { SECOND, type Trial } from '../../copy/trial.ts';
import { conditionOf } from '../../observer/condition.ts';
import { standingsOf } from '../../observer/standing.ts';

const DEFAULT_HEARTBEAT: Micros = 5 * SECOND;
const NANOS = 1e9;

export const heartbeatOf = ({ cluster }: Snapshot): Micros =>
  cluster?.settings.dispatcherHeartbeat || DEFAULT_HEARTBEAT;

/** Empty without a leader. */
function servicesOf(trial: Trial, leader: string | null): Service[] {
  const response = leader === null ? null : trial.read(leader, 'GET', '/services');
  const listed = response?.status === 200 ? (response.body as Service[]) : [];
  const withDefaults = ({ ID }: Service) => trial.read(leader!, 'GET', `/services/${ID}`, { insertDefaults: 'true' });
  return listed.map((service) => withDefaults(service)!.body as Service);
}

export function circumstancesOf(trial: Trial): Omit<Circumstances, 'run' | 'targets' | 'fault' | 'failure'> {
  const { world } = trial;
  const snapshot = world.snapshot();
  const { leader, absent } = conditionOf(snapshot);
  const { tick, electionTicks } = RAFT_TIMING[world.start.profile];
  const shared = snapshot.machines.flatMap(({ volumes = [] }) =>
    volumes.filter((one) => one.shared).map(({ name }) => name),
  );
  return {
    heartbeat: heartbeatOf(snapshot) / SECOND,
    tick: tick / SECOND,
    electionSpread: world.electionSpread ?? electionTicks,
    leader,
    nodes: snapshot.machines.flatMap(({ name, role, address }) =>
      role ? { name, role, address, isUp: !absent.includes(name) } : [],
    ),
    hosts: snapshot.machines.map(({ name }) => name),
    containers: [...standingsOf(snapshot).values()].flatMap(({ service, live }) =>
      live.map(({ machine, container }) => ({ service: service.name, host: machine, name: container.name })),
    ),
    services: servicesOf(trial, leader)
      .filter(({ Spec }) => Spec.Mode?.Replicated ?? Spec.Mode?.Global)
      .map((service) => settingsOf(service, shared)),
  };
}

function settingsOf({ Spec }: Service, sharedVolumes: readonly string[]): ServiceSettings {
  const { ContainerSpec, RestartPolicy, Placement } = Spec.TaskTemplate;
  const { Order, Parallelism = 1, Delay = 0, FailureAction } = Spec.UpdateConfig ?? {};
  const test = ContainerSpec?.Healthcheck?.Test ?? [];
  return {
    name: Spec.Name ?? '',
    replicas: Spec.Mode?.Replicated?.Replicas ?? null,
    restartDelay: (RestartPolicy?.Delay ?? 5 * NANOS) / NANOS,
    restartCondition: RestartPolicy?.Condition || 'any',
    update: {
      order: Order || 'stop-first',
      parallelism: Parallelism,
      delay: Delay / NANOS,
      failureAction: FailureAction || 'pause',
    },
    hasHealthCheck: test.length > 0 && test[0] !== 'NONE',
    ports: (Spec.EndpointSpec?.Ports ?? []).flatMap(({ PublishedPort, TargetPort, PublishMode }) =>
      PublishedPort && TargetPort
        ? { published: PublishedPort, target: TargetPort, mode: PublishMode || 'ingress' }
        : [],
    ),
    constraints: Placement?.Constraints ?? [],
    volumes: (ContainerSpec?.Mounts ?? []).flatMap(({ Type, Source, Target }) =>
      Type === 'volume' && Source && Target && !sharedVolumes.includes(Source)
        ? { source: Source, target: Target }
        : [],
    ),
  };
}
