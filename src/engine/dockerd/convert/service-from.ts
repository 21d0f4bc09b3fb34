/**
 * Converts Docker's JSON to a service spec. `moby: daemon/cluster/convert/service.go ServiceSpecToGRPC`
 * Network targets must already be IDs. `present` records which optional groups were given, so that responses omit the
 * others.
 */

import { validateBehaviourLabels } from '../../../docker/behaviour/labels.ts';
import type * as api from '../../../docker/engine-api.ts';
import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import { DEFAULT_RESTART, NO_PLACEMENT, NO_RESOURCES } from '../../manager/controlapi/defaults.ts';
import { DEFAULT_UPDATE } from '../../manager/orchestrator/service.ts';
import type {
  EndpointSpec,
  Placement,
  PortConfig,
  Resources,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../store/objects.ts';
import { containerSpecFrom } from './container-spec.ts';
import { genericFrom } from './node.ts';
import { fromNanos } from './time.ts';

/** A client may omit any field, because every Go field has a zero value. */
export type GivenServiceSpec = Partial<api.ServiceSpec>;

/** `name` is used if the spec has none. */
export function serviceSpecFrom(given: GivenServiceSpec, name: string): ParseResult<ServiceSpec> {
  const task = taskSpecFrom(given.TaskTemplate ?? { ForceUpdate: 0 });
  if (!task.ok) return task;
  const update = updateConfigFrom(given.UpdateConfig);
  if (!update.ok) return update;
  const rollback = updateConfigFrom(given.RollbackConfig);
  if (!rollback.ok) return rollback;
  const endpoint = endpointFrom(given.EndpointSpec);
  if (!endpoint.ok) return endpoint;
  const mode = modeFrom(given.Mode ?? {});
  if (!mode.ok) return mode;
  const problem = validateBehaviourLabels(given.Labels ?? {}) ?? validateBehaviourLabels(task.value.container.labels);
  if (problem !== null) return unparsable(problem);
  return parsed({
    annotations: { name: given.Name || name, labels: { ...given.Labels } },
    task: task.value,
    mode: mode.value,
    update: update.value,
    rollback: rollback.value,
    endpoint: endpoint.value,
  });
}

const MISMATCH = 'mismatched Runtime and *Spec fields';

function taskSpecFrom(given: api.TaskSpec): ParseResult<TaskSpec> {
  if (given.Runtime === 'plugin') return unparsable(MISMATCH);
  if (given.Runtime && given.Runtime !== 'container') return unparsable('unsupported runtime');
  if (!given.ContainerSpec) return unparsable(MISMATCH);
  const container = containerSpecFrom(given.ContainerSpec);
  if (!container.ok) return container;
  const restart = restartFrom(given.RestartPolicy);
  if (!restart.ok) return restart;
  const { Limits: limits, Reservations: reservations } = given.Resources ?? {};
  return parsed({
    container: container.value,
    limits: resourcesFrom(limits),
    pidsLimit: limits?.Pids ?? 0,
    reservations: resourcesFrom(reservations),
    restart: restart.value,
    placement: placementFrom(given.Placement),
    networks: (given.Networks ?? []).map((network) => ({
      target: network.Target ?? '',
      aliases: [...(network.Aliases ?? [])],
      driverOptions: { ...network.DriverOpts },
    })),
    forceUpdate: given.ForceUpdate ?? 0,
    logDriver: given.LogDriver ? { name: given.LogDriver.Name ?? '', options: { ...given.LogDriver.Options } } : null,
    present: presentGroups(given),
  });
}

function presentGroups(given: api.TaskSpec): string[] {
  const { Resources: resources, RestartPolicy: restart } = given;
  const groups: [string, unknown][] = [
    ['resources', resources],
    ['limits', resources?.Limits],
    ['reservations', resources?.Reservations],
    ['restart', restart],
    ['restart.delay', restart?.Delay],
    ['restart.window', restart?.Window],
    ['placement', given.Placement],
  ];
  return groups.filter(([, value]) => value !== undefined && value !== null).map(([name]) => name);
}

function resourcesFrom(given: api.ResourceRequirements['Reservations']): Resources {
  if (!given) return NO_RESOURCES;
  return {
    nanoCpus: given.NanoCPUs ?? 0,
    memoryBytes: given.MemoryBytes ?? 0,
    generic: (given.GenericResources ?? []).map(genericFrom),
  };
}

function restartFrom(given: api.RestartPolicy | undefined | null): ParseResult<RestartPolicy> {
  if (!given) return parsed(DEFAULT_RESTART);
  const condition: string = given.Condition || 'any';
  if (condition !== 'none' && condition !== 'on-failure' && condition !== 'any')
    return unparsable(`invalid RestartCondition: ${JSON.stringify(condition)}`);
  return parsed({
    condition,
    delay: given.Delay === undefined || given.Delay === null ? DEFAULT_RESTART.delay : fromNanos(given.Delay),
    maxAttempts: given.MaxAttempts ?? 0,
    window: fromNanos(given.Window ?? 0),
  });
}

function placementFrom(given: api.Placement | undefined | null): Placement {
  if (!given) return NO_PLACEMENT;
  return {
    constraints: [...(given.Constraints ?? [])],
    preferences: (given.Preferences ?? []).flatMap(({ Spread }) => (Spread ? [Spread.SpreadDescriptor ?? ''] : [])),
    maxReplicas: given.MaxReplicas ?? 0,
    platforms: (given.Platforms ?? []).map((p) => ({ architecture: p.Architecture ?? '', os: p.OS ?? '' })),
  };
}

/** Simplified: a monitor period of 0 is stored as the default it stands for, so responses always show it. */
function updateConfigFrom(given: Partial<api.UpdateConfig> | undefined | null): ParseResult<UpdateConfig | null> {
  if (!given) return parsed(null);
  const failureAction: string = given.FailureAction || 'pause';
  if (failureAction !== 'pause' && failureAction !== 'continue' && failureAction !== 'rollback')
    return unparsable(`unrecognized update failure action ${failureAction}`);
  const order: string = given.Order || 'stop-first';
  if (order !== 'stop-first' && order !== 'start-first') return unparsable(`unrecognized update order ${order}`);
  return parsed({
    parallelism: given.Parallelism ?? 0,
    delay: fromNanos(given.Delay ?? 0),
    monitor: given.Monitor ? fromNanos(given.Monitor) : DEFAULT_UPDATE.monitor,
    failureAction,
    maxFailureRatio: given.MaxFailureRatio ?? 0,
    order,
  });
}

function endpointFrom(given: api.EndpointSpec | undefined | null): ParseResult<EndpointSpec | null> {
  if (!given) return parsed(null);
  const mode: string = given.Mode || 'vip';
  if (mode !== 'vip' && mode !== 'dnsrr') return unparsable(`invalid resolution mode: ${JSON.stringify(mode)}`);
  return parsed({ mode, ports: (given.Ports ?? []).map(portFrom) });
}

/** Unknown enum values fall back to the first value, as in Go's enum tables. */
function portFrom(given: api.PortConfig): PortConfig {
  const protocol: string = (given.Protocol ?? '').toLowerCase();
  return {
    name: given.Name ?? '',
    protocol: protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp',
    targetPort: given.TargetPort ?? 0,
    publishedPort: given.PublishedPort ?? 0,
    publishMode: given.PublishMode?.toLowerCase() === 'host' ? 'host' : 'ingress',
  };
}

function modeFrom(given: api.ServiceMode): ParseResult<ServiceMode> {
  const { Global, Replicated, ReplicatedJob, GlobalJob } = given;
  if ([Global, Replicated, ReplicatedJob, GlobalJob].filter(Boolean).length > 1)
    return unparsable('must specify only one service mode');
  if (Global) return parsed({ kind: 'global' });
  if (GlobalJob) return parsed({ kind: 'global-job' });
  if (ReplicatedJob) {
    const maxConcurrent = ReplicatedJob.MaxConcurrent ?? 1;
    return parsed({
      kind: 'replicated-job',
      maxConcurrent,
      totalCompletions: ReplicatedJob.TotalCompletions ?? maxConcurrent,
    });
  }
  return parsed({ kind: 'replicated', replicas: Replicated?.Replicas ?? 1 });
}
