/**
 * Probes a converged swarm through the same interfaces that users have: names resolve to the running tasks (N4), every
 * node answers on every published port (N5), and a new service is spread evenly (S8).
 */
import type { Service, Task } from '../../../engine/store/objects.ts';
import type { Hop } from '../../../protocol/network-view.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { attributeOf, whyUnfit } from '../../invariants/placement-rules.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { changeNode, serviceNamed } from './lookups.ts';

const SECOND = 1_000_000;
const RUNNING = 512;

/** Sends a request to every node on every published port of each service that has a running task. */
export function probeMesh(run: RunContext): void {
  const silent = new Set<string>();
  for (const service of run.history.tables.service.values()) {
    const running = runningOf(run, service);
    if (!running.some((task) => answersHttp(service, task))) continue;
    for (const { publishMode, protocol, publishedPort: port, targetPort } of service.endpoint?.ports ?? []) {
      if (publishMode !== 'ingress' || protocol !== 'tcp' || targetPort !== 80) continue;
      // A task that outlived two changes of its service's ports keeps its old ones, and an automatic port may have
      // changed since.
      if (!running.every((task) => targetOf(task, port) === targetPort) || isShared(run, service.id, port)) continue;
      for (const machine of run.cluster.machines) {
        if (!isMember(run, machine.swarm.state.identity?.nodeId)) continue;
        const question = `${service.spec.annotations.name} on ${machine.name}:${port}`;
        silent.add(question);
        run.driver.ask('outside', { host: machine.name, port }, '/', (result) => {
          if (result.ok && isTaskOf(run, service.id, result.servedBy)) silent.delete(question);
        });
      }
    }
  }
  run.advance(run.cluster.now + 5 * SECOND);
  if (silent.size > 0) throw new Violation('N5 the mesh answers everywhere', `no answer of ${[...silent].join(', ')}`);
}

/**
 * Returns true if a paused update left another service's tasks on the same port. Which one answers then depends on
 * gossip order.
 */
function isShared(run: RunContext, serviceId: string, port: number): boolean {
  for (const task of run.history.tables.task.values())
    if (task.serviceId !== serviceId && task.status.state === RUNNING && targetOf(task, port) !== undefined)
      return true;
  return false;
}

/** Returns the target port of a task's published TCP port. */
function targetOf({ endpoint }: Task, port: number): number | undefined {
  return endpoint?.ports.find(({ publishedPort, protocol }) => publishedPort === port && protocol === 'tcp')
    ?.targetPort;
}

function isTaskOf(run: RunContext, serviceId: string, served: { machine: string; container: string } | null): boolean {
  const container = served && run.cluster.machine(served.machine)?.runtime.state.containers.get(served.container);
  return run.history.tables.task.get(container?.taskId ?? '')?.serviceId === serviceId;
}

/** Resolves the service names of each network from one of its containers. */
export function probeNames(run: RunContext): void {
  for (const network of run.history.tables.network.values()) {
    if (network.spec.ingress) continue;
    for (const service of run.history.tables.service.values())
      if (service.spec.task.networks.some(({ target }) => target === network.id))
        probeService(run, service, network.id);
  }
}

/** Failing tasks come and go, so only a repeatedly wrong answer is a violation. */
function probeService(run: RunContext, service: Service, network: string): void {
  let wrong: string | null = null;
  for (let tries = 0; tries < 5; tries++) {
    if (tries > 0) run.advance(run.cluster.now + 2.3 * SECOND);
    const asker = dnsClientOn(run, network);
    const tasks = runningOf(run, service);
    const addresses = addressesOn(tasks, network);
    if (!asker || addresses.length === 0) return;
    const { name } = service.spec.annotations;
    wrong =
      wrongName(run, asker, `tasks.${name}`, addresses) ?? wrongName(run, asker, name, addressesOfName(tasks, network));
    if (!wrong) return;
  }
  if (wrong) throw new Violation('N4 names and balancers', wrong);
}

/**
 * Resolves a service's tasks while one of them is stopping. The packet checker compares the answer with the node's
 * gossip tables.
 */
export function probeLeaving(run: RunContext): void {
  for (const service of run.history.tables.service.values()) {
    const { mode, task, annotations } = service.spec;
    const running = runningOf(run, service).length;
    const network = task.networks.find(({ target }) => dnsClientOn(run, target))?.target;
    if (mode.kind !== 'replicated' || running < 2 || network === undefined) continue;
    run.onManager({ op: 'service update', service: service.id, change: { kind: 'replicas', replicas: 1 } });
    for (let asked = 0; asked < 12; asked++) {
      run.advance(run.cluster.now + 0.3 * SECOND);
      const asker = dnsClientOn(run, network);
      if (asker) run.driver.ask(asker, { host: `tasks.${annotations.name}`, port: 80 }, '/');
    }
    return;
  }
}

interface DnsClient {
  machine: string;
  container: string;
}

/** Finds a container that is only on this network, so that names on other networks cannot shadow the answer. */
function dnsClientOn(run: RunContext, network: string): DnsClient | null {
  for (const machine of run.cluster.machines)
    for (const { container, interfaces, task } of machine.network.state.sandboxes.values()) {
      const overlays = interfaces.filter(({ kind }) => kind === 'overlay');
      const alone = overlays.length === 1 && overlays[0]!.network === network;
      if (
        alone &&
        run.history.tables.task.get(task ?? '')?.status.state === RUNNING &&
        isMember(run, machine.swarm.state.identity?.nodeId)
      )
        return { machine: machine.name, container };
    }
  return null;
}

function addressesOn(tasks: readonly Task[], network: string): string[] {
  return tasks.flatMap(({ networks }) =>
    networks.flatMap(({ networkId, addresses }) =>
      networkId === network ? addresses.map((one) => one.split('/')[0]!) : [],
    ),
  );
}

/**
 * A name resolves to the virtual IP for tasks that have one, and to the task's own address for older tasks that do not.
 */
function addressesOfName(tasks: readonly Task[], network: string): string[] {
  const addresses = new Set<string>();
  for (const task of tasks) {
    const vip = task.endpoint?.virtualIps.find(({ networkId }) => networkId === network)?.address.split('/')[0];
    for (const address of vip === undefined ? addressesOn([task], network) : [vip]) addresses.add(address);
  }
  return [...addresses];
}

/** Describes what is wrong with a DNS answer, or returns null. */
function wrongName(run: RunContext, asker: DnsClient, name: string, expected: readonly string[]): string | null {
  let answer: readonly string[] | undefined;
  let flow = 0;
  const forget = run.onEvent(({ kind, data }) => {
    if (kind === 'packet.opened') flow ||= (data as { flow: number }).flow;
    const hop = data as unknown as Hop;
    if (kind === 'packet.hop' && hop.flow === flow && hop.room === 'resolver') answer ??= hop.answer ?? [];
  });
  run.driver.ask(asker, { host: name, port: 80 }, '/');
  run.advance(run.cluster.now + SECOND / 100);
  forget();
  const [given, wanted] = [[...(answer ?? [])].sort().join(' '), [...expected].sort().join(' ')];
  return given === wanted ? null : `${name} is [${given}] for a container on ${asker.machine}, not [${wanted}]`;
}

/** S8: creates a service with a few more replicas than nodes, with or without a placement preference. */
export function probeSpread(run: RunContext, preference: string | null): void {
  const nodes = eligible(run.history);
  if (nodes.length < 2 || (preference !== null && !everyBranchTakes(run, preference))) return;
  const replicas = nodes.length + 1;
  const name = preference === null ? 'fresh' : 'fresh-by-zone';
  const Placement = preference === null ? {} : { Preferences: [{ Spread: { SpreadDescriptor: preference } }] };
  const spec = {
    Name: name,
    TaskTemplate: { ContainerSpec: { Image: 'traefik/whoami:v1.10' }, Placement },
    Mode: { Replicated: { Replicas: replicas } },
  };
  run.onManager({ op: 'service create', wish: { spec } });
  run.advance(run.cluster.now + 12 * SECOND);
  const service = serviceNamed(run, name);
  if (!service) throw new Violation('settled: writes succeed', `service ${name} was not created`);
  const tasks = runningOf(run, service);
  if (tasks.length !== replicas)
    throw new Violation('S8 spread', `${tasks.length} of ${replicas} tasks of ${name} run`);
  const usable = nodes.filter((node) => whyUnfit(run.history, { ...tasks[0]!, id: '' }, node) === null);
  const levels: ((nodeId: string) => string)[] = [(id) => id];
  if (preference) levels.unshift((id) => attributeOf(preference, run.history.tables.node.get(id)!) ?? '');
  checkEven(
    name,
    tasks,
    usable.map(({ id }) => id),
    levels,
  );
}

/**
 * S13: pending tasks survive a leader change and are scheduled once a node fits. One task waits for a label, a global
 * task for a host port, and a third for an address. Then the leader is demoted, which its successor has to finish (a
 * sole manager restarts instead), the label is set and the port is freed.
 */
export function probeLeaderChange(run: RunContext): void {
  const leader = run.leader();
  const nodes = eligible(run.history);
  const own = leader?.swarm.state.identity?.nodeId;
  const node = nodes.find(({ id }) => id !== own) ?? nodes[0];
  if (!leader || own === undefined || !node) return;
  const create = (Name: string, Mode: object, constraint: string, ports: readonly object[]): void => {
    const ContainerSpec = { Image: 'traefik/whoami:v1.10' };
    const TaskTemplate = { ContainerSpec, Placement: { Constraints: [constraint] } };
    run.onManager({
      op: 'service create',
      wish: { spec: { Name, TaskTemplate, Mode, EndpointSpec: { Mode: 'vip', Ports: ports } } },
    });
    run.advance(run.cluster.now + 5 * SECOND);
  };
  const port = { Protocol: 'tcp', TargetPort: 80, PublishedPort: 9999, PublishMode: 'host' };
  create('has-port', { Replicated: { Replicas: 1 } }, `node.id==${node.id}`, [port]);
  create('waits-for-port', { Global: {} }, `node.id==${node.id}`, [port]);
  create('waits-for-label', { Replicated: { Replicas: 1 } }, 'node.labels.probe==here', []);
  fillNetwork(run, node.id);
  const managers = [...run.history.tables.node.values()].filter(({ role }) => role === 'manager');
  if (managers.length > 1) run.onManager({ op: 'node update', node: own, change: { role: 'worker' } });
  else run.driver.fault({ kind: 'daemon-restart', machine: leader.name });
  run.advance(run.cluster.now + 5 * SECOND);
  const isDone = (): boolean =>
    run.leader() !== undefined &&
    eligible(run.history).length === nodes.length &&
    [...run.history.tables.node.values()].every(({ role, spec }) => role === spec.desiredRole);
  if (!waitFor(run, isDone, 60))
    throw new Violation(
      'nodes come to rest',
      `${leader.name}, which led, is not a worker, or there is no other leader`,
    );
  changeNode(run, node, { labels: { probe: 'here' } });
  expectToRun(run, 'waits-for-label');
  run.onManager({ op: 'service rm', service: 'has-port' });
  expectToRun(run, 'waits-for-port');
  run.onManager({ op: 'service rm', service: 'has-addresses' });
  expectToRun(run, 'waits-for-address', 2);
}

/**
 * Fills a network of five addresses: the node has one and three are taken, so the second of two new tasks has to wait.
 */
function fillNetwork(run: RunContext, node: string): void {
  const IPAM = { Config: [{ Subnet: '10.78.0.0/29' }] };
  run.onManager({ op: 'network create', name: 'narrow', options: { IPAM } });
  run.advance(run.cluster.now + SECOND);
  for (const [Name, Replicas] of [
    ['has-addresses', 3],
    ['waits-for-address', 2],
  ] as const) {
    const TaskTemplate = {
      ContainerSpec: { Image: 'traefik/whoami:v1.10' },
      Placement: { Constraints: [`node.id==${node}`] },
      Networks: [{ Target: 'narrow', Aliases: [`also-${Name}`] }],
    };
    const spec = { Name, TaskTemplate, Mode: { Replicated: { Replicas } }, EndpointSpec: { Mode: 'dnsrr' } };
    run.onManager({ op: 'service create', wish: { spec } });
    run.advance(run.cluster.now + 5 * SECOND);
  }
}

function expectToRun(run: RunContext, name: string, replicas = 1): void {
  const service = serviceNamed(run, name);
  const runs = (): boolean => service !== undefined && runningOf(run, service).length >= replicas;
  if (!waitFor(run, runs, 20))
    throw new Violation('S13 nothing is stuck', `${name} has a node to go to since a new leader is there, and waits`);
}

/** Polls once a second until the condition holds or the time is up. */
function waitFor(run: RunContext, isSo: () => boolean, seconds: number): boolean {
  for (let waited = 0; !isSo() && waited < seconds; waited++) run.advance(run.cluster.now + SECOND);
  return isSo();
}

/**
 * SwarmKit also counts branches without a usable node when it distributes tasks, and gives the remainder to the first
 * branch.
 */
function everyBranchTakes(run: RunContext, preference: string): boolean {
  const usable = new Set(eligible(run.history).map((node) => attributeOf(preference, node)));
  return [...run.history.tables.node.values()].every((node) => usable.has(attributeOf(preference, node)));
}

/** On each level of the preference tree, the branches' task counts differ by at most one. */
function checkEven(
  name: string,
  tasks: readonly Task[],
  nodes: readonly string[],
  [branchOf, ...below]: ((nodeId: string) => string)[],
): void {
  if (!branchOf) return;
  const counts = new Map<string, number>(nodes.map((id) => [branchOf(id), 0]));
  for (const { nodeId } of tasks) counts.set(branchOf(nodeId), (counts.get(branchOf(nodeId)) ?? 0) + 1);
  const [least, most] = [Math.min(...counts.values()), Math.max(...counts.values())];
  if (most - least > 1)
    throw new Violation('S8 spread', `${name} is spread ${[...counts].map(([key, n]) => `${key}: ${n}`).join(', ')}`);
  for (const branch of counts.keys())
    checkEven(
      name,
      tasks.filter(({ nodeId }) => branchOf(nodeId) === branch),
      nodes.filter((id) => branchOf(id) === branch),
      below,
    );
}

function runningOf({ history }: RunContext, service: Service): Task[] {
  return [...history.tasksOfService(service.id)].filter(
    ({ status, desiredState }) => status.state === RUNNING && desiredState === RUNNING,
  );
}

/** Shell images do not listen on any port. */
function answersHttp(service: Service, task: Task): boolean {
  return task.spec.container.command.length === 0 && service.spec.task.container.command.length === 0;
}

function isMember({ history }: RunContext, nodeId: string | undefined): boolean {
  return nodeId !== undefined && history.tables.node.get(nodeId)?.status.state === 'ready';
}
