/**
 * The schema of Docker Compose files: the Compose Specification, which has no versions.
 * Source: the rules of `compose-go: schema/compose-spec.json`.
 */
import { anything, closed, keyed, listOf, type Properties, type } from '../schema-builders.ts';
import type { Rule } from '../validate.ts';

/** A mapping that takes `x-` fields beside its own. */
function spec(properties: Properties, rest: Partial<Rule> = {}): Rule {
  return closed(properties, { patterns: [{ pattern: /^x-/, rule: anything }], ...rest });
}

/** The same rule for several keys. */
function each(names: string, rule: Rule): Properties {
  return Object.fromEntries(names.split(' ').map((name) => [name, rule]));
}

const name = /^[a-zA-Z0-9._-]+$/;
const text = type('string');
const bool = type('boolean', 'string');
const integer = type('integer', 'string');
const number = type('number', 'string');
const texts = listOf(text);
const uniqueTexts = listOf(text, { uniqueItems: true });
const textOrTexts: Rule = { oneOf: [text, uniqueTexts] };
const pairs: Rule = {
  oneOf: [keyed(/.+/, type('string', 'number', 'boolean', 'null'), { closed: true }), uniqueTexts],
};
const options = keyed(/^.+$/, type('string', 'number'));
const command: Rule = { oneOf: [type('null'), text, texts] };

const extraHosts: Rule = {
  oneOf: [keyed(/.+/, { oneOf: [text, texts] }, { closed: true }), uniqueTexts],
};

const fileReferences = listOf({
  oneOf: [text, spec({ ...each('source target uid gid', text), mode: number })],
});

const ulimits = keyed(/^[a-z]+$/, {
  oneOf: [integer, spec({ hard: integer, soft: integer }, { required: ['soft', 'hard'] })],
});

const build: Rule = {
  oneOf: [
    text,
    spec({
      ...each('context dockerfile dockerfile_inline network target isolation', text),
      ...each('args ssh labels additional_contexts', pairs),
      ...each('cache_from cache_to entitlements tags platforms', texts),
      ...each('no_cache pull privileged', bool),
      shm_size: integer,
      extra_hosts: extraHosts,
      secrets: fileReferences,
      ulimits,
    }),
  ],
};

const dependsOn: Rule = {
  oneOf: [
    uniqueTexts,
    keyed(
      name,
      spec(
        {
          restart: bool,
          required: type('boolean'),
          condition: {
            types: ['string'],
            enum: ['service_started', 'service_healthy', 'service_completed_successfully'],
          },
        },
        { required: ['condition'] },
      ),
      { closed: true },
    ),
  ],
};

const envFile: Rule = {
  oneOf: [
    text,
    listOf({ oneOf: [text, closed({ path: text, format: text, required: bool }, { required: ['path'] })] }),
  ],
};

const healthcheck = spec({
  disable: bool,
  ...each('interval timeout start_period start_interval', text),
  retries: number,
  test: { oneOf: [text, texts] },
});

const serviceNetworks: Rule = {
  oneOf: [
    uniqueTexts,
    keyed(
      name,
      {
        oneOf: [
          spec({
            ...each('aliases link_local_ips', uniqueTexts),
            ...each('interface_name ipv4_address ipv6_address mac_address', text),
            driver_opts: options,
            ...each('priority gw_priority', type('number')),
          }),
          type('null'),
        ],
      },
      { closed: true },
    ),
  ],
};

const ports = listOf(
  {
    oneOf: [
      type('number'),
      text,
      spec({ ...each('name mode host_ip protocol app_protocol', text), target: integer, published: integer }),
    ],
  },
  { uniqueItems: true },
);

const mounts = listOf(
  {
    oneOf: [
      text,
      spec(
        {
          type: { types: ['string'], enum: ['bind', 'volume', 'tmpfs', 'cluster', 'npipe', 'image'] },
          ...each('source target consistency', text),
          read_only: bool,
          bind: spec({ ...each('propagation recursive selinux', text), create_host_path: bool }),
          volume: spec({ labels: pairs, nocopy: bool, subpath: text }),
          tmpfs: spec({ size: integer, mode: number }),
          image: spec({ subpath: text }),
        },
        { required: ['type'] },
      ),
    ],
  },
  { uniqueItems: true },
);

const updateConfig = spec({
  parallelism: integer,
  ...each('delay failure_action monitor', text),
  max_failure_ratio: number,
  order: { types: ['string'], enum: ['start-first', 'stop-first'] },
});

const deployment = spec(
  {
    ...each('mode endpoint_mode', text),
    replicas: integer,
    labels: pairs,
    rollback_config: updateConfig,
    update_config: updateConfig,
    resources: spec({
      limits: spec({ cpus: number, memory: text, pids: integer }),
      reservations: spec({
        cpus: number,
        memory: text,
        generic_resources: listOf(spec({ discrete_resource_spec: spec({ kind: text, value: number }) })),
        devices: listOf(anything),
      }),
    }),
    restart_policy: spec({ ...each('condition delay window', text), max_attempts: integer }),
    placement: spec({
      constraints: texts,
      preferences: listOf(spec({ spread: text })),
      max_replicas_per_node: integer,
    }),
  },
  { types: ['object', 'null'] },
);

const service = spec({
  ...each('develop blkio_config devices gpus provider storage_opt post_start pre_stop', anything),
  ...each('annotations environment labels sysctls', pairs),
  ...each('attach init oom_kill_disable privileged read_only stdin_open tty', bool),
  ...each('cap_add cap_drop device_cgroup_rules dns_opt external_links links', uniqueTexts),
  ...each('profiles security_opt volumes_from', uniqueTexts),
  ...each('cgroup cgroup_parent container_name cpuset domainname hostname image ipc isolation mac_address', text),
  ...each('network_mode platform pull_policy pull_refresh_after restart runtime stop_grace_period stop_signal', text),
  ...each('user userns_mode uts working_dir', text),
  ...each('cpu_count cpu_percent cpu_shares cpu_quota cpu_period cpu_rt_period cpu_rt_runtime cpus', number),
  ...each('mem_limit mem_reservation mem_swappiness memswap_limit oom_score_adj pids_limit shm_size', number),
  ...each('command entrypoint', command),
  ...each('configs secrets', fileReferences),
  ...each('dns dns_search tmpfs label_file', textOrTexts),
  build,
  credential_spec: spec(each('config file registry', text)),
  depends_on: dependsOn,
  deploy: deployment,
  env_file: envFile,
  expose: listOf(type('string', 'number'), { uniqueItems: true }),
  extends: { oneOf: [text, closed({ service: text, file: text }, { required: ['service'] })] },
  extra_hosts: extraHosts,
  group_add: listOf(type('string', 'number'), { uniqueItems: true }),
  healthcheck,
  logging: spec({ driver: text, options: keyed(/^.+$/, type('string', 'number', 'null')) }),
  networks: serviceNetworks,
  pid: type('string', 'null'),
  ports,
  scale: integer,
  ulimits,
  volumes: mounts,
});

const external: Rule = { types: ['boolean', 'string', 'object'], properties: { name: text } };

const network = spec(
  {
    ...each('name driver', text),
    driver_opts: options,
    ipam: spec({
      driver: text,
      config: listOf(spec({ ...each('subnet ip_range gateway', text), aux_addresses: keyed(/^.+$/, text) })),
      options: keyed(/^.+$/, text),
    }),
    external,
    ...each('internal enable_ipv4 enable_ipv6 attachable', bool),
    labels: pairs,
  },
  { types: ['object', 'null'] },
);

const volume = spec(
  { ...each('name driver', text), driver_opts: options, external, labels: pairs },
  { types: ['object', 'null'] },
);

const secret = spec({
  ...each('name environment file driver template_driver', text),
  external,
  labels: pairs,
  driver_opts: options,
});

const config = spec({ ...each('name content environment file template_driver', text), external, labels: pairs });

/** The rules for a whole file. */
export const projectRules: Rule = spec({
  ...each('version name', text),
  include: listOf(anything),
  services: keyed(name, service, { closed: true }),
  networks: keyed(name, network),
  volumes: keyed(name, volume, { closed: true }),
  secrets: keyed(name, secret, { closed: true }),
  configs: keyed(name, config, { closed: true }),
});
