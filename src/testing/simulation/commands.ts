/**
 * User commands as data, and the Engine API requests that carry them out. Like the docker client, a command first reads
 * what it needs (the object's version, the ids of secrets) and then writes. Each command is a generator that yields
 * requests and receives their responses.
 */
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';

/** A desired service in Docker's JSON. Secrets and configs are given by name. */
export interface DesiredService {
  spec: Spec;
  secrets?: readonly string[];
  configs?: readonly string[];
}

/** A service spec in Docker's JSON. */
export type Spec = Record<string, unknown> & { Name: string };

export type Command =
  | { op: 'service create'; wish: DesiredService }
  /** `hesitates`: time between the look and the change. */
  | { op: 'service update'; service: string; change: ServiceChange; hesitates?: Micros }
  | { op: 'service rollback'; service: string }
  | { op: 'service rm'; service: string }
  | { op: 'node update'; node: string; change: NodeChange; hesitates?: Micros }
  | { op: 'node rm'; node: string; force: boolean }
  /** Demotes it, and removes it by force at once: as scripts do that take a machine away. */
  | { op: 'node retire'; node: string }
  | { op: 'swarm leave'; machine: string; force: boolean }
  | {
      op: 'swarm join';
      machine: string;
      role: 'Worker' | 'Manager';
      /** The manager that supplies the token and is joined. */
      via: string;
      viaAddress: string;
      address: string;
    }
  | { op: 'token rotate'; role: 'Worker' | 'Manager' }
  | { op: 'root rotate' }
  | { op: 'key rotate' }
  | { op: 'swarm unlock'; machine: string; key: string }
  /** Fields of one part of the swarm's spec, in Docker's JSON. */
  | { op: 'swarm set'; part: SwarmPart; fields: Json }
  | { op: 'swarm force'; address: string }
  | { op: 'swarm update'; raft: { SnapshotInterval: number; LogEntriesForSlowFollowers: number } }
  | { op: 'network create'; name: string; options: Record<string, unknown> }
  | { op: 'network rm'; name: string }
  | { op: 'file create'; kind: FileKind; name: string; data: string }
  | { op: 'file rm'; kind: FileKind; name: string }
  /** Looks, and changes nothing. */
  | { op: 'look'; path: string };

type SwarmPart = 'Raft' | 'Dispatcher' | 'Orchestration' | 'CAConfig' | 'EncryptionConfig';

export type FileKind = 'secrets' | 'configs';

/** One change of a service's spec. */
export type ServiceChange =
  | { kind: 'image'; image: string; command?: readonly string[] }
  | { kind: 'env'; value: string }
  | { kind: 'replicas'; replicas: number }
  | { kind: 'force' }
  | { kind: 'constraints'; constraints: readonly string[] }
  | { kind: 'networks'; networks: readonly string[] }
  | { kind: 'ports'; ports: readonly Record<string, unknown>[]; mode: 'vip' | 'dnsrr' }
  | { kind: 'files'; secrets: readonly string[]; configs: readonly string[] }
  | { kind: 'reservations'; cpus: number; memory: number };

export interface NodeChange {
  availability?: 'active' | 'pause' | 'drain';
  role?: 'manager' | 'worker';
  labels?: Record<string, string>;
}

/** One request of a command. `host` overrides the daemon that it goes to, and `after` delays it. */
export type CommandRequest = { request: ApiRequest; host?: string; after?: Micros };
export type RequestSequence = Generator<CommandRequest, void, ApiResponse>;

type Json = Record<string, unknown>;

/** Yields a command's requests. Ends early if a read finds nothing. */
export function* requestsOf(command: Command): RequestSequence {
  switch (command.op) {
    case 'service create': {
      const spec = structuredClone(command.wish.spec) as Json;
      const files = yield* filesNamed(command.wish.secrets ?? [], command.wish.configs ?? []);
      if (files) Object.assign(containerOf(spec), files);
      yield post('/services/create', spec);
      return;
    }
    case 'service update':
      return yield* changeService(command.service, command.change, command.hesitates);
    case 'service rollback': {
      const service = yield* readObject(`/services/${command.service}`);
      if (service)
        yield post(`/services/${service.ID}/update`, service.Spec, { version: service.version, rollback: 'previous' });
      return;
    }
    case 'service rm':
      yield { request: { method: 'DELETE', path: `/services/${command.service}` } };
      return;
    case 'node update': {
      const node = yield* readObject(`/nodes/${command.node}`);
      if (!node) return;
      const { availability, role, labels } = command.change;
      const spec = { ...node.Spec };
      if (availability) spec.Availability = availability;
      if (role) spec.Role = role;
      if (labels) spec.Labels = { ...(spec.Labels as object), ...labels };
      yield { ...post(`/nodes/${node.ID}/update`, spec, { version: node.version }), ...pause(command.hesitates) };
      return;
    }
    case 'node rm': {
      const query: Record<string, string> = command.force ? { force: '1' } : {};
      yield { request: { method: 'DELETE', path: `/nodes/${command.node}`, query } };
      return;
    }
    case 'node retire': {
      const node = yield* readObject(`/nodes/${command.node}`);
      if (!node) return;
      const { status } = yield post(
        `/nodes/${node.ID}/update`,
        { ...node.Spec, Role: 'worker' },
        { version: node.version },
      );
      if (status === 200) yield { request: { method: 'DELETE', path: `/nodes/${node.ID}`, query: { force: '1' } } };
      return;
    }
    case 'swarm leave':
      yield post('/swarm/leave', undefined, { force: command.force ? '1' : '0' });
      return;
    case 'swarm join':
      return yield* join(command);
    case 'token rotate':
      return yield* rotate(`rotate${command.role}Token`);
    case 'key rotate':
      return yield* rotate('rotateManagerUnlockKey');
    case 'swarm unlock':
      yield post('/swarm/unlock', { UnlockKey: command.key });
      return;
    case 'root rotate': {
      const swarm = yield* readObject('/swarm');
      if (!swarm) return;
      const ca = (swarm.Spec.CAConfig ?? {}) as Json;
      const spec = { ...swarm.Spec, CAConfig: { ...ca, ForceRotate: Number(ca.ForceRotate ?? 0) + 1 } };
      yield post('/swarm/update', spec, { version: swarm.version });
      return;
    }
    case 'swarm force':
      yield post('/swarm/init', {
        ListenAddr: '0.0.0.0:2377',
        AdvertiseAddr: command.address,
        ForceNewCluster: true,
        Spec: {},
      });
      return;
    case 'swarm update':
      return yield* changeSwarm('Raft', command.raft);
    case 'swarm set':
      return yield* changeSwarm(command.part, command.fields);
    case 'network create':
      yield post('/networks/create', { Name: command.name, Driver: 'overlay', ...command.options });
      return;
    case 'network rm':
      yield { request: { method: 'DELETE', path: `/networks/${command.name}` } };
      return;
    case 'file create': {
      yield post(`/${command.kind}/create`, { Name: command.name, Labels: {}, Data: command.data });
      return;
    }
    case 'file rm':
      yield { request: { method: 'DELETE', path: `/${command.kind}/${command.name}` } };
      return;
    case 'look':
      yield { request: { method: 'GET', path: command.path } };
  }
}

interface ReadObject {
  ID: string;
  version: string;
  Spec: Json;
}

/** Reads an object. Returns null if it does not exist. */
function* readObject(path: string): Generator<CommandRequest, ReadObject | null, ApiResponse> {
  const { status, body } = yield { request: { method: 'GET', path } };
  if (status !== 200) return null;
  const { ID, Version, Spec } = body as { ID: string; Version: { Index: number }; Spec: Json };
  return { ID, version: String(Version.Index), Spec: structuredClone(Spec) };
}

function* rotate(parameter: string): RequestSequence {
  const swarm = yield* readObject('/swarm');
  if (swarm) yield post('/swarm/update', swarm.Spec, { version: swarm.version, [parameter]: 'true' });
}

function* changeSwarm(part: SwarmPart, fields: Json): RequestSequence {
  const swarm = yield* readObject('/swarm');
  if (!swarm) return;
  const spec = { ...swarm.Spec, [part]: { ...(swarm.Spec[part] as Json), ...fields } };
  yield post('/swarm/update', spec, { version: swarm.version });
}

function* changeService(name: string, change: ServiceChange, hesitates?: Micros): RequestSequence {
  const service = yield* readObject(`/services/${name}`);
  if (!service) return;
  const { ID, version, Spec: spec } = service;
  const template = spec.TaskTemplate as Json;
  const container = containerOf(spec);
  switch (change.kind) {
    case 'image':
      container.Image = change.image;
      container.Command = change.command ? [...change.command] : undefined;
      break;
    case 'env':
      container.Env = [change.value];
      break;
    case 'replicas':
      if (!(spec.Mode as Json).Replicated) return;
      spec.Mode = { Replicated: { Replicas: change.replicas } };
      break;
    case 'force':
      template.ForceUpdate = Number(template.ForceUpdate ?? 0) + 1;
      break;
    case 'constraints':
      template.Placement = { ...(template.Placement as object), Constraints: [...change.constraints] };
      break;
    case 'networks':
      template.Networks = change.networks.map((Target) => ({ Target }));
      break;
    case 'ports':
      spec.EndpointSpec = { Mode: change.mode, Ports: change.ports };
      break;
    case 'files': {
      const files = yield* filesNamed(change.secrets, change.configs);
      if (!files) return;
      Object.assign(container, files);
      break;
    }
    case 'reservations':
      template.Resources = { Reservations: { NanoCPUs: change.cpus * 1e9, MemoryBytes: change.memory } };
  }
  yield { ...post(`/services/${ID}/update`, spec, { version }), ...pause(hesitates) };
}

function pause(after: Micros | undefined): { after?: Micros } {
  return after === undefined ? {} : { after };
}

/** Resolves secret or config names to references, as the docker client does. Returns null if one is missing. */
function* filesNamed(
  secrets: readonly string[],
  configs: readonly string[],
): Generator<CommandRequest, { Secrets: Json[]; Configs: Json[] } | null, ApiResponse> {
  const [Secrets, Configs]: Json[][] = [[], []];
  const File = (name: string): Json => ({ Name: name, UID: '33', GID: '44', Mode: 0o440 });
  for (const name of secrets) {
    const secret = yield* readObject(`/secrets/${name}`);
    if (!secret) return null;
    Secrets!.push({ SecretID: secret.ID, SecretName: name, File: File(name) });
  }
  for (const name of configs) {
    const config = yield* readObject(`/configs/${name}`);
    if (!config) return null;
    Configs!.push({ ConfigID: config.ID, ConfigName: name, File: File(`/${name}`) });
  }
  return { Secrets: Secrets!, Configs: Configs! };
}

/** Fetches the join token from a manager, then joins the machine. */
function* join(command: Extract<Command, { op: 'swarm join' }>): RequestSequence {
  const { status, body } = yield { host: command.via, request: { method: 'GET', path: '/swarm' } };
  if (status !== 200) return;
  const { JoinTokens } = body as { JoinTokens: Record<'Worker' | 'Manager', string> };
  yield {
    host: command.machine,
    request: {
      method: 'POST',
      path: '/swarm/join',
      body: {
        ListenAddr: '0.0.0.0:2377',
        AdvertiseAddr: command.address,
        RemoteAddrs: [`${command.viaAddress}:2377`],
        JoinToken: JoinTokens[command.role],
      },
    },
  };
}

function containerOf(spec: Json): Json {
  const template = spec.TaskTemplate as Json;
  return template.ContainerSpec as Json;
}

function post(path: string, body: unknown, query?: Record<string, string>): CommandRequest {
  return { request: { method: 'POST', path, ...(body !== undefined && { body }), ...(query && { query }) } };
}
