/** Converts a stack's service to an API service spec. Source: `cli: cli/compose/convert/service.go`. */

import type {
  ConfigReference,
  ContainerSpec,
  CredentialSpec,
  EndpointSpec,
  GenericResource,
  HealthConfig,
  NetworkAttachmentConfig,
  PortConfig,
  ResourceRequirements,
  RestartPolicy,
  SecretReference,
  ServiceMode,
  ServiceSpec,
  UpdateConfig,
} from '../../docker/engine-api.ts';
import { encode } from '../../docker/go-types/encode.ts';
import * as swarm from '../../docker/go-types/swarm.ts';
import { ParseError, type ParseResult, parsed, tryParse } from '../../lib/go-template/parse-result.ts';
import { sortedBy, sortedEntries } from '../../lib/sorted-by.ts';
import { newCapabilities } from '../opts/capability.ts';
import { cut } from '../opts/cut.ts';
import { parseDecimalInt } from '../opts/go-number.ts';
import { toHostsLine } from '../opts/host-entry.ts';
import { sortedRecord } from '../opts/key-value.ts';
import { withoutEmpty } from '../spec/omit-empty.ts';
import { privilegesWith } from '../spec/privileges.ts';
import { blockLabels, visitLabels } from './behaviour-block.ts';
import { convertMount } from './convert-mounts.ts';
import { defaultNetwork } from './convert-networks.ts';
import { convertFields } from './field-keys.ts';
import { imageLabel, scoped, stackLabels } from './namespace.ts';
import type { DeployConfig, ServiceConfig, StackFile } from './stack-file.ts';

/** The secrets and configs that the service refers to, with their IDs. */
export interface ServiceFiles {
  secrets: SecretReference[];
  configs: ConfigReference[];
}

/** Returns the service spec. An error message does not include the service's name. */
export function convertService(
  stack: string,
  name: string,
  service: ServiceConfig,
  file: StackFile,
  files: ServiceFiles,
): ParseResult<ServiceSpec> {
  return tryParse(() => serviceSpec(stack, name, service, file, files));
}

function serviceSpec(
  stack: string,
  name: string,
  service: ServiceConfig,
  file: StackFile,
  files: ServiceFiles,
): ServiceSpec {
  const { deploy } = service;
  // The parts that can fail are converted in Docker's order, which decides which error is reported.
  const mode = convertMode(deploy);
  const mounts = (service.volumes ?? []).map((mount) => convertMount(stack, mount, file.volumes));
  const resources = convertResources(service);
  const restartPolicy = convertRestartPolicy(service);
  const healthcheck = convertHealthcheck(service);
  const networks = convertServiceNetworks(stack, name, service, file);
  const task = {
    ContainerSpec: encode(swarm.containerSpec, containerSpec(stack, service), {
      Privileges: privilegesWith(convertCredentialSpec(stack, service, files.configs)),
      Mounts: mounts,
      Healthcheck: healthcheck,
      Secrets: files.secrets,
      Configs: files.configs,
    }),
    Resources: resources,
    RestartPolicy: restartPolicy,
    Placement: placement(service),
    Networks: networks,
    LogDriver: logDriver(service),
    ForceUpdate: 0,
  };
  return withoutEmpty({
    Name: scoped(stack, name),
    Labels: stackLabels(stack, deploy.labels, { [imageLabel]: service.image, ...visitLabels(service.extras) }),
    TaskTemplate: withoutEmpty(task, ['ForceUpdate']),
    Mode: mode,
    UpdateConfig: deploy.update_config ? convertUpdateConfig('update', service) : undefined,
    RollbackConfig: deploy.rollback_config ? convertUpdateConfig('rollback', service) : undefined,
    EndpointSpec: endpointSpec(service),
  });
}

/** Builds the part of the container spec that depends on the service alone. */
function containerSpec(stack: string, service: ServiceConfig): ContainerSpec {
  const capabilities = newCapabilities(service.cap_add ?? [], service.cap_drop ?? []);
  return {
    ...convertFields('container', service),
    Image: service.image,
    Labels: stackLabels(stack, service.labels, blockLabels(service.extras)),
    Command: service.entrypoint ?? [],
    Args: service.command ?? [],
    Env: environment(service),
    OpenStdin: service.stdin_open,
    Hosts: (service.extra_hosts ?? []).map(toHostsLine),
    DNSConfig: dnsConfig(service),
    Sysctls: optionalRecord(service.sysctls),
    CapabilityAdd: capabilities.add,
    CapabilityDrop: capabilities.drop,
    Ulimits: ulimits(service),
  };
}

/** Sorted; a variable without a value is its name alone. */
function environment({ environment: variables }: ServiceConfig): string[] {
  return [...(variables ?? [])].map(([name, value]) => (value === null ? name : `${name}=${value}`)).sort();
}

function dnsConfig(service: ServiceConfig) {
  const fields = convertFields('dns', service);
  return Object.keys(fields).length > 0 ? encode(swarm.dnsConfig, fields) : undefined;
}

function ulimits({ ulimits: limits }: ServiceConfig) {
  return sortedEntries(limits ?? []).flatMap(([name, limit]) =>
    limit ? [{ Name: name, Hard: limit.single || limit.hard, Soft: limit.single || limit.soft }] : [],
  );
}

function logDriver({ logging }: ServiceConfig) {
  return logging ? withoutEmpty({ Name: logging.driver, Options: optionalRecord(logging.options) }) : undefined;
}

function optionalRecord(map: ReadonlyMap<string, string> | null | undefined): Record<string, string> | undefined {
  return map?.size ? sortedRecord(map) : undefined;
}

function placement(service: ServiceConfig) {
  const { preferences } = service.deploy.placement;
  return encode(swarm.placement, convertFields('placement', service), {
    Preferences: (preferences ?? []).map(({ spread }) => ({ Spread: { SpreadDescriptor: spread } })),
  });
}

function endpointSpec(service: ServiceConfig): EndpointSpec {
  const { Mode, ...fields } = convertFields('endpoint', service);
  const sent = (service.ports ?? []).map((port) =>
    withoutEmpty({
      Protocol: port.protocol as PortConfig['Protocol'],
      TargetPort: port.target,
      PublishedPort: port.published,
      PublishMode: port.mode as PortConfig['PublishMode'],
    }),
  );
  return withoutEmpty({
    Mode: Mode?.toLowerCase() as typeof Mode,
    ...fields,
    Ports: sent.sort((a, b) => (a.PublishedPort ?? 0) - (b.PublishedPort ?? 0)),
  });
}

function convertMode({ mode, replicas }: DeployConfig): ServiceMode {
  switch (mode) {
    case 'global-job':
    case 'global':
      if (replicas !== null) throw new ParseError('replicas can only be used with replicated or replicated-job mode');
      return mode === 'global' ? { Global: {} } : { GlobalJob: {} };
    case 'replicated-job':
      return { ReplicatedJob: replicas === null ? {} : { MaxConcurrent: replicas, TotalCompletions: replicas } };
    case 'replicated':
    case '':
      return { Replicated: replicas === null ? {} : { Replicas: replicas } };
    default:
      throw new ParseError(`Unknown mode: ${mode}`);
  }
}

function convertResources(service: ServiceConfig): ResourceRequirements {
  const { limits, reservations } = service.deploy.resources;
  const converted: ResourceRequirements = {};
  if (limits) converted.Limits = withoutEmpty(convertFields('limits', service));
  if (reservations) {
    const generic = (reservations.generic_resources ?? []).map(
      ({ discrete_resource_spec: resource }): GenericResource =>
        resource
          ? { DiscreteResourceSpec: withoutEmpty({ Kind: resource.kind, Value: resource.value }) }
          : ({} as GenericResource),
    );
    converted.Reservations = withoutEmpty({ ...convertFields('reservations', service), GenericResources: generic });
  }
  return converted;
}

/** `deploy.restart_policy`, or else what `restart` means for a service. */
function convertRestartPolicy(service: ServiceConfig): RestartPolicy | undefined {
  if (!service.deploy.restart_policy) return restartPolicyFrom(service.restart);
  return encode(swarm.restartPolicy, convertFields('restart', service));
}

function restartPolicyFrom(restart: string): RestartPolicy | undefined {
  const { head: name, rest } = cut(restart, ':');
  if (rest !== null && name === '')
    throw new ParseError('invalid restart policy format: no policy provided before colon');
  const attempts = rest ? parseDecimalInt(rest) : parsed(0);
  if (!attempts.ok) throw new ParseError('invalid restart policy format: maximum retry count must be an integer');
  switch (name) {
    case '':
    case 'no':
      return undefined;
    case 'always':
    case 'unless-stopped':
      return { Condition: 'any' };
    case 'on-failure':
      return { Condition: 'on-failure', MaxAttempts: attempts.value };
    default:
      throw new ParseError(`unknown restart policy: ${restart}`);
  }
}

function convertHealthcheck(service: ServiceConfig): HealthConfig | undefined {
  const { healthcheck } = service;
  if (!healthcheck) return undefined;
  if (healthcheck.disable) {
    if (healthcheck.test?.length) throw new ParseError("test and disable can't be set at the same time");
    return { Test: ['NONE'] };
  }
  return encode(swarm.healthConfig, convertFields('health', service), { Test: healthcheck.test ?? [] });
}

function convertUpdateConfig(group: 'update' | 'rollback', service: ServiceConfig): UpdateConfig {
  return encode(swarm.updateConfig, { Parallelism: 1 }, convertFields(group, service));
}

/** A service gets its short name as an alias on user-defined networks, but not on predefined ones. */
function convertServiceNetworks(
  stack: string,
  name: string,
  service: ServiceConfig,
  file: StackFile,
): NetworkAttachmentConfig[] {
  const used = service.networks?.size ? [...service.networks] : [[defaultNetwork, null] as const];
  const attachments = used.map(([networkName, attachment]) => {
    const network = file.networks.get(networkName);
    if (!network && networkName !== defaultNetwork) throw new ParseError(`undefined network "${networkName}"`);
    const target = network?.name || scoped(stack, networkName);
    const aliases = [...(attachment?.aliases ?? []), ...(isUserDefined(target) ? [name] : [])];
    return withoutEmpty({ Target: target, Aliases: aliases, DriverOpts: optionalRecord(attachment?.driver_opts) });
  });
  return sortedBy(attachments, ({ Target }) => Target);
}

/** Returns true unless the name is one of Docker's predefined network modes. */
export function isUserDefined(network: string): boolean {
  return !['default', 'bridge', 'host', 'none'].includes(network) && !network.startsWith('container:');
}

function convertCredentialSpec(
  stack: string,
  { credential_spec: spec }: ServiceConfig,
  configs: readonly ConfigReference[],
): CredentialSpec | null {
  const given = [spec.config && '"Config"', spec.file && '"File"', spec.registry && '"Registry"'].filter(Boolean);
  if (given.length === 0) return null;
  if (given.length > 1) {
    const all = given.length === 2 ? given.join(' and ') : `${given.slice(0, -1).join(', ')}, and ${given.at(-1)}`;
    throw new ParseError(`invalid credential spec: cannot specify both ${all}`);
  }
  const sent = { Config: spec.config, File: spec.file, Registry: spec.registry };
  if (spec.config === '') return sent;
  const names = [spec.config, scoped(stack, spec.config)];
  const config = names.flatMap((name) => configs.find(({ ConfigName }) => ConfigName === name) ?? [])[0];
  if (config) return { ...sent, Config: config.ConfigID };
  throw new ParseError(
    `invalid credential spec: spec specifies config ${spec.config}, but no such config can be found`,
  );
}
