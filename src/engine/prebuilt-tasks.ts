/**
 * Scales the services of a prebuilt scenario (one whose state is constructed directly, not simulated step by step) from
 * one running task to their full size. The other tasks and their containers are copies of that one with addresses and
 * volumes of their own, spread as the scheduler would spread them. They reach the stores as one Raft entry, and the
 * agents as ordinary assignments.
 *
 * Simplified: the copies have no past. Neither the trace nor `docker events` reports their placement and start.
 */

import { withoutPrefix } from '../lib/subnets.ts';
import type { Cluster } from './cluster.ts';
import { type Blueprint, build } from './kernel/blueprint.ts';
import { hexId, swarmId } from './kernel/ids.ts';
import type { Random } from './kernel/random.ts';
import { StateHistory } from './kernel/state-history.ts';
import type { Machine } from './machine.ts';
import type { Manager } from './manager/manager.ts';
import { addInterface } from './network/interfaces.ts';
import type { Sandbox } from './network/node-state.ts';
import type { Progress } from './progress.ts';
import type { Container, ProcessState } from './runtime/container.ts';
import type { MainProcess } from './runtime/image-library.ts';
import type { Service, StoreObject, Task } from './store/objects.ts';
import { taskName } from './store/task-name.ts';

/** A running task, with what it consists of on its machine. */
interface Original {
  readonly task: Task;
  readonly machine: Machine;
  readonly container: Container;
  readonly sandbox: Sandbox;
  readonly main: MainProcess;
  /** Its processes, if they are idle and can be copied too. Otherwise each copy starts its own. */
  readonly idle: Blueprint<ProcessState[]> | null;
}

/** A node that accepts tasks. */
interface Target {
  readonly nodeId: string;
  readonly machine: Machine;
  /** The number of its tasks, including the copies so far. */
  tasks: number;
  /** By name, the free addresses of its bridges. */
  readonly leases: Map<string, Iterator<string, undefined>>;
}

/**
 * `sizes` has the number of replicas of each service. If a service's task cannot be copied, only that number is raised,
 * and the orchestrator does the rest.
 */
export function* scalePrebuilt(cluster: Cluster, leader: Manager, sizes: ReadonlyMap<Service, number>): Progress {
  const nodes = targetsOf(cluster, leader);
  const objects: (readonly StoreObject[])[] = [];
  for (const [index, [service, replicas]] of [...sizes].entries()) {
    objects.push([{ ...service, spec: { ...service.spec, mode: { kind: 'replicated', replicas } } }]);
    const task = leader.store.tasksOfService(service.id)[0]!;
    // The node of the first task comes first, then those with the fewest tasks.
    const rank = ({ nodeId, tasks }: Target): number => (nodeId === task.nodeId ? -1 : tasks);
    const targets = nodes.toSorted((a, b) => rank(a) - rank(b)).slice(0, replicas);
    const original = originalOf(task, targets[0]!.machine);
    if (!original || !canCopy(original, nodes, cluster)) continue;

    const random = cluster.kernel.random('prebuilt');
    const copies = new Array<Task | null>(replicas - 1);
    for (const [position, target] of targets.entries()) {
      copyImage(original, target.machine);
      for (let slot = position + 1; slot <= replicas; slot += targets.length)
        if (slot > 1) copies[slot - 2] = copyTask(original, target, slot, leader, random);
      target.machine.activity++;
      yield (index + (position + 1) / targets.length) / sizes.size;
    }
    objects.push(copies.filter((copy) => copy !== null));
  }
  leader.writePrebuilt(objects.flat());
}

function targetsOf(cluster: Cluster, { store }: Manager): Target[] {
  return [...store.all('node')]
    .filter(
      ({ spec, status }) =>
        spec.availability === 'active' && (status.state === 'ready' || cluster.earlier.includes('copiesOnlyIdle')),
    )
    .map(({ id, description }) => ({
      nodeId: id,
      machine: cluster.machine(description!.hostname)!,
      tasks: store.tasksOfNode(id).length,
      leases: new Map(),
    }));
}

/** Returns null if the task has ended already. */
function originalOf(task: Task, machine: Machine): Original | null {
  const running = machine.runtime.ofTask(task.id);
  if (running?.state !== 'running') return null;
  // V8 keeps a parsed object in its compact form, whose copies take a fraction of the time and memory.
  const container: Container = JSON.parse(JSON.stringify(running));
  const isIdle =
    container.config.mounts.length === 0 &&
    container.processes.every(({ program }) => machine.runtime.library.programNamed(program.name).isIdle);
  const idle = isIdle ? new StateHistory().take(container.processes, 1).blueprint : null;
  const main = machine.runtime.mainProcessOf(running, machine.runtime.images.ofContainer(running)!);
  return { task, machine, container, sandbox: machine.network.ofTask(task.id)!, main, idle };
}

/**
 * Returns true if the task can be copied to every target. One with a health check cannot, because the check decides
 * when each task counts as running.
 */
function canCopy({ task, machine, container, idle }: Original, targets: readonly Target[], cluster: Cluster): boolean {
  return (
    (!cluster.earlier.includes('copiesOnlyIdle') || (idle !== null && task.networks.length === 0)) &&
    container.config.health === null &&
    targets.every(
      ({ machine: { architecture, network } }) =>
        architecture === machine.architecture && task.networks.every(({ networkId }) => network.db.has(networkId)),
    )
  );
}

function copyImage({ machine, container }: Original, to: Machine): void {
  const { images } = to.runtime.state;
  for (const [name, image] of machine.runtime.state.images)
    if (image.id === container.imageId && !images.has(name)) images.set(name, { ...image });
}

/** Puts a running container on the target's machine and returns its task. Returns null if a network is full. */
function copyTask(original: Original, target: Target, slot: number, leader: Manager, random: Random): Task | null {
  const { runtime, network } = target.machine;
  const { status } = original.task;
  const started = { id: hexId(random), pid: runtime.state.nextPid++, exitCode: 0 };
  const id = swarmId(random);
  const networks = attachmentsOf(original.task, id, leader);
  if (!networks) return null;
  const { nodeId } = target;
  const task: Task = { ...original.task, id, slot, nodeId, networks, status: { ...status, container: started } };
  const container = copyContainer(original, task);
  network.adopt(copySandbox(original.sandbox, container, target));
  container.attached = network.attachedOf(container.id);
  if (original.idle) runtime.state.containers.set(container.id, container);
  else runtime.adopt(container, original.main);
  target.tasks++;
  return task;
}

function attachmentsOf({ networks }: Task, taskId: string, leader: Manager): Task['networks'] | null {
  if (networks.length === 0) return networks;
  const attachments = networks.flatMap((attachment) => {
    const address = leader.subsystem('allocator')!.reserve(attachment.networkId, taskId);
    return address === null ? [] : { ...attachment, addresses: [address] };
  });
  return attachments.length === networks.length ? attachments : null;
}

/**
 * The copy shares the parts that are replaced rather than edited, such as log lines and most of the configuration. It is
 * built field by field, because that is much faster than a spread and gives it the hidden class of other containers.
 */
function copyContainer({ container: original, idle }: Original, task: Task): Container {
  const { id, pid } = task.status.container!;
  const name = taskName(task);
  const labels = {
    ...original.config.labels,
    'com.docker.swarm.node.id': task.nodeId,
    'com.docker.swarm.task.id': task.id,
    'com.docker.swarm.task.name': name,
  };
  const config = { ...original.config, name, hostname: id.slice(0, 12), labels };
  if (task.networks.length > 0)
    config.networks = config.networks.map((one, index) => ({ ...one, address: task.networks[index]!.addresses[0]! }));
  return {
    id,
    config,
    imageId: original.imageId,
    state: 'running',
    exitCode: 0,
    error: '',
    oomKilled: false,
    pid,
    createdAt: original.createdAt,
    startedAt: original.startedAt,
    finishedAt: null,
    health: { status: 'none', failingStreak: 0 },
    taskId: task.id,
    run: original.run,
    attached: original.attached,
    stoppedByUser: false,
    restarts: 0,
    processes: idle ? build(idle) : [],
    listening: idle ? original.listening : [],
    nextProcess: idle ? original.nextProcess : 1,
    files: {},
    unfinished: { stdout: '', stderr: '' },
    logs: idle ? original.logs.slice() : [],
    execution: idle ? original.execution : undefined,
  };
}

function copySandbox(original: Sandbox, { id, taskId, config }: Container, target: Target): Sandbox {
  const sandbox: Sandbox = {
    ...original,
    container: id,
    name: config.name,
    hostname: config.hostname,
    task: taskId,
    interfaces: [],
    aliases: {},
    hostPorts: [],
  };
  const { bridges } = target.machine.network;
  for (const { kind, network, networkName, subnet } of original.interfaces) {
    // A bridge has another id on each machine.
    const localId = kind === 'bridge' ? bridges.bridgeOf(networkName)!.id : network;
    const given = config.networks.find((one) => one.id === network)?.address;
    if (kind !== 'gateway') sandbox.aliases[localId] = original.aliases[network]!;
    addInterface(
      sandbox,
      kind,
      localId,
      networkName,
      given ? withoutPrefix(given) : lease(target, networkName),
      subnet,
    );
  }
  return sandbox;
}

function lease({ machine, leases }: Target, bridge: string): string {
  if (!leases.has(bridge)) leases.set(bridge, machine.network.bridges.freeAddresses(bridge));
  return leases.get(bridge)!.next().value!;
}
