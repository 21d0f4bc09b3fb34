/** Converts a stack's service to an API service spec. Source: `cli: cli/compose/convert/service.go`. */
import type {
  ConfigReference,
  ContainerSpec,
  CredentialSpec,
  EndpointSpec,
  FailureAction,
  GenericResource,
  HealthConfig,
  NetworkAttachmentConfig,
  PortConfig,
  ResourceRequirements,
  RestartCondition,
  RestartPolicy,
  SecretReference,
  UpdateConfig as SentUpdateConfig,
  ServiceMode,
  ServiceSpec,
  UpdateOrder,
} from '../../docker/engine-api.ts';
import { orThrow, ParseError, type ParseResult, parsed, tryParse } from '../../lib/go-template/parse-result.ts';
import { sortedBy, sortedEntries } from '../../lib/sorted-by.ts';
import { newCapabilities } from '../opts/capability.ts';
import { cut } from '../opts/cut.ts';
import { parseDecimalInt } from '../opts/go-number.ts';
import { toHostsLine } from '../opts/host-entry.ts';
import { sortedRecord } from '../opts/key-value.ts';
import { parseNanoCpus } from '../opts/nano-cpus.ts';
import { withoutEmpty } from '../spec/omit-empty.ts';
import { privilegesWith, sentContainerSpec, sentHealthConfig, sentUpdateConfig } from '../spec/spec-parts.ts';
import { blockLabels, visitLabels } from './behaviour-block.ts';
import { convertMount } from './convert-mounts.ts';
import { defaultNetwork } from './convert-networks.ts';
import { imageLabel, scoped, stackLabels } from './namespace.ts';
import type { DeployConfig, HealthcheckConfig, ServiceConfig, StackFile, UpdateConfig } from './stack-file.ts';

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
  const resources = convertResources(deploy);
  const restartPolicy = convertRestartPolicy(service);
  const healthcheck = convertHealthcheck(service.healthcheck);
  const networks = convertServiceNetworks(stack, name, service, file);
  const task = {
    ContainerSpec: sentContainerSpec({
      ...containerSpec(stack, service),
      Privileges: privilegesWith(convertCredentialSpec(stack, service, files.configs)),
      Mounts: mounts,
      Healthcheck: healthcheck,
      Secrets: files.secrets,
      Configs: files.configs,
    }),
    Resources: resources,
    RestartPolicy: restartPolicy,
    Placement: placement(deploy),
    Networks: networks,
    LogDriver: logDriver(service),
    ForceUpdate: 0,
  };
  return withoutEmpty({
    Name: scoped(stack, name),
    Labels: stackLabels(stack, deploy.labels, { [imageLabel]: service.image, ...visitLabels(service.extras) }),
    TaskTemplate: withoutEmpty(task, ['ForceUpdate']),
    Mode: mode,
    UpdateConfig: convertUpdateConfig(deploy.update_config),
    RollbackConfig: convertUpdateConfig(deploy.rollback_config),
    EndpointSpec: endpointSpec(service),
  });
}

/** Builds the part of the container spec that depends on the service alone. */
function containerSpec(stack: string, service: ServiceConfig): ContainerSpec {
  const capabilities = newCapabilities(service.cap_add ?? [], service.cap_drop ?? []);
  return {
    Image: service.image,
    Labels: stackLabels(stack, service.labels, blockLabels(service.extras)),
    Command: service.entrypoint ?? [],
    Args: service.command ?? [],
    Hostname: service.hostname,
    Env: environment(service),
    Dir: service.working_dir,
    User: service.user,
    Init: service.init ?? undefined,
    StopSignal: service.stop_signal,
    TTY: service.tty,
    OpenStdin: service.stdin_open,
    ReadOnly: service.read_only,
    StopGracePeriod: service.stop_grace_period ?? undefined,
    Hosts: (service.extra_hosts ?? []).map(toHostsLine),
    DNSConfig: dnsConfig(service),
    Isolation: service.isolation,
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

function dnsConfig({ dns, dns_search: search }: ServiceConfig) {
  if (dns === null && search === null) return undefined;
  return withoutEmpty({ Nameservers: dns ?? [], Search: search ?? [] });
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

function placement({ placement: { constraints, preferences, max_replicas_per_node: most } }: DeployConfig) {
  return withoutEmpty({
    Constraints: constraints ?? [],
    Preferences: (preferences ?? []).map(({ spread }) => ({ Spread: { SpreadDescriptor: spread } })),
    MaxReplicas: most,
  });
}

function endpointSpec({ deploy, ports }: ServiceConfig): EndpointSpec {
  const sent = (ports ?? []).map((port) =>
    withoutEmpty({
      Protocol: port.protocol as PortConfig['Protocol'],
      TargetPort: port.target,
      PublishedPort: port.published,
      PublishMode: port.mode as PortConfig['PublishMode'],
    }),
  );
  return withoutEmpty({
    Mode: deploy.endpoint_mode.toLowerCase() as EndpointSpec['Mode'],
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

function convertResources({ resources: { limits, reservations } }: DeployConfig): ResourceRequirements {
  const amounts = ({ cpus, memory }: { cpus: string; memory: number }) => ({
    NanoCPUs: cpus === '' ? 0 : orThrow(parseNanoCpus(cpus)),
    MemoryBytes: memory,
  });
  const converted: ResourceRequirements = {};
  if (limits) converted.Limits = withoutEmpty({ ...amounts(limits), Pids: limits.pids });
  if (reservations) {
    const generic = (reservations.generic_resources ?? []).map(
      ({ discrete_resource_spec: resource }): GenericResource =>
        resource
          ? { DiscreteResourceSpec: withoutEmpty({ Kind: resource.kind, Value: resource.value }) }
          : ({} as GenericResource),
    );
    converted.Reservations = withoutEmpty({ ...amounts(reservations), GenericResources: generic });
  }
  return converted;
}

/** `deploy.restart_policy`, or else what `restart` means for a service. */
function convertRestartPolicy({ restart, deploy }: ServiceConfig): RestartPolicy | undefined {
  const policy = deploy.restart_policy;
  if (!policy) return restartPolicyFrom(restart);
  return {
    ...(policy.condition !== '' && { Condition: policy.condition as RestartCondition }),
    ...(policy.delay !== null && { Delay: policy.delay }),
    ...(policy.max_attempts !== null && { MaxAttempts: policy.max_attempts }),
    ...(policy.window !== null && { Window: policy.window }),
  };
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

function convertHealthcheck(healthcheck: HealthcheckConfig | null): HealthConfig | undefined {
  if (!healthcheck) return undefined;
  if (healthcheck.disable) {
    if (healthcheck.test?.length) throw new ParseError("test and disable can't be set at the same time");
    return { Test: ['NONE'] };
  }
  return sentHealthConfig({
    Test: healthcheck.test ?? [],
    Interval: healthcheck.interval ?? 0,
    Timeout: healthcheck.timeout ?? 0,
    StartPeriod: healthcheck.start_period ?? 0,
    StartInterval: healthcheck.start_interval ?? 0,
    Retries: healthcheck.retries ?? 0,
  });
}

function convertUpdateConfig(config: UpdateConfig | null): SentUpdateConfig | undefined {
  if (!config) return undefined;
  return sentUpdateConfig({
    Parallelism: config.parallelism ?? 1,
    Delay: config.delay,
    FailureAction: config.failure_action as FailureAction,
    Monitor: config.monitor,
    MaxFailureRatio: config.max_failure_ratio,
    Order: config.order as UpdateOrder,
  });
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
