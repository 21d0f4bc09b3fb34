/**
 * The regular fields of a service, each described once. From its row come a field's flags (`cli/docker/service`), its
 * key in stack files (`cli/compose`), its place in the engine's spec (`engine/store`, `engine/dockerd/convert`) and its
 * part of the command that recreates the service (`stacks/recreate`).
 * Fields with rules of their own, such as ports, mounts and the mode, are written out in those places.
 * Source: `cli: cli/command/service/opts.go`, `cli/compose/types/types.go`, `swarmkit: api/defaults/service.go`.
 */
import type * as api from './engine-api.ts';

/**
 * How a value is typed and stored. A `count` is a `uint` whose 0 a stack file can state. In `service update`, the flag
 * of a `list` becomes a pair that ends in `-add` and `-rm`.
 */
export interface FieldValues {
  string: string;
  bool: boolean;
  int: number;
  uint: number;
  count: number;
  ratio: number;
  duration: number;
  cpus: number;
  bytes: number;
  list: readonly string[];
}

export type FieldKind = keyof FieldValues;

export interface ServiceField {
  /** The flag's name, without dashes. */
  flag: string;
  shorthand?: string;
  kind: FieldKind;
  help: string;
  /** The help of a list's `-add` and `-rm`. */
  helpToChange?: readonly [add: string, remove: string];
  /** The values that make sense. Tab offers them, and the daemon judges others. */
  values?: readonly string[];
  /** What the client checks before it sends a value. */
  check?: 'positive' | 'ip-address' | 'domain';
  /** SwarmKit's default, in the API's unit. The help of `service create` shows it. */
  usual?: string | number;
  /** What the daemon reports for a service without it, if that is not empty. */
  unset?: string;
  /** True if leaving it out differs from zero, as for a pointer in Go. */
  isOptional?: true;
  /** True if `service update` accepts the flag and ignores it. */
  isIgnoredByUpdate?: true;
  /** Its key in stack files, inside its group's `COMPOSE_PATHS`. */
  compose?: string;
  /** The 8 of version 3.8, if earlier stack files lack the key. */
  since?: number;
  /** True if a variable in a stack file stays a string here, although the key takes none. */
  isUncast?: true;
  /** Its name in the engine's spec. Without one, `engine/dockerd/convert` converts it by hand. */
  engine?: string;
}

/** The structs of a service's spec that have regular fields. */
export interface FieldGroups {
  container: api.ContainerSpec;
  dns: api.DnsConfig;
  health: api.HealthConfig;
  placement: api.Placement;
  limits: NonNullable<api.ResourceRequirements['Limits']>;
  reservations: NonNullable<api.ResourceRequirements['Reservations']>;
  restart: api.RestartPolicy;
  update: api.UpdateConfig;
  rollback: api.UpdateConfig;
  endpoint: api.EndpointSpec;
}

export type FieldGroup = keyof FieldGroups;

/** Where a service in a stack file has each group's keys. */
export const COMPOSE_PATHS: Readonly<Record<FieldGroup, readonly string[]>> = {
  container: [],
  dns: [],
  health: ['healthcheck'],
  placement: ['deploy', 'placement'],
  limits: ['deploy', 'resources', 'limits'],
  reservations: ['deploy', 'resources', 'reservations'],
  restart: ['deploy', 'restart_policy'],
  update: ['deploy', 'update_config'],
  rollback: ['deploy', 'rollback_config'],
  endpoint: ['deploy'],
};

const SECOND = 1e9;

/** An update and a rollback have the same fields, under other flags. */
function rolloutFields(
  prefix: 'update' | 'rollback',
  actions: readonly string[],
  help: Record<keyof api.UpdateConfig, string>,
) {
  const named = (field: keyof api.UpdateConfig, name: string) => ({ flag: `${prefix}-${name}`, help: help[field] });
  return {
    Parallelism: {
      ...named('Parallelism', 'parallelism'),
      kind: 'count',
      usual: 1,
      compose: 'parallelism',
      engine: 'parallelism',
    },
    Delay: { ...named('Delay', 'delay'), kind: 'duration', usual: 0, compose: 'delay', engine: 'delay' },
    FailureAction: {
      ...named('FailureAction', 'failure-action'),
      kind: 'string',
      values: actions,
      usual: 'pause',
      compose: 'failure_action',
    },
    Monitor: { ...named('Monitor', 'monitor'), kind: 'duration', usual: 5 * SECOND, compose: 'monitor' },
    MaxFailureRatio: {
      ...named('MaxFailureRatio', 'max-failure-ratio'),
      kind: 'ratio',
      usual: 0,
      compose: 'max_failure_ratio',
      engine: 'maxFailureRatio',
    },
    Order: {
      ...named('Order', 'order'),
      kind: 'string',
      values: ['start-first', 'stop-first'],
      usual: 'stop-first',
      compose: 'order',
      since: 4,
    },
  } as const;
}

/** The rows, by group and by the field's name in the API. Below `deploy`, `docker stack config` keeps their order. */
const SERVICE_FIELDS = {
  container: {
    Hostname: {
      flag: 'hostname',
      kind: 'string',
      help: 'Host name of the container',
      compose: 'hostname',
      engine: 'hostname',
    },
    User: {
      flag: 'user',
      shorthand: 'u',
      kind: 'string',
      help: 'User in the container (format: <name|uid>[:<group|gid>])',
      compose: 'user',
      engine: 'user',
    },
    Dir: {
      flag: 'workdir',
      shorthand: 'w',
      kind: 'string',
      help: 'Working directory in the container',
      compose: 'working_dir',
      engine: 'dir',
    },
    Groups: {
      flag: 'group',
      kind: 'list',
      help: 'Further groups of the user in the container',
      helpToChange: ['Add a group of the user in the container', 'Remove a group of the user in the container'],
      engine: 'groups',
    },
    ReadOnly: {
      flag: 'read-only',
      kind: 'bool',
      help: "Mount the container's root filesystem read-only",
      compose: 'read_only',
      engine: 'readOnly',
    },
    TTY: {
      flag: 'tty',
      shorthand: 't',
      kind: 'bool',
      help: 'Give the container a pseudo-TTY',
      compose: 'tty',
      engine: 'tty',
    },
    Init: {
      flag: 'init',
      kind: 'bool',
      help: 'Run an init in each container that forwards signals and reaps processes',
      isOptional: true,
      compose: 'init',
      since: 7,
      isUncast: true,
    },
    StopGracePeriod: {
      flag: 'stop-grace-period',
      kind: 'duration',
      help: 'How long a container may take to stop before it is killed (ns|us|ms|s|m|h)',
      usual: 10 * SECOND,
      isOptional: true,
      compose: 'stop_grace_period',
      engine: 'stopGracePeriod',
    },
    StopSignal: {
      flag: 'stop-signal',
      kind: 'string',
      help: 'Signal that stops the container',
      compose: 'stop_signal',
      engine: 'stopSignal',
    },
    Isolation: {
      flag: 'isolation',
      kind: 'string',
      help: 'Isolation of the containers',
      unset: 'default',
      compose: 'isolation',
      since: 5,
    },
    OomScoreAdj: {
      flag: 'oom-score-adj',
      kind: 'int',
      help: "Adjust the host's OOM preferences (-1000 to 1000)",
      engine: 'oomScoreAdj',
    },
  },
  dns: {
    Nameservers: {
      flag: 'dns',
      kind: 'list',
      help: 'DNS servers to use',
      helpToChange: ['Add a DNS server', 'Remove a DNS server'],
      check: 'ip-address',
      compose: 'dns',
    },
    Search: {
      flag: 'dns-search',
      kind: 'list',
      help: 'DNS domains to search',
      helpToChange: ['Add a DNS domain to search', 'Remove a DNS domain to search'],
      check: 'domain',
      compose: 'dns_search',
    },
    Options: {
      flag: 'dns-option',
      kind: 'list',
      help: 'Options for DNS',
      helpToChange: ['Add an option for DNS', 'Remove an option for DNS'],
    },
  },
  health: {
    Interval: {
      flag: 'health-interval',
      kind: 'duration',
      help: 'Time between two checks (ms|s|m|h)',
      check: 'positive',
      compose: 'interval',
      engine: 'interval',
    },
    Timeout: {
      flag: 'health-timeout',
      kind: 'duration',
      help: 'How long one check may take (ms|s|m|h)',
      check: 'positive',
      compose: 'timeout',
      engine: 'timeout',
    },
    StartPeriod: {
      flag: 'health-start-period',
      kind: 'duration',
      help: 'Time to start up, in which failures do not count (ms|s|m|h)',
      check: 'positive',
      compose: 'start_period',
      since: 4,
      engine: 'startPeriod',
    },
    StartInterval: {
      flag: 'health-start-interval',
      kind: 'duration',
      help: 'Time between two checks while starting up (ms|s|m|h)',
      check: 'positive',
      isIgnoredByUpdate: true,
      compose: 'start_interval',
      since: 12,
      engine: 'startInterval',
    },
    Retries: {
      flag: 'health-retries',
      kind: 'int',
      help: 'Failures in a row that mean unhealthy',
      compose: 'retries',
      engine: 'retries',
    },
  },
  placement: {
    Constraints: {
      flag: 'constraint',
      kind: 'list',
      help: 'Conditions on the nodes',
      helpToChange: ['Add a condition on the nodes', 'Remove a condition on the nodes'],
      compose: 'constraints',
      engine: 'constraints',
    },
    MaxReplicas: {
      flag: 'replicas-max-per-node',
      kind: 'uint',
      help: 'Tasks on one node at most (default 0 = unlimited)',
      compose: 'max_replicas_per_node',
      since: 8,
      engine: 'maxReplicas',
    },
  },
  limits: {
    NanoCPUs: { flag: 'limit-cpu', kind: 'cpus', help: 'CPUs a task may use at most', compose: 'cpus' },
    MemoryBytes: { flag: 'limit-memory', kind: 'bytes', help: 'Memory a task may use at most', compose: 'memory' },
    Pids: {
      flag: 'limit-pids',
      kind: 'int',
      help: 'Processes a task may have at most (default 0 = unlimited)',
      compose: 'pids',
      since: 9,
      isUncast: true,
    },
  },
  reservations: {
    NanoCPUs: { flag: 'reserve-cpu', kind: 'cpus', help: 'CPUs kept for a task', compose: 'cpus' },
    MemoryBytes: { flag: 'reserve-memory', kind: 'bytes', help: 'Memory kept for a task', compose: 'memory' },
  },
  restart: {
    Condition: {
      flag: 'restart-condition',
      kind: 'string',
      help: 'When to restart ("none", "on-failure", "any")',
      values: ['none', 'on-failure', 'any'],
      usual: 'any',
      compose: 'condition',
    },
    Delay: {
      flag: 'restart-delay',
      kind: 'duration',
      help: 'Time between restarts (ns|us|ms|s|m|h)',
      usual: 5 * SECOND,
      isOptional: true,
      compose: 'delay',
    },
    /** 0 is no limit. */
    MaxAttempts: {
      flag: 'restart-max-attempts',
      kind: 'count',
      help: 'Restarts before giving up',
      compose: 'max_attempts',
      engine: 'maxAttempts',
    },
    Window: {
      flag: 'restart-window',
      kind: 'duration',
      help: 'Time over which restarts are counted (ns|us|ms|s|m|h)',
      isOptional: true,
      compose: 'window',
    },
  },
  update: rolloutFields('update', ['pause', 'continue', 'rollback'], {
    Parallelism: 'Tasks updated at once (0 to update all at once)',
    Delay: 'Time between updates (ns|us|ms|s|m|h)',
    FailureAction: 'What to do when an update fails ("pause", "continue", "rollback")',
    Monitor: 'How long to watch each updated task for failure (ns|us|ms|s|m|h)',
    MaxFailureRatio: 'Share of tasks that may fail in an update',
    Order: 'Order of an update ("start-first", "stop-first")',
  }),
  rollback: rolloutFields('rollback', ['pause', 'continue'], {
    Parallelism: 'Tasks rolled back at once (0 to roll back all at once)',
    Delay: 'Time between rollbacks (ns|us|ms|s|m|h)',
    FailureAction: 'What to do when a rollback fails ("pause", "continue")',
    Monitor: 'How long to watch each task rolled back for failure (ns|us|ms|s|m|h)',
    MaxFailureRatio: 'Share of tasks that may fail in a rollback',
    Order: 'Order of a rollback ("start-first", "stop-first")',
  }),
  endpoint: {
    Mode: {
      flag: 'endpoint-mode',
      kind: 'string',
      help: 'How the name is resolved (vip or dnsrr)',
      values: ['vip', 'dnsrr'],
      usual: 'vip',
      compose: 'endpoint_mode',
      since: 2,
    },
  },
} as const satisfies { [Group in FieldGroup]: { [Name in keyof FieldGroups[Group]]?: ServiceField } };

/** The rows of a group as one union, for deriving types. */
export type RowOf<Group extends FieldGroup> = (typeof SERVICE_FIELDS)[Group][keyof (typeof SERVICE_FIELDS)[Group]];

/** The type of a row's value. It is null if an optional field is left out. */
export type ValueOf<Row> = Row extends { kind: FieldKind }
  ? FieldValues[Row['kind']] | (Row extends { isOptional: true } ? null : never)
  : never;

export const FIELD_GROUPS = Object.keys(SERVICE_FIELDS) as readonly FieldGroup[];

/** Returns a group's rows, each after its name in the API. */
export function fieldsOf(group: FieldGroup): [name: string, field: ServiceField][] {
  return Object.entries<ServiceField>(SERVICE_FIELDS[group]);
}

/** Builds a group's JSON from what `read` finds for each row. It leaves out the rows for which that is undefined. */
export function collectFields<Group extends FieldGroup>(
  group: Group,
  read: (field: ServiceField, name: string) => unknown,
): Partial<FieldGroups[Group]> {
  const values = fieldsOf(group).map(([name, field]) => [name, read(field, name)]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}
