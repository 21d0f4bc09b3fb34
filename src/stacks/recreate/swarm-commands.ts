/**
 * Writes the docker commands that recreate a described swarm, on real hosts or in the simulator. Flags that would only repeat
 * Docker's defaults are left out.
 */
import { t } from '@lingui/core/macro';
import {
  type Json,
  list,
  type NetworkDescription,
  type NodeDescription,
  objectAt,
  type ServiceDescription,
  type SwarmDescription,
  text,
} from './swarm-description.ts';

/** Commands for a manager of an existing swarm: node labels and availability, networks, configs, secrets and services. */
export function objectCommands(swarm: SwarmDescription): string[] {
  return [
    ...swarm.nodes.flatMap(nodeCommands),
    ...swarm.networks.map(networkCommand),
    ...swarm.configs.map(({ name, text: inside }) => storeCommand('config', name, inside ?? '')),
    ...swarm.secrets.map(({ name, text: inside }) => storeCommand('secret', name, inside ?? 'changeme')),
    ...swarm.services.map((service) => serviceCommand(service, swarm)),
  ];
}

/** Returns a shell script that builds the whole swarm on real hosts. */
export function wholeScript(swarm: SwarmDescription, title: string): string {
  const managers = swarm.nodes.filter(({ manager }) => manager);
  const first = managers.find(({ leader }) => leader) ?? managers[0];
  const address = first?.address ?? 'ADDRESS';
  const others = managers.filter((node) => node !== first);
  const workers = swarm.nodes.filter(({ manager }) => !manager);
  const manager = first?.name ?? 'MANAGER';
  const joins = (nodes: readonly NodeDescription[], role: string): string[] => {
    const hosts = nodes.map(({ name }) => name).join(', ');
    const tokenCommand = `docker swarm join-token -q ${role}`;
    const advice = t`Run this on ${hosts}. For the token, run ${tokenCommand} on ${manager}.`;
    return nodes.length === 0 ? [] : [`# ${advice}`, `#   docker swarm join --token TOKEN ${address}:2377`];
  };
  return [
    '#!/bin/sh',
    `# ${title.replaceAll('\n', ' ')}`,
    `# ${t`This script recreates the swarm on real hosts that have Docker installed. Run it on ${manager}.`}`,
    'set -e',
    '',
    `docker swarm init --advertise-addr ${address}`,
    ...joins(others, 'manager'),
    ...joins(workers, 'worker'),
    ...(swarm.nodes.length > 1
      ? [`until [ "$(docker node ls -q | wc -l)" -ge ${swarm.nodes.length} ]; do sleep 2; done`, '']
      : ['']),
    ...(swarm.secrets.length > 0
      ? [`# ${t`Docker does not reveal secrets. Replace the placeholder values below.`}`]
      : []),
    ...objectCommands(swarm),
    '',
  ].join('\n');
}

/** Quotes a word for the shell, if it needs that. */
export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

function nodeCommands({ name, labels, availability }: NodeDescription): string[] {
  const flags = [
    ...Object.entries(labels).map(([label, value]) => `--label-add ${quoted(`${label}=${value}`)}`),
    ...(availability === 'active' ? [] : [`--availability ${availability}`]),
  ];
  return flags.length === 0 ? [] : [`docker node update ${flags.join(' ')} ${quoted(name)}`];
}

function networkCommand({ name, attachable, internal, encrypted, subnets }: NetworkDescription): string {
  return [
    'docker network create -d overlay',
    ...(attachable ? ['--attachable'] : []),
    ...(internal ? ['--internal'] : []),
    ...(encrypted ? ['--opt encrypted'] : []),
    ...subnets.map((subnet) => `--subnet ${subnet}`),
    quoted(name),
  ].join(' ');
}

function storeCommand(kind: 'config' | 'secret', name: string, inside: string): string {
  return `printf %s ${quoted(inside) || "''"} | docker ${kind} create ${quoted(name)} -`;
}

/** Returns the `docker service create` command for a service's spec. */
function serviceCommand({ name, spec }: ServiceDescription, swarm: Pick<SwarmDescription, 'networks'>): string {
  const task = objectAt(spec, 'TaskTemplate');
  const container = objectAt(task, 'ContainerSpec');
  const image = text(container.Image).replace(/@sha256:[0-9a-f]{64}$/, '');
  const words = [
    'docker service create -d',
    `--name ${quoted(name)}`,
    ...modeFlags(objectAt(spec, 'Mode')),
    ...portFlags(objectAt(spec, 'EndpointSpec')),
    ...networkFlags(task, spec, swarm),
    ...containerFlags(container, spec),
    ...placementFlags(objectAt(task, 'Placement')),
    ...resourceFlags(objectAt(task, 'Resources')),
    ...restartFlags(objectAt(task, 'RestartPolicy')),
    ...updateFlags(objectAt(spec, 'UpdateConfig'), 'update'),
    ...updateFlags(objectAt(spec, 'RollbackConfig'), 'rollback'),
    quoted(image || 'nginx'),
    // Compose and `--entrypoint` both set what runs first.
    ...list(container.Args).map((arg) => quoted(text(arg))),
  ];
  return words.join(' ');
}

const each = (flag: string, values: readonly string[]): string[] => values.map((value) => `${flag} ${quoted(value)}`);
const texts = (value: unknown): string[] =>
  list(value)
    .map(text)
    .filter((one) => one !== '');
const pairs = (value: unknown): string[] => Object.entries(objectAt(value)).map(([key, one]) => `${key}=${text(one)}`);

function modeFlags(mode: Json): string[] {
  if (mode.Global) return ['--mode global'];
  if (mode.GlobalJob) return ['--mode global-job'];
  const job = objectAt(mode, 'ReplicatedJob');
  if (mode.ReplicatedJob) {
    const total = numeric(job.TotalCompletions, 1);
    const together = numeric(job.MaxConcurrent, 1);
    return [
      '--mode replicated-job',
      ...(total === 1 ? [] : [`--replicas ${total}`]),
      ...(together === 1 ? [] : [`--max-concurrent ${together}`]),
    ];
  }
  const replicas = numeric(objectAt(mode, 'Replicated').Replicas, 1);
  return replicas === 1 ? [] : [`--replicas ${replicas}`];
}

function portFlags(endpoint: Json): string[] {
  const ports = list(endpoint.Ports).map((port) => {
    const { TargetPort, PublishedPort, Protocol, PublishMode } = objectAt(port);
    const rest = [
      ...(PublishedPort ? [`published=${numeric(PublishedPort, 0)}`] : []),
      `target=${numeric(TargetPort, 80)}`,
      ...(Protocol === 'udp' || Protocol === 'sctp' ? [`protocol=${Protocol}`] : []),
      ...(PublishMode === 'host' ? ['mode=host'] : []),
    ];
    return `--publish ${rest.join(',')}`;
  });
  return [...(endpoint.Mode === 'dnsrr' ? ['--endpoint-mode dnsrr'] : []), ...ports];
}

function networkFlags(task: Json, spec: Json, { networks }: Pick<SwarmDescription, 'networks'>): string[] {
  const wanted = list(task.Networks).length > 0 ? list(task.Networks) : list(spec.Networks);
  return wanted.flatMap((attached) => {
    const { Target, Aliases } = objectAt(attached);
    const network = networks.find(({ id, name }) => id === Target || name === Target);
    if (!network) return [];
    const aliases = texts(Aliases);
    return aliases.length === 0
      ? [`--network ${quoted(network.name)}`]
      : [`--network ${quoted([`name=${network.name}`, ...aliases.map((alias) => `alias=${alias}`)].join(','))}`];
  });
}

function containerFlags(container: Json, spec: Json): string[] {
  const health = objectAt(container, 'Healthcheck');
  const test = texts(health.Test);
  const command = texts(container.Command);
  const grace = container.StopGracePeriod;
  return [
    ...each('--label', pairs(spec.Labels)),
    ...each('--container-label', pairs(container.Labels)),
    ...each('--env', texts(container.Env)),
    ...(text(container.Hostname) ? each('--hostname', [text(container.Hostname)]) : []),
    ...(text(container.User) ? each('--user', [text(container.User)]) : []),
    ...(text(container.Dir) ? each('--workdir', [text(container.Dir)]) : []),
    ...(command.length > 0 ? each('--entrypoint', [command.map(quoted).join(' ')]) : []),
    ...list(container.Mounts).flatMap(mountFlag),
    ...list(container.Secrets).flatMap((one) => fileFlag('--secret', objectAt(one), 'SecretName')),
    ...list(container.Configs).flatMap((one) => fileFlag('--config', objectAt(one), 'ConfigName')),
    ...(container.ReadOnly === true ? ['--read-only'] : []),
    ...(container.TTY === true ? ['--tty'] : []),
    ...(container.Init === true ? ['--init'] : []),
    ...(typeof grace === 'number' && grace !== 10e9 ? [`--stop-grace-period ${duration(grace)}`] : []),
    ...(text(container.StopSignal) ? each('--stop-signal', [text(container.StopSignal)]) : []),
    ...(test[0] === 'NONE' ? ['--no-healthcheck'] : []),
    ...(test[0] === 'CMD-SHELL' ? each('--health-cmd', [test.slice(1).join(' ')]) : []),
    ...(test[0] === 'CMD' ? each('--health-cmd', [test.slice(1).map(quoted).join(' ')]) : []),
    ...(health.Interval ? [`--health-interval ${duration(health.Interval)}`] : []),
    ...(health.Timeout ? [`--health-timeout ${duration(health.Timeout)}`] : []),
    ...(health.StartPeriod ? [`--health-start-period ${duration(health.StartPeriod)}`] : []),
    ...(health.Retries ? [`--health-retries ${numeric(health.Retries, 3)}`] : []),
  ];
}

function mountFlag(value: unknown): string[] {
  const { Type, Source, Target, ReadOnly } = objectAt(value);
  if (!text(Target) || /[,"]/.test(text(Target) + text(Source))) return [];
  const rest = [
    `type=${['bind', 'tmpfs'].includes(text(Type)) ? text(Type) : 'volume'}`,
    ...(text(Source) ? [`source=${text(Source)}`] : []),
    `target=${text(Target)}`,
    ...(ReadOnly === true ? ['readonly'] : []),
  ];
  return each('--mount', [rest.join(',')]);
}

function fileFlag(flag: string, value: Json, nameField: string): string[] {
  const name = text(value[nameField]);
  if (!name) return [];
  const target = text(objectAt(value, 'File').Name);
  return each(flag, [target && target !== name ? `source=${name},target=${target}` : name]);
}

function placementFlags(placement: Json): string[] {
  const spreads = list(placement.Preferences).map((one) => text(objectAt(one, 'Spread').SpreadDescriptor));
  const most = numeric(placement.MaxReplicas, 0);
  return [
    ...each('--constraint', texts(placement.Constraints)),
    ...each(
      '--placement-pref',
      spreads.filter((spread) => spread !== '').map((spread) => `spread=${spread}`),
    ),
    ...(most > 0 ? [`--replicas-max-per-node ${most}`] : []),
  ];
}

function resourceFlags(resources: Json): string[] {
  const of = (kind: string, flag: string): string[] => {
    const { NanoCPUs, MemoryBytes } = objectAt(resources, kind);
    return [
      ...(NanoCPUs ? [`--${flag}-cpu ${numeric(NanoCPUs, 0) / 1e9}`] : []),
      ...(MemoryBytes ? [`--${flag}-memory ${numeric(MemoryBytes, 0)}`] : []),
    ];
  };
  return [...of('Limits', 'limit'), ...of('Reservations', 'reserve')];
}

function restartFlags({ Condition, Delay, MaxAttempts, Window }: Json): string[] {
  return [
    ...(Condition === 'none' || Condition === 'on-failure' ? [`--restart-condition ${Condition}`] : []),
    ...(typeof Delay === 'number' && Delay !== 5e9 ? [`--restart-delay ${duration(Delay)}`] : []),
    ...(MaxAttempts ? [`--restart-max-attempts ${numeric(MaxAttempts, 0)}`] : []),
    ...(Window ? [`--restart-window ${duration(Window)}`] : []),
  ];
}

function updateFlags(config: Json, flag: 'update' | 'rollback'): string[] {
  const { Parallelism, Delay, FailureAction, Monitor, MaxFailureRatio, Order } = config;
  return [
    ...(typeof Parallelism === 'number' && Parallelism !== 1
      ? [`--${flag}-parallelism ${numeric(Parallelism, 1)}`]
      : []),
    ...(Delay ? [`--${flag}-delay ${duration(Delay)}`] : []),
    ...(FailureAction === 'continue' || (flag === 'update' && FailureAction === 'rollback')
      ? [`--${flag}-failure-action ${FailureAction}`]
      : []),
    ...(typeof Monitor === 'number' && Monitor !== 5e9 ? [`--${flag}-monitor ${duration(Monitor)}`] : []),
    ...(MaxFailureRatio ? [`--${flag}-max-failure-ratio ${numeric(MaxFailureRatio, 0)}`] : []),
    ...(Order === 'start-first' ? [`--${flag}-order start-first`] : []),
  ];
}

function numeric(value: unknown, otherwise: number): number {
  return typeof value === 'number' && Number.isFinite(value) && value >= 0 ? value : otherwise;
}

/** Formats nanoseconds as a Go duration. */
function duration(nanoseconds: unknown): string {
  const value = numeric(nanoseconds, 0);
  if (value % 1e9 === 0) return `${value / 1e9}s`;
  return value % 1e6 === 0 ? `${value / 1e6}ms` : `${value}ns`;
}
