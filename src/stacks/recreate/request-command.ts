/** Writes the docker command that has the effect of a recorded Engine API request. Its texts are untrusted, and quoted. */
import type * as api from '../../docker/engine-api.ts';
import { FIELD_GROUPS, fieldsOf } from '../../docker/service-fields.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import type { DirectoryEntry } from '../../protocol/replay.ts';
import {
  fromBase64,
  imageOf,
  type NewNetwork,
  networkCommand,
  quoted,
  serviceCommand,
  serviceFlags,
  storeCommand,
} from './swarm-commands.ts';

/** The cluster just before the request. */
export interface Before {
  directory: readonly DirectoryEntry[];
  /** Returns the `Spec` of the object at this path, or null. */
  specAt(path: string): unknown;
}

interface NewContainer {
  Image: string;
  Env?: string[];
  Cmd?: string[];
  HostConfig?: { NetworkMode?: string; Binds?: string[]; PortBindings?: Record<string, { HostPort: string }[]> };
}

const words = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' ');

/** Returns null for a request that only continues a command, or for which no command is known. */
export function requestCommand({ method, path, query = {}, body }: ApiRequest, before: Before): string | null {
  const [objects = '', id = '', action = ''] = path.replace(/^\/(v[\d.]+\/)?/, '').split('/');
  const kind = objects.replace(/s$/, '');
  const name = quoted(before.directory.find((entry) => entry.id === id)?.name || id);
  const networks = before.directory.flatMap((one) => (one.kind === 'network' ? { Id: one.id, Name: one.name } : []));
  const isForced = ['1', 'true'].includes(String(query.force));
  if (method === 'DELETE')
    return words('docker', kind, 'rm', isForced && '--force', kind === 'container' ? containerNamed(id, before) : name);
  switch (`${kind} ${action || id}`) {
    case 'swarm init': {
      const { AdvertiseAddr: address, ForceNewCluster: isNew } = body as Record<string, string>;
      return words(
        'docker swarm init',
        address && `--advertise-addr ${quoted(address)}`,
        isNew && '--force-new-cluster',
      );
    }
    case 'swarm join': {
      const { JoinToken: token, RemoteAddrs: addresses } = body as { JoinToken: string; RemoteAddrs: string[] };
      return `docker swarm join --token ${quoted(token)} ${quoted(addresses[0] ?? '')}`;
    }
    case 'swarm leave':
      return words('docker swarm leave', isForced && '--force');
    case 'network create': {
      const network = body as NewNetwork;
      return network.Driver === 'overlay' ? networkCommand(network) : `docker network create ${quoted(network.Name)}`;
    }
    case 'volume create':
      return words('docker volume create', (body as NewNetwork).Name && quoted((body as NewNetwork).Name));
    case 'secret create':
    case 'config create': {
      const { Name, Data } = body as { Name: string; Data?: string };
      return storeCommand(kind as 'secret' | 'config', Name, fromBase64(Data) ?? '');
    }
    case 'service create':
      return serviceCommand(body as api.ServiceSpec, networks);
    case 'service update': {
      if (query.rollback) return `docker service rollback -d ${name}`;
      const [old, spec] = [before.specAt(`/services/${id}`) as api.ServiceSpec | null, body as api.ServiceSpec];
      if (!old) return null;
      const flags = [
        imageOf(old) !== imageOf(spec) && `--image ${imageOf(spec)}`,
        (old.TaskTemplate.ForceUpdate ?? 0) !== (spec.TaskTemplate.ForceUpdate ?? 0) && '--force',
        ...changedFlags(serviceFlags(old, networks), serviceFlags(spec, networks)),
      ];
      return words('docker service update -d', ...flags, name);
    }
    case 'node update': {
      const old = before.specAt(`/nodes/${id}`) as api.NodeSpec | null;
      return old && words('docker node update', ...changedFlags(nodeFlags(old), nodeFlags(body as api.NodeSpec)), name);
    }
    case 'container create':
      return containerCommand(String(query.name ?? ''), body as NewContainer);
    case 'container kill':
    case 'container stop':
    case 'container restart':
    case 'container pause':
    case 'container unpause':
      return `docker ${action} ${containerNamed(id, before)}`;
    default:
      return null;
  }
}

/** A task's container is found by its slot, because its id and its name differ in each run. */
function containerNamed(id: string, { directory }: Before): string {
  const container = directory.find((one) => one.kind === 'container' && (one.id.startsWith(id) || one.name === id));
  const slot = /^(.+\.)[0-9a-z]{25}$/.exec(container?.name ?? '')?.[1];
  return slot ? `$(docker ps -q -f name=${quoted(slot)})` : quoted(container?.name ?? id);
}

function containerCommand(name: string, { Image, Env, Cmd, HostConfig }: NewContainer): string {
  const { NetworkMode: network, Binds, PortBindings } = HostConfig ?? {};
  const ports = Object.entries(PortBindings ?? {}).flatMap(([port, all]) =>
    all.map((one) => `${one.HostPort}:${port}`),
  );
  return words(
    'docker run -d',
    name && `--name ${quoted(name)}`,
    network && network !== 'default' && `--network ${quoted(network)}`,
    ...ports.map((port) => `-p ${quoted(port)}`),
    ...(Binds ?? []).map((bind) => `-v ${quoted(bind)}`),
    ...(Env ?? []).map((variable) => `-e ${quoted(variable)}`),
    ...[Image, ...(Cmd ?? [])].map(quoted),
  );
}

const nodeFlags = ({ Role, Availability, Labels }: api.NodeSpec): string[] => [
  `--role ${quoted(Role ?? '')}`,
  `--availability ${quoted(Availability ?? '')}`,
  ...Object.entries(Labels ?? {}).map((pair) => `--label ${quoted(pair.join('='))}`),
];

/** The flags that an update takes with `-add` and `-rm`, each with the part of the value that `-rm` needs. */
const LISTS: Readonly<Record<string, RegExp>> = {
  '--env': /^([^=]*)/,
  '--label': /^([^=]*)/,
  '--container-label': /^([^=]*)/,
  '--sysctl': /^([^=]*)/,
  '--ulimit': /^([^=]*)/,
  '--generic-resource': /^([^=]*)/,
  '--host': /^(.*)$/s,
  '--placement-pref': /^(.*)$/s,
  '--publish': /target=(\d+)/,
  '--mount': /target=((?<="target=)[^"]*|[^,]*)/,
  '--network': /^(?:name=)?([^,]*)/,
  '--secret': /^(?:source=)?([^,]*)/,
  '--config': /^(?:source=)?([^,]*)/,
  ...Object.fromEntries(
    FIELD_GROUPS.flatMap((group) =>
      fieldsOf(group).flatMap(([, { flag, kind }]) => (kind === 'list' ? [[`--${flag}`, /^(.*)$/s]] : [])),
    ),
  ),
};

/** Flags that an update takes only together, each set with those that first empty it. */
const SETS: readonly [pattern: RegExp, reset: readonly string[]][] = [
  [/^--cap-/, ['--cap-add RESET', '--cap-drop RESET']],
  [/^--log-/, []],
];

/** Turns two lists of flags for `create` into the flags of `update` that lead from one to the other. */
function changedFlags(old: readonly string[], wanted: readonly string[]): string[] {
  const nameOf = (flag: string): string => flag.split(' ', 1)[0]!;
  const removed = old
    .filter((flag) => !wanted.includes(flag))
    .flatMap((flag) => {
      const name = nameOf(flag);
      // The list leaves out the default.
      if (name === '--replicas') return wanted.some((other) => nameOf(other) === name) ? [] : '--replicas 1';
      const key = LISTS[name]?.exec(flag.slice(name.length + 1).replace(/^'(.*)'$/s, '$1'))?.[1];
      return key === undefined ? [] : `${name}-rm ${quoted(key)}`;
    });
  const changedSets = SETS.filter(([pattern]) => {
    const inSet = (flag: string): boolean => pattern.test(flag);
    return !deepEqual(old.filter(inSet), wanted.filter(inSet));
  });
  const resets = changedSets.flatMap(([pattern, reset]) => (old.some((flag) => pattern.test(flag)) ? reset : []));
  const added = wanted
    .filter((flag) => !old.includes(flag) || changedSets.some(([pattern]) => pattern.test(flag)))
    .map((flag) => (nameOf(flag) in LISTS ? flag.replace(' ', '-add ') : flag));
  return [...removed, ...resets, ...added];
}
