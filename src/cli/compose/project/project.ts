/**
 * The model of a Docker Compose project after its files are merged and short syntax is expanded. It is declared with
 * the shapes of `../shape.ts`, which decode, merge and print each field, in the order of `docker compose config`.
 * Source: `compose-go: types/types.go, types/project.go, transform/`.
 */

import { type ParseResult, parsed } from '../../flags/flag.ts';
import { parsePortBindings } from '../../opts/port-binding.ts';
import { count, size, time } from '../field-keys.ts';
import { mergeByKey, mergeLogging, replaceByLatest } from '../merge.ts';
import {
  alwaysPrinted,
  anything,
  bool,
  type Infer,
  integer,
  listOf,
  mapOf,
  merging,
  optional,
  ratio,
  type Shape,
  sectionOf,
  struct,
  text,
  transformed,
  unsigned,
} from '../shape.ts';
import {
  command,
  environment,
  externalStruct,
  fileReferences,
  healthcheck,
  hostList,
  labels,
  options,
  placement,
  restartPolicy,
  textList,
  ulimit,
  updateConfig,
} from '../stack-file.ts';
import { longMount, networkMap, texts, withContext } from '../transforms.ts';
import { goText, isMapping, type Mapping, mappingOf, type Value } from '../value.ts';

/** `db:10.0.0.9`, printed with an equals sign. */
const extraHosts: typeof hostList = {
  ...hostList,
  print: (value) => (value ?? []).map((entry) => entry.replace(':', '=')),
};

const build = transformed(
  struct({
    context: text,
    dockerfile: text,
    dockerfile_inline: text,
    args: environment,
    ssh: anything,
    labels,
    cache_from: textList,
    no_cache: bool,
    additional_contexts: labels,
    pull: bool,
    extra_hosts: extraHosts,
    network: text,
    target: text,
    secrets: fileReferences,
    tags: textList,
    platforms: textList,
    privileged: bool,
  }),
  withContext,
);

const dependency = struct({ condition: text, restart: bool, required: alwaysPrinted(bool) });

/** Expands `depends_on` (service names, or a condition for each) to the long syntax. */
function longDependencies(value: Value): ParseResult<Value> {
  if (Array.isArray(value)) {
    const started = mappingOf({ condition: 'service_started', required: true });
    return parsed(new Map(value.map((name) => [goText(name), started])));
  }
  if (!isMapping(value)) return parsed(value);
  const withRequired = [...value].map(([name, one]): [string, Value] => [
    name,
    isMapping(one) ? new Map([['required', true], ...one]) : one,
  ]);
  return parsed(new Map(withRequired));
}

const envFile = struct({ path: text, required: alwaysPrinted(bool), format: text });

/** Expands `env_file` (one path, a list, or the long syntax) to the long syntax. */
function longEnvFiles(value: Value): ParseResult<Value> {
  const files = Array.isArray(value) ? value : [value];
  return parsed(
    files.map((file) =>
      isMapping(file) ? new Map([['required', true], ...file]) : mappingOf({ path: file, required: true }),
    ),
  );
}

const port = struct({
  name: text,
  mode: text,
  host_ip: text,
  target: unsigned,
  published: text,
  protocol: text,
  app_protocol: text,
});

/** Expands `127.0.0.1:8080:80/udp`, ranges and numbers to the long syntax. */
function longPorts(value: Value): ParseResult<Value> {
  const ports: Value[] = [];
  for (const entry of Array.isArray(value) ? value : []) {
    if (isMapping(entry)) {
      const published = entry.get('published') ?? null;
      ports.push(
        new Map<string, Value>([
          ['mode', 'ingress'],
          ['protocol', 'tcp'],
          ...entry,
          ['published', published === null ? '' : goText(published)],
        ]),
      );
      continue;
    }
    const bindings = parsePortBindings([goText(entry)]);
    if (!bindings.ok) return bindings;
    for (const [key, hosts] of Object.entries(bindings.value)) {
      const [target = '', protocol = 'tcp'] = key.split('/');
      for (const { HostIp, HostPort } of hosts)
        ports.push(
          mappingOf({ mode: 'ingress', host_ip: HostIp, target: BigInt(target), published: HostPort, protocol }),
        );
    }
  }
  return parsed(ports);
}

const mount = transformed(
  struct({
    type: text,
    source: text,
    target: text,
    read_only: bool,
    consistency: text,
    bind: optional(struct({ propagation: text, create_host_path: bool, recursive: text, selinux: text })),
    volume: optional(struct({ labels, nocopy: bool, subpath: text })),
    tmpfs: optional(struct({ size, mode: integer })),
    image: optional(struct({ subpath: text })),
  }),
  (value) => {
    // Short syntax also implies options: `create_host_path` for a bind, and an empty `volume` section otherwise.
    const long = longMount(value);
    if (!long.ok || isMapping(value) || !isMapping(long.value)) return long;
    const spec = long.value;
    if (spec.get('type') === 'bind')
      spec.set('bind', new Map([...((spec.get('bind') as Mapping) ?? []), ['create_host_path', true]]));
    else if (!spec.has('volume')) spec.set('volume', new Map());
    return parsed(spec);
  },
);

const resource = optional(
  struct({
    cpus: ratio,
    memory: size,
    pids: integer,
    devices: anything,
    generic_resources: anything,
  }),
);

const deploy = optional(
  struct({
    mode: text,
    replicas: count,
    labels,
    update_config: optional(updateConfig),
    rollback_config: optional(updateConfig),
    resources: struct({ limits: resource, reservations: resource }),
    restart_policy: restartPolicy,
    placement,
    endpoint_mode: text,
  }),
);

const networkUse = optional(
  struct({
    aliases: listOf(text),
    driver_opts: options,
    gw_priority: integer,
    interface_name: text,
    ipv4_address: text,
    ipv6_address: text,
    link_local_ips: listOf(text),
    mac_address: text,
    priority: integer,
  }),
);

/** A value that a later file replaces instead of merging. */
const latest = replaceByLatest(anything);

export const serviceShape = struct({
  profiles: listOf(text),
  annotations: labels,
  attach: optional(bool),
  build: optional(build),
  develop: anything,
  blkio_config: anything,
  cap_add: listOf(text),
  cap_drop: listOf(text),
  cgroup_parent: text,
  cgroup: text,
  cpu_count: integer,
  cpu_percent: ratio,
  cpu_period: integer,
  cpu_quota: integer,
  cpus: ratio,
  cpuset: text,
  cpu_shares: integer,
  command,
  configs: fileReferences,
  container_name: text,
  credential_spec: latest,
  depends_on: transformed(mapOf(dependency), longDependencies),
  deploy,
  device_cgroup_rules: listOf(text),
  devices: anything,
  dns: textList,
  dns_opt: listOf(text),
  dns_search: textList,
  domainname: text,
  entrypoint: command,
  environment,
  env_file: transformed(listOf(envFile), longEnvFiles),
  expose: transformed(listOf(text), texts),
  extends: latest,
  external_links: listOf(text),
  extra_hosts: extraHosts,
  group_add: transformed(listOf(text), texts),
  gpus: latest,
  hostname: text,
  healthcheck: optional(healthcheck),
  image: text,
  init: optional(bool),
  ipc: text,
  isolation: text,
  labels,
  label_file: textList,
  links: listOf(text),
  logging: merging(optional(struct({ driver: text, options })), mergeLogging),
  mem_limit: size,
  mem_reservation: size,
  memswap_limit: size,
  mem_swappiness: size,
  mac_address: text,
  network_mode: text,
  networks: transformed(mapOf(networkUse, networkUse.merge), networkMap),
  oom_kill_disable: bool,
  oom_score_adj: integer,
  pid: text,
  pids_limit: integer,
  platform: text,
  ports: merging(transformed(listOf(port), longPorts), (first, second) =>
    mergeByKey(first, second, ({ host_ip, target, published, protocol }) =>
      [host_ip, published, target, protocol].join(':'),
    ),
  ),
  privileged: bool,
  pull_policy: text,
  read_only: bool,
  restart: text,
  runtime: text,
  scale: count,
  secrets: fileReferences,
  security_opt: listOf(text),
  shm_size: size,
  stdin_open: bool,
  stop_grace_period: optional(time),
  stop_signal: text,
  storage_opt: anything,
  sysctls: labels,
  tmpfs: textList,
  tty: bool,
  ulimits: mapOf(ulimit, ulimit.merge),
  user: text,
  userns_mode: text,
  uts: text,
  volumes: merging(listOf(mount), (first, second) => mergeByKey(first, second, ({ target }) => target)),
  volumes_from: listOf(text),
  working_dir: text,
  post_start: anything,
  pre_stop: anything,
});

/** `external` is printed as a boolean. */
const external: Shape<Infer<typeof externalStruct>> = {
  ...externalStruct,
  isZero: (value) => !value.external,
  print: (value) => bool.print(value.external),
};

const network = struct({
  name: text,
  driver: text,
  driver_opts: options,
  ipam: struct({
    driver: text,
    config: listOf(struct({ subnet: text, gateway: text, ip_range: text, aux_addresses: labels })),
  }),
  external,
  internal: bool,
  attachable: bool,
  labels,
  enable_ipv4: optional(bool),
  enable_ipv6: optional(bool),
});

const volume = struct({ name: text, driver: text, driver_opts: options, external, labels });

const fileObject = struct({
  name: text,
  file: text,
  environment: text,
  content: text,
  external,
  labels,
  driver: text,
  driver_opts: options,
  template_driver: text,
});

export const servicesShape = sectionOf(serviceShape, serviceShape.merge);
export const networksShape = sectionOf(network, network.merge);
export const volumesShape = sectionOf(volume, volume.merge);
export const fileObjectsShape = sectionOf(fileObject, fileObject.merge);

export const projectShape = struct({
  name: text,
  services: alwaysPrinted(servicesShape),
  networks: networksShape,
  volumes: volumesShape,
  secrets: fileObjectsShape,
  configs: fileObjectsShape,
});

/** The top-level sections of one file, or of several that are merged. */
export type Sections = Infer<typeof projectShape>;
export type ServiceConfig = Infer<typeof serviceShape>;
export type NetworkConfig = Infer<typeof network>;
export type VolumeConfig = Infer<typeof volume>;
/** A secret or a config. */
export type FileObjectConfig = Infer<typeof fileObject>;
export type MountConfig = NonNullable<ServiceConfig['volumes']>[number];
export type PortConfig = NonNullable<ServiceConfig['ports']>[number];
export type DependencyConfig = Infer<typeof dependency>;

/** A loaded project. Services that have an inactive profile or were not selected are disabled. */
export interface Project extends Sections {
  /** Absolute. */
  workingDirectory: string;
  /** Absolute paths of its files. */
  files: readonly string[];
  /** `services` has only the enabled ones. */
  disabled: ReadonlyMap<string, ServiceConfig>;
  /** Variables of the shell and of `.env`. */
  variable(name: string): string | undefined;
}

/** Returns the desired number of containers for a service. */
export function scaleOf({ scale, deploy: deployment }: ServiceConfig): number {
  return scale ?? deployment?.replicas ?? 1;
}

/** Returns a service's image. A built image without a name is named after the project and the service. */
export function imageOf(project: Project, name: string): string {
  return project.services.get(name)?.image || `${project.name}-${name}`;
}
