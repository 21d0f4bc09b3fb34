/** Generates random user commands that suit the swarm's current state. */
import type { Cluster } from '../../../engine/cluster.ts';
import type { Random } from '../../../engine/kernel/random.ts';
import type { Machine } from '../../../engine/machine.ts';
import type { Node } from '../../../engine/store/objects.ts';
import type { CommittedHistory } from '../../invariants/committed-history.ts';
import type { Command, DesiredService, ServiceChange } from '../commands.ts';
import type { Act } from '../step.ts';

/** The state that generators may use. */
export interface GeneratorContext {
  readonly cluster: Cluster;
  readonly history: CommittedHistory;
  readonly rng: Random;
  /** A counter for the names of new objects. */
  next: number;
}

/** The most services at once. More would only slow runs down. */
const MOST_SERVICES = 5;
const MOST_NETWORKS = 3;
const ZONES = ['east', 'west'];
const IMAGES = ['nginx:1.26', 'nginx:1.27', 'traefik/whoami:v1.10', 'httpd:2.4'];
const SECOND = 1_000_000_000;
/** Ports that services compete for. */
const PORTS = [8080, 8081, 8082];

interface Named {
  readonly spec: { readonly annotations: { readonly name: string } };
}

export type Draw = (context: GeneratorContext) => Command | null;

/** The generators with their relative weights. */
const DRAWS: readonly (readonly [weight: number, draw: Draw])[] = [
  [10, createService],
  [14, updateService],
  [3, (context) => ofService(context, (service) => ({ op: 'service rollback', service }))],
  [5, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [7, changeAvailability],
  [3, labelNode],
  [7, changeRole],
  [2, removeNode],
  [2, leave],
  [4, join],
  [3, ({ rng }) => ({ op: 'swarm update', raft: drawLogSettings(rng) })],
  [1, ({ rng }) => ({ op: 'token rotate', role: pick(rng, ['Worker', 'Manager'] as const) })],
  [4, createNetwork],
  [2, removeNetwork],
  [3, createFile],
  [2, removeFile],
  [6, look],
];

/** Draws a command and a host, usually a manager because workers refuse most commands. */
export function drawCommand(context: GeneratorContext, draws = DRAWS): Act {
  const { rng } = context;
  const total = draws.reduce((sum, [weight]) => sum + weight, 0);
  for (;;) {
    let left = rng.int(total);
    const [, draw] = draws.find(([weight]) => (left -= weight) < 0)!;
    const command = draw(context);
    if (command) return { kind: 'command', host: hostFor(context, command), command };
  }
}

/** Weights for service work: create, remove, update and scale. */
export const SERVICE_DRAWS: readonly (readonly [number, Draw])[] = [
  [12, createService],
  [24, updateService],
  [5, (context) => ofService(context, (service) => ({ op: 'service rollback', service }))],
  [5, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [5, changeAvailability],
  [3, labelNode],
  [3, createFile],
  [2, removeFile],
  [3, look],
];

/** Weights for programs that exit or fail under limited restart policies, and for updates that fail. */
export const FAILURE_DRAWS: readonly (readonly [number, Draw])[] = [
  [16, createFailing],
  [14, updateService],
  [3, (context) => ofService(context, (service) => ({ op: 'service rollback', service }))],
  [6, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [6, changeAvailability],
];

/** Weights for membership: promoting, demoting, removing and joining nodes, and rotating tokens and certificates. */
export const ROLE_DRAWS: readonly (readonly [number, Draw])[] = [
  [14, changeRole],
  [6, join],
  [3, leave],
  [3, removeNode],
  [3, ({ cluster, rng }) => ({ op: 'node retire', node: pick(rng, cluster.machines).name })],
  [3, () => ({ op: 'root rotate' })],
  [2, ({ rng }) => ({ op: 'token rotate', role: pick(rng, ['Worker', 'Manager'] as const) })],
  [3, changeAvailability],
  [2, createService],
  [3, updateService],
  [2, look],
];

/** Weights for commands that change addresses, DNS names and published ports. */
export const NETWORK_DRAWS: readonly (readonly [number, Draw])[] = [
  [12, createService],
  [16, updateService],
  [4, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [8, createNetwork],
  [3, removeNetwork],
  [4, changeAvailability],
  [2, leave],
  [4, join],
];

function hostFor({ cluster, rng }: GeneratorContext, command: Command): string {
  if ('machine' in command) return command.machine;
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager !== null);
  return pick(rng, managers.length > 0 && rng.chance(0.9) ? managers : cluster.machines).name;
}

export function pick<T>(rng: Random, items: readonly T[]): T {
  return items[rng.int(items.length)]!;
}

// ---- services

export function createService(context: GeneratorContext): Command | null {
  if (context.history.tables.service.size >= MOST_SERVICES) return null;
  return { op: 'service create', wish: drawService(context) };
}

function createFailing(context: GeneratorContext): Command | null {
  const { rng } = context;
  const command = createService(context);
  if (command?.op !== 'service create') return command;
  const { wish } = command;
  const template = {
    ...(wish.spec.TaskTemplate as object),
    ContainerSpec: program(rng, pick(rng, [1, 2, 2, 2, 3])),
    RestartPolicy: {
      Condition: pick(rng, ['any', 'any', 'on-failure']),
      Delay: pick(rng, [0, 1, 2, 5]) * SECOND,
      MaxAttempts: rng.between(1, 4),
      ...(rng.chance(0.5) && { Window: rng.between(5, 60) * SECOND }),
    },
  };
  return { ...command, wish: { ...wish, spec: { ...wish.spec, TaskTemplate: template } } };
}

function drawService(context: GeneratorContext): DesiredService {
  const { rng } = context;
  const name = freshName(context, 's', context.history.tables.service.values());
  const roll = rng.int(12);
  const isJob = roll === 0;
  const container: Record<string, unknown> = isJob ? job(rng) : program(rng, roll);
  const networks = drawNetworks(context);
  const published = isJob ? [] : drawPorts(rng);
  const isMesh = published.some(({ PublishMode }) => PublishMode === 'ingress');
  const mode = isJob
    ? jobMode(rng)
    : rng.chance(0.2)
      ? { Global: {} }
      : { Replicated: { Replicas: rng.between(1, 4) } };
  const spec = {
    Name: name,
    Labels: {},
    TaskTemplate: {
      ContainerSpec: container,
      ...(rng.chance(0.5) && { RestartPolicy: drawRestart(rng, isJob) }),
      ...(rng.chance(0.4) && { Placement: drawPlacement(context) }),
      ...(rng.chance(0.25) && {
        Resources: {
          Reservations: { NanoCPUs: pick(rng, [2.5e8, 1e9, 2e9]), MemoryBytes: pick(rng, [2 ** 28, 2 ** 33]) },
        },
      }),
      ...(networks.length > 0 && { Networks: networks.map((Target) => ({ Target })) }),
    },
    Mode: mode,
    ...(!isJob && rng.chance(0.7) && { UpdateConfig: drawUpdate(rng), RollbackConfig: drawUpdate(rng) }),
    EndpointSpec: { Mode: isMesh || rng.chance(0.8) ? 'vip' : 'dnsrr', Ports: published },
  };
  return { spec, ...drawFiles(context) };
}

/** Returns a new name, or occasionally an existing one in another letter case. */
function freshName(context: GeneratorContext, letter: string, taken: Iterable<Named>): string {
  const { rng } = context;
  const names = [...taken].map(({ spec }) => spec.annotations.name);
  return names.length > 0 && rng.chance(0.08) ? pick(rng, names).toUpperCase() : `${letter}${context.next++}`;
}

/** Draws snapshot intervals short enough for snapshots to occur. */
function drawLogSettings(rng: Random): { SnapshotInterval: number; LogEntriesForSlowFollowers: number } {
  return { SnapshotInterval: rng.between(5, 100), LogEntriesForSlowFollowers: rng.between(1, 20) };
}

/** Draws a program. Most run forever; some fail at once or later, never become healthy, or have no image. */
function program(rng: Random, roll: number): Record<string, unknown> {
  const grace = rng.chance(0.2) ? { StopGracePeriod: rng.between(1, 15) * SECOND } : {};
  if (roll === 1) return { Image: 'nosuch/image:1' };
  if (roll === 2)
    return { Image: 'alpine:3.20', Command: ['sh', '-c', `sleep ${rng.between(1, 20)}; exit ${rng.int(3)}`] };
  if (roll === 3) return { Image: 'alpine:3.20', Command: ['sh', '-c', 'exit 1'] };
  if (roll === 4)
    return {
      Image: 'nginx:1.26',
      Healthcheck: { Test: ['CMD-SHELL', 'exit 1'], Interval: 2 * SECOND, Timeout: SECOND, Retries: 2 },
    };
  if (roll <= 6)
    return {
      Image: 'nginx:1.26',
      Healthcheck: {
        Test: ['CMD', 'curl', '-fs', 'http://localhost/'],
        Interval: 3 * SECOND,
        Timeout: SECOND,
        Retries: 2,
      },
      ...grace,
    };
  return { Image: pick(rng, IMAGES), ...grace };
}

function job(rng: Random): Record<string, unknown> {
  return {
    Image: 'alpine:3.20',
    Command: ['sh', '-c', `sleep ${rng.between(1, 8)}; exit ${rng.chance(0.2) ? 1 : 0}`],
  };
}

function jobMode(rng: Random): Record<string, unknown> {
  if (rng.chance(0.3)) return { GlobalJob: {} };
  return { ReplicatedJob: { MaxConcurrent: rng.between(1, 3), TotalCompletions: rng.between(1, 5) } };
}

function drawRestart(rng: Random, isJob: boolean): Record<string, unknown> {
  return {
    Condition: isJob ? 'on-failure' : pick(rng, ['any', 'any', 'on-failure', 'none']),
    Delay: pick(rng, [0, 1, 5, 10]) * SECOND,
    ...(rng.chance(0.4) && { MaxAttempts: rng.between(1, 4) }),
    ...(rng.chance(0.2) && { Window: rng.between(10, 60) * SECOND }),
  };
}

function drawPlacement(context: GeneratorContext): Record<string, unknown> {
  const { rng } = context;
  return {
    ...(rng.chance(0.5) && { Constraints: drawConstraints(context) }),
    ...(rng.chance(0.4) && { Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }] }),
    ...(rng.chance(0.35) && { MaxReplicas: rng.between(1, 2) }),
  };
}

function drawConstraints({ cluster, rng }: GeneratorContext): string[] {
  return [
    pick(rng, [
      'node.role==worker',
      'node.role==manager',
      `node.labels.zone==${pick(rng, ZONES)}`,
      `node.labels.zone!=${pick(rng, ZONES)}`,
      `node.hostname!=${pick(rng, cluster.machines).name}`,
    ]),
  ];
}

function drawUpdate(rng: Random): Record<string, unknown> {
  return {
    Parallelism: rng.int(4),
    Delay: pick(rng, [0, 0, 1, 3]) * SECOND,
    FailureAction: pick(rng, ['pause', 'continue', 'rollback']),
    Monitor: rng.between(1, 10) * SECOND,
    MaxFailureRatio: pick(rng, [0, 0.3, 0.5]),
    Order: pick(rng, ['stop-first', 'start-first']),
  };
}

function drawPorts(rng: Random): Record<string, unknown>[] {
  const port = (PublishMode: string, PublishedPort: number): Record<string, unknown> => ({
    Protocol: 'tcp',
    TargetPort: 80,
    PublishedPort,
    PublishMode,
  });
  switch (rng.int(6)) {
    case 0:
    case 1:
      return [port('ingress', pick(rng, PORTS))];
    case 2:
      return [port('ingress', 0)];
    case 3:
      return [port('host', 9000 + rng.int(2))];
    case 4:
      return rng.chance(0.3) ? [port('ingress', pick(rng, PORTS)), { ...port('ingress', 0), TargetPort: 81 }] : [];
    default:
      return [];
  }
}

export function drawNetworks({ history, rng }: GeneratorContext): string[] {
  const names: string[] = [];
  for (const { spec } of history.tables.network.values())
    if (!spec.ingress && spec.driver === 'overlay' && rng.chance(0.4)) names.push(spec.annotations.name);
  return names;
}

function drawFiles({ history, rng }: GeneratorContext): { secrets: string[]; configs: string[] } {
  const some = (kind: 'secret' | 'config'): string[] =>
    [...history.tables[kind].values()].flatMap(({ spec }) => (rng.chance(0.3) ? [spec.annotations.name] : []));
  return { secrets: some('secret'), configs: some('config') };
}

export function ofService({ history, rng }: GeneratorContext, make: (name: string) => Command): Command | null {
  const services = [...history.tables.service.values()];
  return services.length === 0 ? null : make(pick(rng, services).spec.annotations.name);
}

export function updateService(context: GeneratorContext): Command | null {
  return ofService(context, (service) => ({
    op: 'service update',
    service,
    change: drawChange(context),
    ...drawWriteDelay(context.rng),
  }));
}

function drawChange(context: GeneratorContext): ServiceChange {
  const { rng } = context;
  switch (rng.int(12)) {
    case 0:
    case 1:
    case 2:
    case 3:
      return { kind: 'replicas', replicas: rng.chance(0.2) ? 0 : rng.between(1, 6) };
    case 4:
    case 5:
      return { kind: 'image', image: pick(rng, [...IMAGES, 'nosuch/image:2']) };
    case 6:
      return { kind: 'image', image: 'alpine:3.20', command: ['sh', '-c', `sleep ${rng.int(6)}; exit 1`] };
    case 7:
      return rng.chance(0.5) ? { kind: 'force' } : { kind: 'env', value: `V=${context.next++}` };
    case 8:
      return { kind: 'constraints', constraints: rng.chance(0.5) ? [] : drawConstraints(context) };
    case 9:
      return { kind: 'networks', networks: drawNetworks(context) };
    case 10:
      return { kind: 'ports', ports: drawPorts(rng), mode: 'vip' };
    default:
      return rng.chance(0.5)
        ? { kind: 'files', ...drawFiles(context) }
        : { kind: 'reservations', cpus: pick(rng, [0, 0.5, 1]), memory: 0 };
  }
}

/** Sometimes delays a command's write after its read, so that it races with other users. */
export function drawWriteDelay(rng: Random): { hesitates?: number } {
  return rng.chance(0.12) ? { hesitates: rng.between(1, 20) * 1_000_000 } : {};
}

// ---- nodes

export function changeAvailability({ cluster, rng }: GeneratorContext): Command {
  const availability = pick(rng, ['active', 'active', 'active', 'pause', 'drain'] as const);
  return {
    op: 'node update',
    node: pick(rng, cluster.machines).name,
    change: { availability },
    ...drawWriteDelay(rng),
  };
}

export function labelNode({ cluster, rng }: GeneratorContext): Command {
  return {
    op: 'node update',
    node: pick(rng, cluster.machines).name,
    change: { labels: { zone: pick(rng, ZONES) } },
  };
}

/** May pick the leader or a powered-off machine. */
export function changeRole({ cluster, rng }: GeneratorContext): Command {
  const role = rng.chance(0.6) ? 'manager' : 'worker';
  return { op: 'node update', node: pick(rng, cluster.machines).name, change: { role }, ...drawWriteDelay(rng) };
}

/** Usually picks a node whose machine has left. Removing any other is refused. */
function removeNode(context: GeneratorContext): Command | null {
  const { history, rng } = context;
  const stale = staleNodes(context);
  const nodes = [...history.tables.node.values()];
  if (nodes.length === 0) return null;
  const node = stale.length > 0 && rng.chance(0.6) ? pick(rng, stale) : pick(rng, nodes);
  return { op: 'node rm', node: node.id, force: rng.chance(0.5) };
}

/** Returns the nodes that no longer belong to any machine. */
export function staleNodes({ cluster, history }: Pick<GeneratorContext, 'cluster' | 'history'>): Node[] {
  const alive = new Set(cluster.machines.map(({ swarm }) => swarm.state.identity?.nodeId));
  return [...history.tables.node.values()].filter(({ id }) => !alive.has(id));
}

/** Makes a worker leave. A manager that left without being demoted would take its vote with it permanently. */
export function leave({ cluster, history, rng }: GeneratorContext): Command | null {
  const machine = pick(rng, cluster.machines);
  const { identity } = machine.swarm.state;
  const node = history.tables.node.get(identity?.nodeId ?? '');
  const isWorker = identity?.role === 'worker' && node?.role === 'worker' && node.spec.desiredRole === 'worker';
  return isWorker ? { op: 'swarm leave', machine: machine.name, force: rng.chance(0.3) } : null;
}

export function join({ cluster, rng }: GeneratorContext): Command | null {
  const out = cluster.machines.filter(({ swarm }) => swarm.state.localState === 'inactive');
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager !== null);
  if (out.length === 0 || managers.length === 0) return null;
  const [machine, via] = [pick(rng, out), pick(rng, managers)];
  return joinBy(machine, via, rng.chance(0.3) ? 'Manager' : 'Worker');
}

export function joinBy(machine: Machine, via: Machine, role: 'Manager' | 'Worker'): Command {
  const [address, viaAddress] = [machine.hardwareState.address, via.hardwareState.address];
  return { op: 'swarm join', machine: machine.name, role, via: via.name, viaAddress, address };
}

// ---- networks and files

function createNetwork(context: GeneratorContext): Command | null {
  const { history, rng } = context;
  if (history.tables.network.size >= MOST_NETWORKS + 3) return null;
  const name = `net${context.next++}`;
  const options: Record<string, unknown> = {};
  if (rng.chance(0.15)) options.Internal = true;
  // Small enough to run out of addresses.
  if (rng.chance(0.25)) options.IPAM = { Config: [{ Subnet: `10.77.${rng.int(6)}.0/28` }] };
  if (rng.chance(0.2)) options.Options = { encrypted: '' };
  return { op: 'network create', name, options };
}

export function removeNetwork({ history, rng }: GeneratorContext): Command | null {
  const own = [...history.tables.network.values()].filter(({ spec, predefined }) => !spec.ingress && !predefined);
  return own.length === 0 ? null : { op: 'network rm', name: pick(rng, own).spec.annotations.name };
}

export function createFile(context: GeneratorContext): Command | null {
  const { history, rng } = context;
  const kind = pick(rng, ['secrets', 'configs'] as const);
  if (history.tables[kind === 'secrets' ? 'secret' : 'config'].size >= 4) return null;
  const name = freshName(context, 'f', history.tables[kind === 'secrets' ? 'secret' : 'config'].values());
  return { op: 'file create', kind, name, data: btoa(`data of ${name}`) };
}

export function removeFile({ history, rng }: GeneratorContext): Command | null {
  const kind = pick(rng, ['secrets', 'configs'] as const);
  const files = [...history.tables[kind === 'secrets' ? 'secret' : 'config'].values()];
  return files.length === 0 ? null : { op: 'file rm', kind, name: pick(rng, files).spec.annotations.name };
}

function look({ history, cluster, rng }: GeneratorContext): Command {
  const services = [...history.tables.service.values()];
  if (services.length === 0 || rng.chance(0.4))
    return { op: 'look', path: `/nodes/${pick(rng, cluster.machines).name}` };
  return { op: 'look', path: `/services/${pick(rng, services).spec.annotations.name}` };
}
