/**
 * Builds the spec for `service create`, and reports conflicting flags in the real client's order.
 * Source: `cli: cli/command/service/opts.go` (`ToService`).
 */

import type {
  ContainerSpec,
  HealthConfig,
  NetworkAttachmentConfig,
  ResourceRequirements,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../../docker/engine-api.ts';
import { encode } from '../../../docker/go-types/encode.ts';
import {
  containerSpec,
  dnsConfig,
  healthConfig,
  placement,
  restartPolicy,
  updateConfig,
} from '../../../docker/go-types/swarm.ts';
import { collectFields } from '../../../docker/service-fields.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { newCapabilities } from '../../opts/capability.ts';
import { isNoCredentialSpec } from '../../opts/credential-spec.ts';
import { readEnvironment } from '../../opts/environment.ts';
import { parseGenericResources } from '../../opts/generic-resource.ts';
import { toHostsLine } from '../../opts/host-entry.ts';
import { toRecord } from '../../opts/key-value.ts';
import { withAbsoluteSource } from '../../opts/mount.ts';
import { unlessEmpty, withoutEmpty } from '../../spec/omit-empty.ts';
import { privilegesWith } from '../../spec/privileges.ts';
import { CommandFailure, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { createdFields } from './field-flags.ts';
import { findNetworks } from './named-object.ts';
import { createOnly, shared } from './service-flags.ts';

/** Builds the spec and resolves its networks to IDs. The caller adds the secrets and configs. */
export async function createSpec(context: CommandContext): Promise<ServiceSpec> {
  const { flags, process, api } = context;
  const env = orFail(readEnvironment(process, flags.get(createOnly.envFile), flags.get(createOnly.env)));
  const health = healthOf(flags);
  const mode = modeOf(flags);
  const update = updateConfigOf('update', createdFields('update', flags));
  const rollback = updateConfigOf('rollback', createdFields('rollback', flags));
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

export const setsAny = (fields: object): boolean => Object.keys(fields).length > 0;

function modeOf(flags: ParsedFlags): ServiceMode {
  // Each is null if its flag is not given.
  const replicas = flags.get(shared.replicas);
  const concurrent = flags.get(shared.maxConcurrent);
  const mode = flags.get(createOnly.mode);
  const isGlobal = mode === 'global' || mode === 'global-job';
  const replicasMisplaced = 'replicas can only be used with replicated or replicated-job mode';
  if (mode === 'global' && replicas !== null) throw new CommandFailure(replicasMisplaced);
  if (isGlobal && createdFields('placement', flags).MaxReplicas)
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
  const fields = createdFields('health', flags);
  const { Retries, ...times } = fields;
  const isSet = command !== '' || Boolean(Retries) || setsAny(times);
  if (flags.get(shared.noHealthcheck) && isSet)
    throw new CommandFailure('--no-healthcheck conflicts with --health-* options');
  if (flags.get(shared.noHealthcheck)) return { Test: ['NONE'] };
  if (!isSet) return undefined;
  const Test = command === '' ? undefined : ['CMD-SHELL', command];
  return encode(healthConfig, fields, { Test });
}

/** Applies the given fields to an update config. Returns undefined if there are none. The daemon validates them. */
export function updateConfigOf(
  group: 'update' | 'rollback',
  given: Partial<UpdateConfig>,
  before: Partial<UpdateConfig> = collectFields(group, ({ usual }) => usual),
): UpdateConfig | undefined {
  return setsAny(given) ? encode(updateConfig, before, given) : undefined;
}

/** Applies the given fields to a restart policy. Returns undefined if there are none. */
export function restartPolicyOf(
  given: RestartPolicy,
  before: RestartPolicy = { MaxAttempts: 0, ...collectFields('restart', ({ usual }) => usual) },
): RestartPolicy | undefined {
  return setsAny(given) ? encode(restartPolicy, before, given) : undefined;
}

function resourcesOf(flags: ParsedFlags): ResourceRequirements {
  const generic = orFail(parseGenericResources([...flags.get(createOnly.genericResources)]));
  return {
    Limits: withoutEmpty(createdFields('limits', flags)),
    Reservations: withoutEmpty({ ...createdFields('reservations', flags), GenericResources: generic }),
  };
}

function endpointOf(flags: ParsedFlags): ServiceSpec['EndpointSpec'] {
  const { Mode = 'vip', ...fields } = createdFields('endpoint', flags);
  return withoutEmpty({ Mode: Mode.toLowerCase() as typeof Mode, ...fields, Ports: [...flags.get(createOnly.ports)] });
}

function taskOf(
  context: CommandContext,
  env: string[],
  health: HealthConfig | undefined,
  networks: NetworkAttachmentConfig[],
  resources: ResourceRequirements,
): TaskSpec {
  const { flags } = context;
  const restart = restartPolicyOf(createdFields('restart', flags));
  const driver = flags.get(shared.logDriver);
  return {
    ContainerSpec: containerOf(context, env, health),
    Resources: resources,
    ...(restart && { RestartPolicy: restart }),
    Placement: encode(placement, createdFields('placement', flags), {
      Preferences: [...flags.get(createOnly.placementPrefs)],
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
  // The real client sends `Init` even without the flag.
  return encode(containerSpec, { Init: false }, createdFields('container', flags), {
    Image: image,
    Labels: toRecord(flags.get(createOnly.containerLabels)),
    Command: flags.get(shared.entrypoint),
    Args: rest,
    Env: env,
    Privileges: isNoCredentialSpec(credentials) ? undefined : privilegesWith(credentials),
    Mounts: flags.get(createOnly.mounts).map((mount) => withAbsoluteSource(mount, process.cwd)),
    Healthcheck: health,
    Hosts: flags.get(createOnly.hosts).map(toHostsLine),
    DNSConfig: encode(dnsConfig, createdFields('dns', flags)),
    Sysctls: toRecord(flags.get(createOnly.sysctls)),
    CapabilityAdd: capabilities.add,
    CapabilityDrop: capabilities.drop,
    Ulimits: flags.get(createOnly.ulimits).toSorted((a, b) => (a.Name < b.Name ? -1 : 1)),
  });
}
