/**
 * Builds the spec for `service create`, and reports conflicting flags in the real client's order.
 * Source: `cli: cli/command/service/opts.go` (`ToService`).
 */

import type {
  ContainerSpec,
  HealthConfig,
  NetworkAttachmentConfig,
  ResourceRequirements,
  RestartCondition,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../../docker/engine-api.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { newCapabilities } from '../../opts/capability.ts';
import { isNoCredentialSpec } from '../../opts/credential-spec.ts';
import { readEnvironment } from '../../opts/environment.ts';
import { parseGenericResources } from '../../opts/generic-resource.ts';
import { toHostsLine } from '../../opts/host-entry.ts';
import { toRecord } from '../../opts/key-value.ts';
import { withAbsoluteSource } from '../../opts/mount.ts';
import { unlessEmpty, withoutEmpty } from '../../spec/omit-empty.ts';
import {
  defaultRestartPolicy,
  defaultUpdateConfig,
  privilegesWith,
  sentContainerSpec,
  sentHealthConfig,
  sentUpdateConfig,
} from '../../spec/spec-parts.ts';
import { CommandFailure, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { findNetworks } from './named-object.ts';
import { createOnly, shared } from './service-flags.ts';

/** Builds the spec and resolves its networks to IDs. The caller adds the secrets and configs. */
export async function createSpec(context: CommandContext): Promise<ServiceSpec> {
  const { flags, process, api } = context;
  const env = orFail(readEnvironment(process, flags.get(createOnly.envFile), flags.get(createOnly.env)));
  const health = healthOf(flags);
  const mode = modeOf(flags);
  const update = updateConfigOf(flags, 'update');
  const rollback = updateConfigOf(flags, 'rollback');
  if ((mode.ReplicatedJob || mode.GlobalJob) && (update || rollback))
    throw new CommandFailure('update and rollback configuration is not supported for jobs');
  const networks = await findNetworks(api, flags.get(createOnly.networks));
  const resources = resourcesOf(flags);
  return {
    ...withoutEmpty({ Name: flags.get(createOnly.name) }),
    Labels: toRecord(flags.get(createOnly.labels)),
    TaskTemplate: taskOf(context, env, health, networks, resources),
    Mode: mode,
    ...(update && { UpdateConfig: update }),
    ...(rollback && { RollbackConfig: rollback }),
    EndpointSpec: endpointOf(flags),
  };
}

const isAnyChanged = (flags: ParsedFlags, names: readonly { name: string }[]): boolean =>
  names.some(({ name }) => flags.changed(name));

function modeOf(flags: ParsedFlags): ServiceMode {
  // Each is null if its flag is not given.
  const replicas = flags.get(shared.replicas);
  const concurrent = flags.get(shared.maxConcurrent);
  const mode = flags.get(createOnly.mode);
  const isGlobal = mode === 'global' || mode === 'global-job';
  const replicasMisplaced = 'replicas can only be used with replicated or replicated-job mode';
  if (mode === 'global' && replicas !== null) throw new CommandFailure(replicasMisplaced);
  if (isGlobal && flags.get(shared.maxReplicas) > 0)
    throw new CommandFailure('replicas-max-per-node can only be used with replicated or replicated-job mode');
  if ((isGlobal || mode === 'replicated') && concurrent !== null)
    throw new CommandFailure('max-concurrent can only be used with replicated-job mode');
  if (mode === 'global-job' && replicas !== null) throw new CommandFailure(replicasMisplaced);
  switch (mode) {
    case 'global':
      return { Global: {} };
    case 'global-job':
      return { GlobalJob: {} };
    case 'replicated':
      return { Replicated: replicas === null ? {} : { Replicas: replicas } };
    case 'replicated-job':
      return {
        ReplicatedJob: {
          ...((concurrent ?? replicas) !== null && { MaxConcurrent: (concurrent ?? replicas)! }),
          ...(replicas !== null && { TotalCompletions: replicas }),
        },
      };
    default:
      throw new CommandFailure(`Unknown mode: ${mode}, only replicated and global supported`);
  }
}

function healthOf(flags: ParsedFlags): HealthConfig | undefined {
  const command = flags.get(shared.healthCmd);
  const times = [shared.healthInterval, shared.healthTimeout, shared.healthStartPeriod, shared.healthStartInterval];
  const retries = flags.get(shared.healthRetries);
  const isSet = command !== '' || retries !== 0 || times.some((flag) => flags.get(flag) !== null);
  if (flags.get(shared.noHealthcheck) && isSet)
    throw new CommandFailure('--no-healthcheck conflicts with --health-* options');
  if (flags.get(shared.noHealthcheck)) return { Test: ['NONE'] };
  if (!isSet) return undefined;
  const [Interval, Timeout, StartPeriod, StartInterval] = times.map((flag) => flags.get(flag) ?? 0);
  const Test = command === '' ? undefined : ['CMD-SHELL', command];
  return sentHealthConfig({ Test, Interval, Timeout, StartPeriod, StartInterval, Retries: retries });
}

function updateConfigFlags(kind: 'update' | 'rollback') {
  return kind === 'update'
    ? {
        Parallelism: shared.updateParallelism,
        Delay: shared.updateDelay,
        Monitor: shared.updateMonitor,
        FailureAction: shared.updateFailureAction,
        MaxFailureRatio: shared.updateMaxFailureRatio,
        Order: shared.updateOrder,
      }
    : {
        Parallelism: shared.rollbackParallelism,
        Delay: shared.rollbackDelay,
        Monitor: shared.rollbackMonitor,
        FailureAction: shared.rollbackFailureAction,
        MaxFailureRatio: shared.rollbackMaxFailureRatio,
        Order: shared.rollbackOrder,
      };
}

/** Applies the flags to an update config. Returns undefined if none is given. The daemon validates the values. */
export function updateConfigOf(
  flags: ParsedFlags,
  kind: 'update' | 'rollback',
  before: UpdateConfig = defaultUpdateConfig,
): UpdateConfig | undefined {
  const fields = Object.entries(updateConfigFlags(kind)).filter(([, flag]) => flags.changed(flag.name));
  if (fields.length === 0) return undefined;
  const given = Object.fromEntries(fields.map(([field, flag]) => [field, flags.get<unknown>(flag)]));
  return sentUpdateConfig({ ...before, ...given });
}

/** Applies the flags to a restart policy. Returns undefined if none is given. */
export function restartPolicyOf(flags: ParsedFlags, before = defaultRestartPolicy): RestartPolicy | undefined {
  const { restartCondition, restartDelay, restartMaxAttempts, restartWindow } = shared;
  if (!isAnyChanged(flags, [restartCondition, restartDelay, restartMaxAttempts, restartWindow])) return undefined;
  const changed = flags.changed(restartCondition.name);
  const condition = changed ? (flags.get(restartCondition) as RestartCondition) : before.Condition;
  const window = flags.get(restartWindow) ?? before.Window;
  return {
    ...withoutEmpty({ Condition: condition }),
    Delay: flags.get(restartDelay) ?? before.Delay,
    MaxAttempts: flags.get(restartMaxAttempts) ?? before.MaxAttempts,
    ...(window !== undefined && { Window: window }),
  };
}

function resourcesOf(flags: ParsedFlags): ResourceRequirements {
  const generic = orFail(parseGenericResources([...flags.get(createOnly.genericResources)]));
  return {
    Limits: withoutEmpty({
      NanoCPUs: flags.get(shared.limitCpu),
      MemoryBytes: flags.get(shared.limitMemory),
      Pids: flags.get(shared.limitPids),
    }),
    Reservations: withoutEmpty({
      NanoCPUs: flags.get(shared.reserveCpu),
      MemoryBytes: flags.get(shared.reserveMemory),
      GenericResources: generic,
    }),
  };
}

function endpointOf(flags: ParsedFlags): ServiceSpec['EndpointSpec'] {
  const mode = flags.changed(shared.endpointMode.name) ? flags.get(shared.endpointMode) : 'vip';
  return withoutEmpty({ Mode: mode.toLowerCase() as 'vip' | 'dnsrr', Ports: [...flags.get(createOnly.ports)] });
}

function taskOf(
  context: CommandContext,
  env: string[],
  health: HealthConfig | undefined,
  networks: NetworkAttachmentConfig[],
  resources: ResourceRequirements,
): TaskSpec {
  const { flags } = context;
  const restart = restartPolicyOf(flags);
  const driver = flags.get(shared.logDriver);
  return {
    ContainerSpec: containerOf(context, env, health),
    Resources: resources,
    ...(restart && { RestartPolicy: restart }),
    Placement: withoutEmpty({
      Constraints: [...flags.get(createOnly.constraints)],
      Preferences: [...flags.get(createOnly.placementPrefs)],
      MaxReplicas: flags.get(shared.maxReplicas),
    }),
    ...(networks.length > 0 && { Networks: networks }),
    ...(driver !== '' && { LogDriver: logDriverOf(flags) }),
    ForceUpdate: 0,
  };
}

export function logDriverOf(flags: ParsedFlags): NonNullable<TaskSpec['LogDriver']> {
  const options = unlessEmpty(toRecord(flags.get(shared.logOpt)));
  return { Name: flags.get(shared.logDriver), ...(options && { Options: options }) };
}

function containerOf({ flags, args, process }: CommandContext, env: string[], health?: HealthConfig): ContainerSpec {
  const capabilities = newCapabilities(flags.get(shared.capAdd), flags.get(shared.capDrop));
  const [image, ...rest] = args;
  const credentials = flags.get(shared.credentialSpec);
  return sentContainerSpec({
    Image: image,
    Labels: toRecord(flags.get(createOnly.containerLabels)),
    Command: flags.get(shared.entrypoint),
    Args: rest,
    Hostname: flags.get(shared.hostname),
    Env: env,
    Dir: flags.get(shared.workdir),
    User: flags.get(shared.user),
    Groups: [...flags.get(createOnly.groups)],
    Privileges: isNoCredentialSpec(credentials) ? undefined : privilegesWith(credentials),
    StopSignal: flags.get(shared.stopSignal),
    TTY: flags.get(shared.tty),
    ReadOnly: flags.get(shared.readOnly),
    Mounts: flags.get(createOnly.mounts).map((mount) => withAbsoluteSource(mount, process.cwd)),
    StopGracePeriod: flags.get(shared.stopGracePeriod) ?? undefined,
    Healthcheck: health,
    Hosts: flags.get(createOnly.hosts).map(toHostsLine),
    DNSConfig: withoutEmpty({
      Nameservers: [...flags.get(createOnly.dns)],
      Search: [...flags.get(createOnly.dnsSearch)],
      Options: [...flags.get(createOnly.dnsOptions)],
    }),
    Init: flags.get(shared.init),
    Isolation: flags.get(shared.isolation),
    Sysctls: toRecord(flags.get(createOnly.sysctls)),
    CapabilityAdd: capabilities.add,
    CapabilityDrop: capabilities.drop,
    Ulimits: flags.get(createOnly.ulimits).toSorted((a, b) => (a.Name < b.Name ? -1 : 1)),
    OomScoreAdj: flags.get(shared.oomScoreAdj),
  });
}
