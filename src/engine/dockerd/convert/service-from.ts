/**
 * Converts Docker's JSON to a service spec. `moby: daemon/cluster/convert/service.go ServiceSpecToGRPC`
 * Network targets must already be IDs. `present` records which optional groups were given, so that responses omit the
 * others.
 */

import { validateBehaviourLabels } from '../../../docker/behaviour/labels.ts';
import type * as api from '../../../docker/engine-api.ts';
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
import { invalidParameter } from '../errors.ts';
import { containerSpecFrom } from './container-spec.ts';
import { fieldsFrom } from './fields.ts';
import { genericFrom } from './node.ts';
import { fromNanos } from './time.ts';

/** A client may omit any field, because every Go field has a zero value. */
export type GivenServiceSpec = Partial<api.ServiceSpec>;

/** `name` is used if the spec has none. Throws an `ApiError` for an invalid value. */
export function serviceSpecFrom(given: GivenServiceSpec, name: string): ServiceSpec {
  const task = taskSpecFrom(given.TaskTemplate ?? { ForceUpdate: 0 });
  const update = updateConfigFrom(given.UpdateConfig);
  const rollback = updateConfigFrom(given.RollbackConfig);
  const endpoint = endpointFrom(given.EndpointSpec);
  const mode = modeFrom(given.Mode ?? {});
  const problem = validateBehaviourLabels(given.Labels ?? {}) ?? validateBehaviourLabels(task.container.labels);
  if (problem !== null) throw invalidParameter(problem);
  return {
    annotations: { name: given.Name || name, labels: { ...given.Labels } },
    task,
    mode,
    update,
    rollback,
    endpoint,
  };
}

const MISMATCH = 'mismatched Runtime and *Spec fields';

function taskSpecFrom(given: api.TaskSpec): TaskSpec {
  if (given.Runtime === 'plugin') throw invalidParameter(MISMATCH);
  if (given.Runtime && given.Runtime !== 'container') throw invalidParameter('unsupported runtime');
  if (!given.ContainerSpec) throw invalidParameter(MISMATCH);
  const container = containerSpecFrom(given.ContainerSpec);
  const restart = restartFrom(given.RestartPolicy);
  const { Limits: limits, Reservations: reservations } = given.Resources ?? {};
  return {
    container,
    limits: resourcesFrom(limits),
    pidsLimit: limits?.Pids ?? 0,
    reservations: resourcesFrom(reservations),
    restart,
    placement: placementFrom(given.Placement),
    networks: (given.Networks ?? []).map((network) => ({
      target: network.Target ?? '',
      aliases: [...(network.Aliases ?? [])],
      driverOptions: { ...network.DriverOpts },
    })),
    forceUpdate: given.ForceUpdate ?? 0,
    logDriver: given.LogDriver ? { name: given.LogDriver.Name ?? '', options: { ...given.LogDriver.Options } } : null,
    present: presentGroups(given),
  };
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

function restartFrom(given: api.RestartPolicy | undefined | null): RestartPolicy {
  if (!given) return DEFAULT_RESTART;
  const condition: string = given.Condition || 'any';
  if (condition !== 'none' && condition !== 'on-failure' && condition !== 'any')
    throw invalidParameter(`invalid RestartCondition: ${JSON.stringify(condition)}`);
  return {
    condition,
    delay: given.Delay === undefined || given.Delay === null ? DEFAULT_RESTART.delay : fromNanos(given.Delay),
    ...fieldsFrom('restart', given),
    window: fromNanos(given.Window ?? 0),
  };
}

function placementFrom(given: api.Placement | undefined | null): Placement {
  if (!given) return NO_PLACEMENT;
  return {
    ...fieldsFrom('placement', given),
    preferences: (given.Preferences ?? []).flatMap(({ Spread }) => (Spread ? [Spread.SpreadDescriptor ?? ''] : [])),
    platforms: (given.Platforms ?? []).map((p) => ({ architecture: p.Architecture ?? '', os: p.OS ?? '' })),
  };
}

/** Simplified: a monitor period of 0 is stored as the default it stands for, so responses always show it. */
function updateConfigFrom(given: Partial<api.UpdateConfig> | undefined | null): UpdateConfig | null {
  if (!given) return null;
  const failureAction: string = given.FailureAction || 'pause';
  if (failureAction !== 'pause' && failureAction !== 'continue' && failureAction !== 'rollback')
    throw invalidParameter(`unrecognized update failure action ${failureAction}`);
  const order: string = given.Order || 'stop-first';
  if (order !== 'stop-first' && order !== 'start-first') throw invalidParameter(`unrecognized update order ${order}`);
  return {
    ...DEFAULT_UPDATE,
    ...fieldsFrom('update', given),
    monitor: given.Monitor ? fromNanos(given.Monitor) : DEFAULT_UPDATE.monitor,
    failureAction,
    order,
  };
}

function endpointFrom(given: api.EndpointSpec | undefined | null): EndpointSpec | null {
  if (!given) return null;
  const mode: string = given.Mode || 'vip';
  if (mode !== 'vip' && mode !== 'dnsrr') throw invalidParameter(`invalid resolution mode: ${JSON.stringify(mode)}`);
  return { mode, ports: (given.Ports ?? []).map(portFrom) };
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

function modeFrom(given: api.ServiceMode): ServiceMode {
  const { Global, Replicated, ReplicatedJob, GlobalJob } = given;
  if ([Global, Replicated, ReplicatedJob, GlobalJob].filter(Boolean).length > 1)
    throw invalidParameter('must specify only one service mode');
  if (Global) return { kind: 'global' };
  if (GlobalJob) return { kind: 'global-job' };
  if (ReplicatedJob) {
    const maxConcurrent = ReplicatedJob.MaxConcurrent ?? 1;
    return {
      kind: 'replicated-job',
      maxConcurrent,
      totalCompletions: ReplicatedJob.TotalCompletions ?? maxConcurrent,
    };
  }
  return { kind: 'replicated', replicas: Replicated?.Replicas ?? 1 };
}
