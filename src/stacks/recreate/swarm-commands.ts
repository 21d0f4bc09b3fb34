/**
 * Writes the docker commands that recreate a swarm, on real hosts or in the simulator. Flags that would only repeat
 * Docker's defaults are left out.
 */

import { t } from '@lingui/core/macro';
import type * as api from '../../docker/engine-api.ts';
import { type FieldGroup, type FieldGroups, fieldsOf } from '../../docker/service-fields.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { isIpv4, isPrefixedAddress } from '../../lib/subnets.ts';

/** The lists of the simulated Engine API. Their texts may come from a stranger's link, so every value is quoted. */
export interface SwarmObjects {
  nodes: api.Node[];
  networks: api.Network[];
  configs: api.Config[];
  secrets: api.Secret[];
  services: api.Service[];
}

export type NewNetwork = Pick<api.Network, 'Name'> & Partial<api.Network>;
type NamedNetwork = Pick<api.Network, 'Id' | 'Name'>;

/** The names that Docker accepts. */
const NAME = /^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}$/;

/** Leaves out invalid names, and all but the last of a name: a host that has joined again is listed twice. */
function named<Row>(rows: readonly Row[], nameOf: (row: Row) => string | undefined): (Row & { name: string })[] {
  const byName = new Map(rows.map((row) => [nameOf(row) ?? '', row]));
  return [...byName].filter(([name]) => NAME.test(name)).map(([name, row]) => ({ ...row, name }));
}

const specName = ({ Spec }: { Spec: { Name?: string } }): string | undefined => Spec.Name;
const nodeName = ({ Description, ID }: api.Node): string => Description?.Hostname || ID.slice(0, 12);

/** Commands for a manager of an existing swarm: node labels and availability, networks, configs, secrets and services. */
export function objectCommands({ nodes, networks, configs, secrets, services }: SwarmObjects): string[] {
  const own = networks.filter(({ Scope, Ingress }) => Scope === 'swarm' && !Ingress);
  const overlays = named(own, ({ Name }) => Name);
  return [
    ...named(nodes, nodeName).flatMap(({ name, Spec }) => nodeCommands(name, Spec)),
    ...overlays.map(networkCommand),
    ...named(configs, specName).map(({ name, Spec }) => storeCommand('config', name, fromBase64(Spec.Data) ?? '')),
    ...named(secrets, specName).map(({ name }) => storeCommand('secret', name, 'changeme')),
    ...named(services, specName).map(({ Spec }) => serviceCommand(Spec, overlays)),
  ];
}

/** Returns a shell script that builds the whole swarm on real hosts. */
export function wholeScript(swarm: SwarmObjects, title: string): string {
  const all = named(swarm.nodes, nodeName);
  const managers = all.filter(({ Spec }) => Spec.Role === 'manager');
  const first = managers.find(({ ManagerStatus }) => ManagerStatus?.Leader) ?? managers[0];
  const reported = first?.Status.Addr ?? '';
  const address = isIpv4(reported) && reported !== '0.0.0.0' ? reported : 'ADDRESS';
  const others = managers.filter((node) => node !== first);
  const workers = all.filter(({ Spec }) => Spec.Role !== 'manager');
  const manager = first?.name ?? 'MANAGER';
  const withStdin = named(swarm.services, specName)
    .flatMap(({ name, Spec }) => (Spec.TaskTemplate.ContainerSpec?.OpenStdin ? name : []))
    .join(', ');
  const joins = (nodes: typeof all, role: string): string[] => {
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
    ...(all.length > 1 ? [`until [ "$(docker node ls -q | wc -l)" -ge ${all.length} ]; do sleep 2; done`, ''] : ['']),
    ...(swarm.secrets.length > 0
      ? [`# ${t`Docker does not reveal secrets. Replace the placeholder values below.`}`]
      : []),
    ...(withStdin ? [`# ${t`No flag sets stdin_open, so it is left out for ${withStdin}.`}`] : []),
    ...objectCommands(swarm),
    '',
  ].join('\n');
}

/** Quotes a word for the shell, if it needs that. */
export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Returns null unless the data is UTF-8 text, which is the case if encoding the result gives the same data. */
export function fromBase64(letters = ''): string | null {
  const decoded = decodeBase64Text(letters);
  return encodeBase64(utf8Bytes(decoded)).replace(/=+$/, '') === letters.replace(/[=\s]+$/, '') ? decoded : null;
}

type Value = string | number | boolean | undefined;

/** Writes a flag for each value that is set and is not Docker's default, `usual`. */
function flag(name: string, values: Value | readonly Value[], usual: Value = 0): string[] {
  const given = [values].flat().filter((value) => (value || value === 0) && value !== usual);
  return given.map((value) => (value === true ? `--${name}` : `--${name} ${quoted(String(value))}`));
}

/** Writes the flags of a group's regular fields. A value that its flag does not offer is left out. */
function fieldFlags<Group extends FieldGroup>(group: Group, json: FieldGroups[Group] | undefined): string[] {
  return fieldsOf(group).flatMap(([field, { flag: name, kind, values, usual, unset = usual ?? 0 }]) => {
    const value = (json as Record<string, Value | string[]> | undefined)?.[field];
    if (value === unset || (values && !values.includes(String(value)))) return [];
    if (kind === 'duration') return typeof value === 'number' ? flag(name, duration(value)) : [];
    return flag(name, kind === 'cpus' ? Number(value ?? 0) / 1e9 : value, unset);
  });
}

const pairs = (labels: api.Labels | undefined): string[] => Object.entries(labels ?? {}).map((pair) => pair.join('='));
const option = (key: string, value: Value): Value => value && `${key}=${value}`;

/** Writes the long form of a flag's value, which the client reads as a line of CSV. */
function fields(...parts: Value[]): string {
  const texts = parts.filter(Boolean).map(String);
  return texts.map((text) => (/[,"\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)).join(',');
}

function nodeCommands(name: string, { Labels, Availability }: api.NodeSpec): string[] {
  const flags = [...flag('label-add', pairs(Labels)), ...flag('availability', Availability, 'active')];
  return flags.length === 0 ? [] : [`docker node update ${flags.join(' ')} ${quoted(name)}`];
}

export function networkCommand({ Name, Attachable, Internal, Options, IPAM }: NewNetwork): string {
  return [
    'docker network create -d overlay',
    ...flag('attachable', Attachable),
    ...flag('internal', Internal),
    ...flag('opt', Options?.encrypted !== undefined && 'encrypted'),
    ...flag('subnet', IPAM?.Config?.map(({ Subnet }) => Subnet ?? '').filter(isPrefixedAddress)),
    quoted(Name),
  ].join(' ');
}

export function storeCommand(kind: 'config' | 'secret', name: string, inside: string): string {
  return `printf %s ${quoted(inside)} | docker ${kind} create ${quoted(name)} -`;
}

/** Returns the `docker service create` command for a service's spec. */
export function serviceCommand(spec: api.ServiceSpec, networks: readonly NamedNetwork[]): string {
  const args = (spec.TaskTemplate.ContainerSpec?.Args ?? []).map(quoted);
  return ['docker service create -d', ...serviceFlags(spec, networks), imageOf(spec), ...args].join(' ');
}

export const imageOf = ({ TaskTemplate }: api.ServiceSpec): string =>
  quoted(TaskTemplate.ContainerSpec?.Image?.replace(/@sha256:[0-9a-f]{64}$/, '') || 'nginx');

/** Each item is one flag of `docker service create` with its value. */
export function serviceFlags(spec: api.ServiceSpec, networks: readonly NamedNetwork[]): string[] {
  const {
    ContainerSpec: container,
    Networks,
    Placement,
    Resources,
    LogDriver,
    RestartPolicy: restart,
  } = spec.TaskTemplate;
  const attachments = Networks?.map((attached) => attachmentText(attached, networks));
  const spreads = Placement?.Preferences?.map(
    ({ Spread }) => Spread?.SpreadDescriptor && `spread=${Spread.SpreadDescriptor}`,
  );
  return [
    ...flag('name', spec.Name),
    ...modeFlags(spec.Mode),
    ...fieldFlags('endpoint', spec.EndpointSpec),
    ...flag('publish', spec.EndpointSpec?.Ports?.map(portText)),
    ...flag('network', attachments),
    ...flag('label', pairs(spec.Labels)),
    ...containerFlags(container ?? {}),
    ...fieldFlags('placement', Placement),
    ...flag('placement-pref', spreads),
    ...fieldFlags('limits', Resources?.Limits),
    ...fieldFlags('reservations', Resources?.Reservations),
    ...flag('generic-resource', Resources?.Reservations?.GenericResources?.map(resourceText)),
    ...flag('log-driver', LogDriver?.Name),
    ...flag('log-opt', pairs(LogDriver?.Options)),
    ...fieldFlags('restart', restart),
    ...fieldFlags('update', spec.UpdateConfig),
    ...fieldFlags('rollback', spec.RollbackConfig),
  ];
}

function modeFlags({ Global, GlobalJob, ReplicatedJob: job, Replicated }: api.ServiceMode): string[] {
  if (Global) return ['--mode global'];
  if (GlobalJob) return ['--mode global-job'];
  if (!job) return flag('replicas', Replicated?.Replicas, 1);
  return [
    '--mode replicated-job',
    ...flag('replicas', job.TotalCompletions, 1),
    ...flag('max-concurrent', job.MaxConcurrent, 1),
  ];
}

function resourceText(resource: api.GenericResource): string {
  const { Kind, Value = 0 } =
    'NamedResourceSpec' in resource ? resource.NamedResourceSpec : resource.DiscreteResourceSpec;
  return `${Kind}=${Value}`;
}

function portText({ TargetPort = 80, PublishedPort, Protocol, PublishMode }: api.PortConfig): string {
  return fields(
    PublishedPort && `published=${PublishedPort}`,
    `target=${TargetPort}`,
    (Protocol === 'udp' || Protocol === 'sctp') && `protocol=${Protocol}`,
    PublishMode === 'host' && 'mode=host',
  );
}

function attachmentText(
  { Target, Aliases, DriverOpts }: api.NetworkAttachmentConfig,
  networks: readonly NamedNetwork[],
): Value {
  const name = networks.find(({ Id, Name }) => Id === Target || Name === Target)?.Name;
  const options = fields(
    ...(Aliases ?? []).map((alias) => option('alias', alias)),
    ...pairs(DriverOpts).map((pair) => `driver-opt=${pair}`),
  );
  return name && options ? `name=${name},${options}` : name;
}

function containerFlags(container: api.ContainerSpec): string[] {
  const health = container.Healthcheck ?? {};
  const [form, ...test] = health.Test?.filter(Boolean) ?? [];
  return [
    ...flag('container-label', pairs(container.Labels)),
    ...flag('env', container.Env),
    ...fieldFlags('container', container),
    ...fieldFlags('dns', container.DNSConfig),
    ...flag('host', container.Hosts?.flatMap(hostTexts)),
    ...flag('sysctl', pairs(container.Sysctls)),
    ...flag(
      'ulimit',
      container.Ulimits?.map(({ Name, Soft, Hard }) => `${Name}=${Soft}:${Hard}`),
    ),
    ...flag('cap-add', container.CapabilityAdd),
    ...flag('cap-drop', container.CapabilityDrop),
    ...flag('credential-spec', credentialText(container.Privileges?.CredentialSpec ?? {})),
    // Compose and `--entrypoint` both set what runs first.
    ...flag('entrypoint', container.Command?.filter(Boolean).map(quoted).join(' ')),
    ...flag('mount', container.Mounts?.map(mountText)),
    ...flag('secret', container.Secrets?.map(fileText)),
    ...flag('config', container.Configs?.map(fileText)),
    ...flag('no-healthcheck', form === 'NONE'),
    ...flag('health-cmd', form === 'CMD-SHELL' && test.join(' ')),
    ...flag('health-cmd', form === 'CMD' && test.map(quoted).join(' ')),
    ...fieldFlags('health', health),
  ];
}

/** Turns a line of `/etc/hosts`, `address name...`, into `name:address` for each name. */
function hostTexts(line: string): string[] {
  const [address, ...names] = line.trim().split(/\s+/);
  return names.map((name) => `${name}:${address}`);
}

function credentialText({ Config, File, Registry }: Partial<api.CredentialSpec>): Value {
  return (Config && `config://${Config}`) || (File && `file://${File}`) || (Registry && `registry://${Registry}`);
}

function mountText(mount: api.Mount): string {
  const { Type, Source, Target, BindOptions: bind, VolumeOptions: volume, TmpfsOptions: tmpfs } = mount;
  return fields(
    `type=${Type || 'volume'}`,
    option('source', Source),
    option('target', Target),
    mount.ReadOnly && 'readonly',
    option('consistency', mount.Consistency),
    option('bind-propagation', bind?.Propagation),
    bind?.NonRecursive && 'bind-recursive=disabled',
    volume?.NoCopy && 'volume-nocopy',
    option('volume-subpath', volume?.Subpath),
    ...pairs(volume?.Labels).map((label) => `volume-label=${label}`),
    option('volume-driver', volume?.DriverConfig?.Name),
    ...pairs(volume?.DriverConfig?.Options).map((pair) => `volume-opt=${pair}`),
    option('image-subpath', mount.ImageOptions?.Subpath),
    option('tmpfs-size', tmpfs?.SizeBytes),
    option('tmpfs-mode', tmpfs?.Mode?.toString(8)),
  );
}

function fileText(reference: api.SecretReference | api.ConfigReference): string {
  const name = 'SecretName' in reference ? reference.SecretName : reference.ConfigName;
  // A config without a file holds the credential spec, whose own flag attaches it.
  if (!reference.File) return '';
  const { Name: target, UID, GID, Mode } = reference.File;
  const options = [
    option('target', target !== name && target),
    option('uid', UID !== '0' && UID),
    option('gid', GID !== '0' && GID),
    option('mode', typeof Mode === 'number' && Mode !== 0o444 && `0${Mode.toString(8)}`),
  ];
  return options.some(Boolean) ? fields(`source=${name}`, ...options) : name;
}

/** Formats nanoseconds as a Go duration. */
function duration(value: number): string {
  if (value % 1e9 === 0) return `${value / 1e9}s`;
  return value % 1e6 === 0 ? `${value / 1e6}ms` : `${value}ns`;
}
