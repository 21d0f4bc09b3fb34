/**
 * The model of a loaded stack file: services, networks, volumes, secrets and configs. It is declared with the shapes of
 * `shape.ts`, which decode, merge and print each field, in the order of `docker stack config`.
 * Source: `cli: cli/compose/types/types.go`.
 * Simplified: `oom_score_adj` is missing, because Docker drops it too (its decoder has no name for the field).
 */
import { count, fieldShapes, size, time } from './field-keys.ts';
import { mergeByKey, mergeLogging, mergeNetworkAttachment } from './merge.ts';
import {
  alwaysPrinted,
  bool,
  type Infer,
  integer,
  listOf,
  mapOf,
  merging,
  optional,
  type Shape,
  sectionOf,
  struct,
  text,
  transformed,
  unsigned,
} from './shape.ts';
import {
  commandWords,
  externalName,
  healthcheckTest,
  hosts,
  longMount,
  longPorts,
  networkMap,
  oneText,
  pairs,
  sourceOnly,
  texts,
  textValues,
  ulimitPair,
  variables,
  withContext,
} from './transforms.ts';

export const textList = transformed(listOf(text), oneText);
export const command = merging(transformed(listOf(text), commandWords), (first, second) =>
  second && second.length > 0 ? second : first,
);
export const options = transformed(mapOf(text), textValues);
export const labels = transformed(mapOf(text), pairs);
export const hostList = transformed(listOf(text), hosts);

/** A variable without a value, null, takes that of the container's host: docker then leaves it out. */
export const environment = transformed(mapOf(optional(text), optional(text).merge), variables);

const build = transformed(
  struct({
    context: text,
    dockerfile: text,
    args: environment,
    labels,
    cache_from: textList,
    extra_hosts: hostList,
    network: text,
    target: text,
  }),
  withContext,
);

const fileReference = transformed(
  struct({ source: text, target: text, uid: text, gid: text, mode: optional(unsigned) }, { uid: 'UID', gid: 'GID' }),
  sourceOnly,
);
export const fileReferences = merging(listOf(fileReference), (first, second) =>
  mergeByKey(first, second, ({ source }) => source),
);

/** Unlike those of the API, all its numbers are optional. */
export const healthcheck = struct({
  test: transformed(listOf(text), healthcheckTest),
  timeout: optional(time),
  interval: optional(time),
  retries: count,
  start_period: optional(time),
  start_interval: optional(time),
  disable: bool,
});

export const updateConfig = struct(fieldShapes('update'));

const resources = struct({
  limits: optional(struct(fieldShapes('limits'), { cpus: 'cpus', memory: 'memory', pids: 'pids' })),
  reservations: optional(
    struct(
      {
        ...fieldShapes('reservations'),
        generic_resources: listOf(struct({ discrete_resource_spec: optional(struct({ kind: text, value: integer })) })),
      },
      { cpus: 'cpus', memory: 'memory' },
    ),
  ),
});

export const restartPolicy = optional(struct(fieldShapes('restart')));

const { constraints, ...otherPlacement } = fieldShapes('placement');
export const placement = struct({ constraints, preferences: listOf(struct({ spread: text })), ...otherPlacement });

const deploy = struct({
  mode: text,
  replicas: count,
  labels,
  update_config: optional(updateConfig),
  rollback_config: optional(updateConfig),
  resources,
  restart_policy: restartPolicy,
  placement,
  ...fieldShapes('endpoint'),
});

const networkAttachment = optional(
  struct({ aliases: listOf(text), driver_opts: options, ipv4_address: text, ipv6_address: text }),
);

const port = struct({ mode: text, target: unsigned, published: unsigned, protocol: text });

const mount = transformed(
  struct({
    type: text,
    source: text,
    target: text,
    read_only: bool,
    consistency: text,
    bind: optional(struct({ propagation: text })),
    volume: optional(struct({ nocopy: bool, subpath: text }, { nocopy: 'nocopy', subpath: 'subpath' })),
    image: optional(struct({ subpath: text }, { subpath: 'subpath' })),
    tmpfs: optional(struct({ size: integer })),
    cluster: optional(struct({})),
  }),
  longMount,
);

const pair = struct({ single: integer, soft: integer, hard: integer });

/** One number stands for both limits, and is printed as one. */
export const ulimit: Shape<Infer<typeof pair> | null> = {
  ...optional(transformed(pair, ulimitPair)),
  print: (value) => (value && value.single !== 0 ? integer.print(value.single) : optional(pair).print(value)),
  merge: (first, second) => second ?? first,
};

const containerKeys = fieldShapes('container');

/** Adds each key that `own` lacks at its alphabetical place, which is where Docker prints it. */
function interleaved<Own extends object, Added extends object>(added: Added, own: Own): Own & Added {
  const entries = Object.entries(own);
  for (const entry of Object.entries(added).filter(([key]) => !(key in own)))
    entries.splice(entries.findLastIndex(([key]) => key < entry[0]) + 1, 0, entry);
  return Object.fromEntries(entries) as Own & Added;
}

export const serviceShape = struct(
  interleaved(containerKeys, {
    build,
    cap_add: listOf(text),
    cap_drop: listOf(text),
    cgroupns_mode: text,
    cgroup_parent: text,
    command,
    configs: fileReferences,
    container_name: text,
    credential_spec: struct({ config: text, file: text, registry: text }),
    depends_on: listOf(text),
    deploy,
    devices: listOf(text),
    dns: textList,
    dns_search: textList,
    domainname: text,
    entrypoint: command,
    environment,
    env_file: textList,
    expose: transformed(listOf(text), texts),
    external_links: listOf(text),
    extra_hosts: hostList,
    hostname: containerKeys.hostname,
    healthcheck: optional(healthcheck),
    image: text,
    ipc: text,
    labels,
    links: listOf(text),
    logging: merging(optional(struct({ driver: text, options })), mergeLogging),
    mac_address: text,
    network_mode: text,
    networks: transformed(mapOf(networkAttachment, mergeNetworkAttachment), networkMap),
    pid: text,
    ports: merging(transformed(listOf(port), longPorts), (first, second) =>
      mergeByKey(first, second, ({ published }) => published),
    ),
    privileged: bool,
    restart: text,
    secrets: fileReferences,
    security_opt: listOf(text),
    shm_size: text,
    stdin_open: bool,
    sysctls: labels,
    tmpfs: textList,
    ulimits: mapOf(ulimit, ulimit.merge),
    userns_mode: text,
    volumes: merging(listOf(mount), (first, second) => mergeByKey(first, second, ({ target }) => target)),
  }),
  {
    dns: 'DNS',
    domainname: 'domainname',
    healthcheck: 'HealthCheck',
    isolation: 'isolation',
  },
);

export const externalStruct = transformed(struct({ name: text, external: bool }), externalName);

/** `external` is printed as a boolean unless it still carries a name. */
const external: Shape<Infer<typeof externalStruct>> = {
  ...externalStruct,
  print: (value) =>
    value.name === '' ? bool.print(value.external) : externalStruct.print({ ...value, external: false }),
};

const network = struct({
  name: text,
  driver: text,
  driver_opts: options,
  ipam: struct({ driver: text, config: listOf(optional(struct({ subnet: text }))) }),
  external,
  internal: bool,
  attachable: bool,
  labels,
});

const segments = listOf(struct({ segments: labels }));

const volume = struct(
  {
    name: text,
    driver: text,
    driver_opts: options,
    external,
    labels,
    'x-cluster-spec': optional(
      struct({
        group: text,
        access_mode: optional(
          struct({
            scope: text,
            sharing: text,
            mount_volume: optional(struct({ fs_type: text, mount_flags: listOf(text) })),
            block_volume: optional(struct({})),
          }),
        ),
        accessibility_requirements: optional(struct({ requisite: segments, preferred: segments })),
        capacity_range: optional(struct({ required_bytes: size, limit_bytes: size })),
        secrets: listOf(struct({ key: text, secret: text })),
        availability: text,
      }),
    ),
  },
  { 'x-cluster-spec': 'x-cluster-spec' },
);

const fileObject = struct({
  name: text,
  file: text,
  external,
  labels,
  driver: text,
  driver_opts: options,
  template_driver: text,
});

export const networksShape = sectionOf(network);
export const volumesShape = sectionOf(volume);
export const fileObjectsShape = sectionOf(fileObject);

export type ServiceConfig = Infer<typeof serviceShape>;
export type NetworkConfig = Infer<typeof network>;
export type VolumeConfig = Infer<typeof volume>;
/** A secret or a config. */
export type FileObjectConfig = Infer<typeof fileObject>;
/** A service's use of a secret or a config. */
export type FileReferenceConfig = Infer<typeof fileReference>;
export type MountConfig = Infer<typeof mount>;
export type DeployConfig = Infer<typeof deploy>;
export type HealthcheckConfig = Infer<typeof healthcheck>;

export const stackShape = struct({
  version: text,
  services: alwaysPrinted(sectionOf(serviceShape, serviceShape.merge)),
  networks: networksShape,
  volumes: volumesShape,
  secrets: fileObjectsShape,
  configs: fileObjectsShape,
});

/** The result of merging all files. Its `extras` are the `x-` fields of the first file. */
export type StackFile = Infer<typeof stackShape>;
