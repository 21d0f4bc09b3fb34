/**
 * S4, S5, S6, S10, S13, S14, N7, N8: the state that a swarm must reach once faults and commands stop. Everything that
 * is desired and feasible runs, nothing else does, no task waits without a reason, and all components agree. Desired
 * state comes from the committed history and actual state from the machines. Each rule returns a violation or null.
 *
 * Source: `design/orchestrators.md`, `design/task_model.md`.
 */

import type { TaskRun } from '../../engine/agent/agent.ts';
import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Network, Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import { addressRangesOf, hasEndpoint, isFull } from './address-checker.ts';
import { checkAgentsInSync } from './agent-sync-checker.ts';
import type { CommittedHistory } from './committed-history.ts';
import { filesNeeded } from './dispatcher-checker.ts';
import { jsonOf, memoize } from './memoize.ts';
import { claimants, hostPortsOf, isIn, isPerNode, unsatisfied, whyUnfit } from './placement-rules.ts';
import { historyLimitOf } from './task-history-checker.ts';
import { Violation } from './violation.ts';

const NEW = 0;
const PENDING = 64;
const ASSIGNED = 192;
const RUNNING = 512;
const COMPLETE = 576;
const REMOVE = 800;
/** Longer than any legitimate wait: a minute for an old task to stop, restart delays, health checks. */
const STUCK = 90_000_000;
/** The reaper batches for 250 ms, in which a task without a restart delay may end dozens of times. */
const REAPED = 1_000_000;
/** Assignments and status reports may be in flight this long, so tasks that changed more recently are skipped. */
const JUST_NOW = 5_000_000;

/** Returns the first violated convergence rule, or null. */
export function checkConvergence(cluster: Cluster, history: CommittedHistory): Violation | null {
  return (
    nodesHaveDesiredRole(cluster, history) ??
    workersHoldNoRaftLog(cluster) ??
    identitiesArePersisted(cluster, history) ??
    servicesRun(history) ??
    nothingStuck(cluster, history) ??
    historyBounded(cluster, history) ??
    agentsAgree(cluster, history) ??
    checkAgentsInSync(cluster, history) ??
    filesWhereNeeded(cluster, history) ??
    membersAreManagers(cluster, history) ??
    oneRoot(cluster, history) ??
    updatesEnd(history)
  );
}

// ---- nodes

/** Every machine in the swarm is ready and has its desired role, also in its certificate. */
function nodesHaveDesiredRole(cluster: Cluster, { tables }: CommittedHistory): Violation | null {
  for (const { name, swarm } of cluster.machines) {
    const { identity, localState } = swarm.state;
    if (!identity) continue;
    const node = tables.node.get(identity.nodeId);
    const wrong = (what: string): Violation => new Violation('nodes come to rest', `node ${name} ${what}`);
    // A force-removed node keeps running but is not part of the swarm.
    if (!node) continue;
    if (localState !== 'active') return wrong(`is ${localState}`);
    if (node.status.state !== 'ready') return wrong(`is ${node.status.state}`);
    if (node.role !== node.spec.desiredRole) return wrong(`is not yet a ${node.spec.desiredRole}`);
    // After several failed renewals a node backs off for up to an hour.
    if (swarm.state.renewing && swarm.state.renewalFailures > 0) continue;
    if (identity.role !== node.role)
      return new Violation('N8 certificates', `node ${name} has a certificate as ${identity.role}`);
    if ((swarm.manager !== null) !== (node.role === 'manager'))
      return wrong(`is a ${node.role}, its manager ${swarm.manager ? 'runs' : 'does not run'}`);
  }
  return null;
}

/** A worker's disk holds no Raft log, because the log contains all secrets. */
function workersHoldNoRaftLog({ machines }: Cluster): Violation | null {
  for (const { name, swarm, hardwareState } of machines) {
    if (swarm.state.identity?.role !== 'worker') continue;
    const key = Object.keys(hardwareState.disk.durable).find((one) => one.startsWith('raft.'));
    if (key) return new Violation('N8 disks forget', `${name} is a worker, and keeps ${key}`);
  }
  return null;
}

/**
 * N8: a node's identity, trusted root and manager list would survive a power cut. Machines whose disk was ever full are
 * exempt, because a failed write is not retried. `swarmkit: node/node.go persistentRemotes.save`
 */
function identitiesArePersisted({ machines }: Cluster, { everFullDisk: everFull }: CommittedHistory): Violation | null {
  for (const { name, swarm, hardwareState } of machines) {
    const kept = hardwareState.disk.durable['swarm.identity'] ?? null;
    if (swarm.state.identity !== kept && !everFull.has(name))
      return new Violation('N8 disks remember', `${name} is somebody else on its disk than in its memory`);
  }
  return null;
}

// ---- services

/** S4, S5, S6 */
function servicesRun(history: CommittedHistory): Violation | null {
  for (const service of history.tables.service.values()) {
    const { mode } = service.spec;
    const violation =
      mode.kind === 'replicated'
        ? replicasRun(history, service, mode.replicas)
        : mode.kind === 'global'
          ? globalRuns(history, service)
          : mode.kind === 'replicated-job'
            ? jobCompletes(history, service, mode.totalCompletions)
            : null;
    if (violation) return violation;
  }
  for (const task of history.tables.task.values()) {
    const node = history.tables.node.get(task.nodeId);
    if (node?.spec.availability === 'drain' && isRunning(task))
      return new Violation(
        'S6 drained nodes are empty',
        `${nameOf(task)} runs on ${node.description?.hostname}, which is drained`,
      );
    if (!history.tables.service.has(task.serviceId))
      return new Violation('S2 tasks have a service', `${nameOf(task)} is still there, its service is gone`);
  }
  return null;
}

function replicasRun(history: CommittedHistory, service: Service, replicas: number): Violation | null {
  const slots = slotsOf(history, service);
  const wrong = (what: string): Violation =>
    new Violation(
      'S4 as many as asked for',
      `${service.spec.annotations.name} is to have ${replicas} replicas: ${what}`,
    );
  let filled = 0;
  for (const [slot, tasks] of slots) {
    const running = tasks.filter(isRunning);
    if (running.length > maxTasksInSlot(service)) return wrong(`${running.length} tasks run in slot ${slot}`);
    const isEmpty = running.length === 0 && !mayBeEmpty(history, service, tasks);
    // The history of an unused slot stays until the service is next reconciled.
    if (isEmpty && tasks.some(({ desiredState }) => desiredState <= COMPLETE))
      return wrong(`none runs in slot ${slot}: ${describe(tasks)}`);
    if (!isEmpty) filled++;
  }
  if (filled < replicas) return wrong(`${filled} slots are in use`);
  const running = [...slots.values()].filter((tasks) => tasks.some(isRunning)).length;
  return running > replicas ? wrong(`${running} tasks run`) : null;
}

/** A job whose tasks can complete has reached its number of completions or is still running. */
function jobCompletes(history: CommittedHistory, service: Service, total: number): Violation | null {
  const tasks = [...history.tasksOfService(service.id)].filter((task) => task.jobIteration === service.jobIteration);
  const completed = tasks.filter(({ status }) => status.state === COMPLETE).length;
  const isBusy = tasks.some(({ desiredState, status }) => desiredState <= COMPLETE && status.state !== COMPLETE);
  const { condition, maxAttempts } = service.spec.task.restart;
  // A job starts no more tasks once its restart attempts are used up.
  const isGivenUp =
    (condition === 'none' || maxAttempts > 0) &&
    tasks.some(({ status }) => status.state > RUNNING && status.state !== COMPLETE);
  if (completed >= total || isBusy || isGivenUp) return null;
  const { name } = service.spec.annotations;
  return new Violation(
    'S4 jobs',
    `job ${name} has completed ${completed} times of ${total}, and does nothing: ${describe(tasks)}`,
  );
}

function globalRuns(history: CommittedHistory, service: Service): Violation | null {
  const { name } = service.spec.annotations;
  const slots = slotsOf(history, service);
  for (const node of history.tables.node.values()) {
    const tasks = slots.get(node.id) ?? [];
    const running = tasks.filter(isRunning).length;
    const host = node.description?.hostname;
    const fits = unsatisfied(service.spec.task.placement.constraints, node) === null;
    const takesPart = node.status.state === 'ready' && node.spec.availability === 'active' && fits;
    if (running > maxTasksInSlot(service))
      return new Violation('S5 global services', `${running} tasks of ${name} run on ${host}`);
    if (
      running === 0 &&
      takesPart &&
      !(tasks.length > 0 ? mayBeEmpty(history, service, tasks) : history.wasReapedWithoutHistory(service, node))
    )
      return new Violation('S5 global services', `${name} does not run on ${host}: ${describe(tasks)}`);
    const mayStay = node.spec.availability === 'pause' && fits && node.status.state === 'ready';
    if (running > 0 && !takesPart && !mayStay && node.status.state === 'ready')
      return new Violation('S5 global services', `${name} runs on ${host}, which is not to have it`);
  }
  return null;
}

/**
 * Returns the most live tasks that a slot may have. A paused or blocked start-first update leaves two, and both may be
 * restarted.
 */
function maxTasksInSlot(service: Service): number {
  const { update, rollback } = service.spec;
  return isMidUpdate(service) && [update?.order, rollback?.order].includes('start-first') ? 2 : 1;
}

/**
 * Returns true if an update is in progress or paused. Submitting the same spec again clears the status while the update
 * continues, and then it is impossible to tell whether it is paused.
 */
export function isMidUpdate({ updateStatus, spec, previousSpec }: Service): boolean {
  if (updateStatus) return !updateStatus.state.endsWith('completed');
  return previousSpec !== null && jsonOf(spec) === jsonOf(previousSpec);
}

/** Returns true if the slot has a legitimate reason to have no running task. */
function mayBeEmpty(history: CommittedHistory, service: Service, tasks: readonly Task[]): boolean {
  if (
    isBoundToFail(history, service.spec.task) ||
    tasks.some((task) => isBoundToFail(history, task.spec) && task.desiredState <= RUNNING)
  )
    return true;
  const live = tasks.filter(({ desiredState }) => desiredState <= COMPLETE);
  const newest = newestOf(live.length > 0 ? live : tasks);
  if (!newest) return false;
  if (isOnSmallNetwork(history, newest) || isHeldByMesh(history, newest)) return true;
  // A node without enough resources rejects its tasks repeatedly, so the newest task may be new at any time.
  const node = isPerNode(service) ? history.tables.node.get(newest.nodeId) : undefined;
  if (node && whyUnfit(history, newest, node) !== null) return true;
  if (newest.desiredState <= COMPLETE && newest.status.state <= PENDING) return isUnschedulable(history, newest);
  const { condition, maxAttempts } = newest.spec.restart;
  const ended = newest.status.state > RUNNING || (newest.desiredState > COMPLETE && newest.status.state <= PENDING);
  if (!ended) return false;
  return condition === 'none' || (condition === 'on-failure' && newest.status.state === COMPLETE) || maxAttempts > 0;
}

/** Returns true if the placement rules exclude every node, or no address is left for the task. */
export function isUnschedulable(history: CommittedHistory, task: Task): boolean {
  const service = history.tables.service.get(task.serviceId);
  // A separate rule checks whether the service itself has a reason to wait.
  if (task.status.state === NEW)
    return (
      (service !== undefined && !hasEndpoint(history, service)) ||
      history.awaitingRetry.has(task.id) ||
      addressesRunOut(history, task) ||
      networkGone(history, task)
    );
  const own = history.tables.node.get(task.nodeId);
  if (own) return whyUnfit(history, task, own) !== null;
  if (isInUnequalGroup(history, task)) return true;
  return [...history.tables.node.values()].every((node) => whyUnfit(history, task, node, claimants) !== null);
}

/**
 * The scheduler filters all pending tasks of one spec version by a single one of them (`swarmkit: scheduler.go
 * scheduleTaskGroup`). A task that was allocated late has the ports of a newer spec, but waits for the other tasks'
 * ports.
 */
export function isInUnequalGroup(history: CommittedHistory, task: Task): boolean {
  return [...history.tasksOfService(task.serviceId)].some(
    (other) =>
      other.specVersion === task.specVersion &&
      other.status.state === PENDING &&
      other.nodeId === '' &&
      hostPortsOf(other).join() !== hostPortsOf(task).join(),
  );
}

/** Returns true if one of the task's networks has no free address. */
function addressesRunOut(history: CommittedHistory, task: Task): boolean {
  return task.spec.networks.some(({ target }) => {
    const network = history.tables.network.get(target);
    return network !== undefined && isSmall(network) && isFull(history, network);
  });
}

/** On a small network a task may fail because its node gets no address, which briefly frees the task's own. */
function isOnSmallNetwork({ tables }: CommittedHistory, { spec }: Task): boolean {
  return spec.networks.some(({ target }) => {
    const network = tables.network.get(target);
    return network !== undefined && isSmall(network);
  });
}

/** Tasks left by a paused update keep their ingress port open on every node, so no task can bind it as a host port. */
function isHeldByMesh({ tables }: CommittedHistory, task: Task): boolean {
  const wanted = hostPortsOf(task);
  return [...tables.task.values()]
    .filter(isRunning)
    .some(({ endpoint }) =>
      endpoint?.ports.some(
        (port) => port.publishMode === 'ingress' && wanted.includes(`${port.protocol}/${port.publishedPort}`),
      ),
    );
}

function isSmall(network: Network): boolean {
  return addressRangesOf(network).every(([first, last]) => last - first < 100);
}

/** Returns true if a task's network was removed while the service was being created, or its subnet is taken. */
function networkGone({ tables }: CommittedHistory, task: Task): boolean {
  return task.spec.networks.some(({ target }) => {
    const network = tables.network.get(target);
    return !network || (!network.allocated && subnetTaken({ tables }, network));
  });
}

/** A network gets the subnet that it asks for unless another network has it. */
export function subnetTaken({ tables }: Pick<CommittedHistory, 'tables'>, { id, spec }: Network): boolean {
  const wanted = spec.ipam?.configs.map(({ subnet }) => subnet).filter((subnet) => subnet !== '') ?? [];
  return [...tables.network.values()].some((other) =>
    other.allocated?.configs.some(
      ({ subnet }) => other.id !== id && wanted.some((one) => isIn(one, subnet) || isIn(subnet, one)),
    ),
  );
}

/**
 * A rollback may ask for a port that another service has taken since. A service's automatic port may also take one that
 * it asks for by number: with `-p 80 -p 30000:81` its tasks stay New, on a real swarm too.
 */
export function portTaken({ tables }: CommittedHistory, serviceId: string): boolean {
  const wanted = tables.service.get(serviceId)?.spec.endpoint?.ports ?? [];
  const mesh = wanted.filter(({ publishMode }) => publishMode === 'ingress');
  const held = tables.service.get(serviceId)?.endpoint?.ports ?? [];
  // An automatic port keeps the number that its target had before, even one that was asked for.
  const mayTake = ({ publishedPort, protocol, targetPort }: (typeof mesh)[number], number: number): boolean =>
    publishedPort === 0 &&
    (number >= 30_000 ||
      held.some((one) => one.publishedPort === number && one.protocol === protocol && one.targetPort === targetPort));
  if (mesh.some((asked) => mesh.some((one) => one.protocol === asked.protocol && mayTake(one, asked.publishedPort))))
    return true;
  for (const other of tables.service.values()) {
    if (other.id === serviceId) continue;
    const taken = other.endpoint?.ports.some(
      (port) =>
        port.publishMode === 'ingress' &&
        wanted.some((one) => one.publishedPort === port.publishedPort && one.protocol === port.protocol),
    );
    if (taken) return true;
  }
  return false;
}

/**
 * Returns true if the task's program fails by design, or needs a secret or config that was deleted before a rollback
 * asked for it again.
 */
function isBoundToFail({ tables }: CommittedHistory, { container }: Task['spec']): boolean {
  if ([...container.secrets, ...container.configs].some(({ id }) => !tables.secret.has(id) && !tables.config.has(id)))
    return true;
  const check = container.health?.test.join(' ') ?? '';
  const { image, command } = container;
  // Of the images that simulated users run, only nginx has curl, and only node has node.
  const lacksTool =
    (check.includes('curl') && !image.startsWith('nginx')) || (check.includes('node') && !image.startsWith('node'));
  const isServer = image.startsWith('node') && command[0] === 'node' && !/exit|missing/.test(command.join(' '));
  return image.startsWith('nosuch/') || (command.length > 0 && !isServer) || check.includes('exit 1') || lacksTool;
}

// ---- S13

function nothingStuck({ now }: Cluster, history: CommittedHistory): Violation | null {
  for (const task of history.tables.task.values()) {
    const { state } = task.status;
    const since = now - history.changedAt(task);
    if (state > RUNNING || since < STUCK) continue;
    const node = history.tables.node.get(task.nodeId);
    const lost = task.nodeId !== '' && node?.status.state !== 'ready';
    const stuck = (what: string): Violation =>
      new Violation('S13 nothing is stuck', `${nameOf(task)} ${what} for ${since / 1e6} s`);
    if (lost) continue;
    if (task.desiredState > COMPLETE) {
      if (state >= ASSIGNED || task.desiredState === REMOVE) return stuck(`is to stop, and has been in state ${state}`);
    } else if (state <= PENDING) {
      if (!isUnschedulable(history, task)) return stuck(`has a node to go to, and has been in state ${state}`);
    } else if (state < RUNNING && state !== task.desiredState) return stuck(`has been in state ${state}`);
    else if (state < RUNNING && !waitsForPredecessor(history, task)) return stuck(`has been kept in state ${state}`);
  }
  return null;
}

/** Returns true if a ready task is waiting for another task of its slot to stop. */
function waitsForPredecessor(history: CommittedHistory, task: Task): boolean {
  const service = history.tables.service.get(task.serviceId);
  return (
    service !== undefined &&
    [...history.tasksOfSlot(service, task)].some((other) => other.id !== task.id && other.status.state <= RUNNING)
  );
}

// ---- S10

function historyBounded({ now }: Cluster, history: CommittedHistory): Violation | null {
  for (const service of history.tables.service.values()) {
    const limit = historyLimitOf(history, service);
    for (const [slot, tasks] of slotsOf(history, service)) {
      // The reaper examines a slot when a task is created in it, so tasks that end later stay.
      const looked = Math.max(...tasks.map(({ meta }) => meta.createdAt));
      if (looked < history.historyLimitSetAt) continue;
      const ended = tasks.filter(
        ({ status, desiredState, meta }) =>
          meta.updatedAt <= looked && (status.state > RUNNING || (desiredState > COMPLETE && status.state < ASSIGNED)),
      );
      const most = limit + 1;
      if (ended.filter((task) => now - history.changedAt(task) > REAPED).length > most)
        return new Violation(
          'S10 history',
          `${tasks.length} tasks of ${service.spec.annotations.name}.${slot} are kept, ${limit} may be`,
        );
    }
  }
  return null;
}

// ---- S14

/** Each agent has its node's tasks and runs those that should run. */
function agentsAgree(cluster: Cluster, history: CommittedHistory): Violation | null {
  for (const machine of cluster.machines) {
    const { agent, identity } = machine.swarm.state;
    if (!agent || !identity || !history.tables.node.has(identity.nodeId)) continue;
    const violation = agentAgrees(
      history,
      machine,
      agent.tasks,
      [...history.tasksOfNode(identity.nodeId)],
      cluster.now - JUST_NOW,
    );
    if (violation) return new Violation('S14 agents run what they are told', `on ${machine.name} ${violation}`);
  }
  return null;
}

function agentAgrees(
  history: CommittedHistory,
  { runtime }: Machine,
  known: ReadonlyMap<string, TaskRun>,
  wanted: readonly Task[],
  before: Micros,
): string | null {
  const ids = new Set<string>();
  for (const task of wanted) {
    if (task.status.state < ASSIGNED) continue;
    ids.add(task.id);
    if (history.changedAt(task) > before) continue;
    const run = known.get(task.id);
    if (!run) return `the agent does not know ${nameOf(task)} in state ${task.status.state}`;
    if (run.task.desiredState !== task.desiredState)
      return `the agent wants ${nameOf(task)} ${run.task.desiredState}, not ${task.desiredState}`;
  }
  for (const [id, { task }] of known)
    if (!ids.has(id) && (history.deletedAt(id) ?? before) <= before)
      return `the agent has ${nameOf(task)}, which is not there any more`;
  const running = new Set<string>();
  for (const { taskId, state } of runtime.state.containers.values())
    if (taskId && state === 'running') running.add(taskId);
  for (const task of wanted) {
    const isResting = history.changedAt(task) <= before;
    if (isRunning(task) && !running.delete(task.id) && isResting)
      return `${nameOf(task)} is said to run, and has no container that does`;
    if (task.status.state <= RUNNING || !isResting) running.delete(task.id);
  }
  const [stray] = running;
  return stray === undefined ? null : `the container of task ${stray} runs, the task does not`;
}

// ---- N7

/** No node keeps a secret or config that its tasks no longer need. */
function filesWhereNeeded(cluster: Cluster, history: CommittedHistory): Violation | null {
  for (const { name, swarm, network } of cluster.machines) {
    const { agent, identity } = swarm.state;
    if (!agent || !identity || !history.tables.node.has(identity.nodeId)) continue;
    const own = [...history.tasksOfNode(identity.nodeId)];
    const needed = filesNeeded(own, identity.nodeId);
    const changing = own.filter((task) => history.changedAt(task) > cluster.now - JUST_NOW);
    for (const { spec } of changing)
      for (const { id } of [...spec.container.secrets, ...spec.container.configs]) needed.add(id);
    for (const id of [...Object.keys(agent.secrets), ...Object.keys(agent.configs)])
      if (!needed.has(id))
        return new Violation('N7 files only where needed', `${name} still has ${id}, which no task there needs`);
    const networks = new Set<string>();
    for (const task of own)
      if (task.status.state <= RUNNING || changing.includes(task))
        for (const { networkId } of task.networks) networks.add(networkId);
    for (const overlay of network.state.present.values())
      if (!overlay.ingress && !networks.has(overlay.id))
        return new Violation(
          'N7 networks only where needed',
          `${name} still has network ${overlay.name}, which no task there needs`,
        );
  }
  return null;
}

// ---- managers

/** Every Raft member is a manager node, and every manager node is a member. */
function membersAreManagers({ machines }: Cluster, { tables }: CommittedHistory): Violation | null {
  const leader = machines.find(({ swarm }) => swarm.manager?.isLeading)?.swarm.manager;
  if (!leader) return null;
  const members = new Set<string>();
  for (const context of leader.raftNode.raft.state.configuration.members.values())
    members.add((context as { nodeId: string }).nodeId);
  const wrong = (what: string): Violation => new Violation('N8 roles', what);
  if (members.size < leader.raftNode.raft.state.configuration.members.size)
    return wrong('one node is a member of the raft group twice');
  for (const id of members)
    if (tables.node.get(id)?.role !== 'manager') return wrong(`${id} is a member of the raft group, and no manager`);
  for (const { id, role, description, status } of tables.node.values())
    if (role === 'manager' && status.state === 'ready' && !members.has(id))
      return wrong(`${description?.hostname} is a manager, and no member of the raft group`);
  return null;
}

/**
 * If all nodes are up, no root rotation is in progress, and each node trusts the root and has a certificate signed by
 * it.
 */
function oneRoot({ machines }: Cluster, { tables }: CommittedHistory): Violation | null {
  const [swarm] = tables.cluster.values();
  const wrong = (what: string): Violation => new Violation('N8 root certificate', what);
  if (!swarm || [...tables.node.values()].some(({ status }) => status.state !== 'ready')) return null;
  if (swarm.rootRotation) return wrong('the root certificate is still being changed');
  for (const { name, swarm: node } of machines) {
    const { identity } = node.state;
    if (!identity || !tables.node.has(identity.nodeId)) continue;
    if (identity.rootCa.digest !== swarm.rootCa.digest) return wrong(`${name} trusts another root`);
    if (identity.certificate.issuer.publicKey !== swarm.rootCa.publicKey)
      return wrong(`${name} has a certificate by another root`);
  }
  return null;
}

// ---- S11

/** Updates finish: every running task matches its service's spec unless the update was paused. */
function updatesEnd(history: CommittedHistory): Violation | null {
  for (const service of history.tables.service.values()) {
    const { spec, specVersion, updateStatus } = service;
    const isPaused = updateStatus?.state.endsWith('paused') ?? isMidUpdate(service);
    const tasks = [...history.tasksOfService(service.id)];
    const waits = tasks.some((task) => task.desiredState <= RUNNING && task.status.state <= PENDING);
    if (isPaused || waits || isBoundToFail(history, spec.task)) continue;
    for (const task of tasks) {
      if (!isRunning(task)) continue;
      const node = history.tables.node.get(task.nodeId);
      const wrong = (what: string): Violation => new Violation('S11 updates end', `${nameOf(task)} runs ${what}`);
      if (node && isActive(node) && unsatisfied(spec.task.placement.constraints, node))
        return wrong(`on ${node.description?.hostname}, to which its service does not go`);
      if (task.specVersion !== specVersion && node && isActive(node) && differsFromSpec(task, service))
        return wrong(`by version ${task.specVersion}, its service is at ${specVersion}`);
    }
  }
  return null;
}

/**
 * Returns true if a task differs from its service's spec. If only the placement in the task spec changed, tasks that
 * still fit stay, even if the service's ports changed too. Differences in the client's JSON spelling are ignored.
 */
export function differsFromSpec(task: Task, { spec }: Service): boolean {
  if (specWithoutPlacement(task.spec) !== specWithoutPlacement(spec.task)) return true;
  const ports = (one: Service['spec']['endpoint'] | undefined): string =>
    JSON.stringify(one ?? { mode: 'vip', ports: [] });
  const isMoved = JSON.stringify(task.spec.placement) !== JSON.stringify(spec.task.placement);
  return !isMoved && ports(task.endpoint?.spec) !== ports(spec.endpoint);
}

function isActive({ status, spec }: Node): boolean {
  return status.state === 'ready' && spec.availability === 'active';
}

// ---- words

function isRunning({ status, desiredState }: Task): boolean {
  return status.state === RUNNING && desiredState === RUNNING;
}

/** Groups tasks by slot number, or by node for global services. */
export function slotsOf(history: CommittedHistory, service: Service): Map<number | string, Task[]> {
  const slots = new Map<number | string, Task[]>();
  for (const task of history.tasksOfService(service.id)) {
    const key = isPerNode(service) ? task.nodeId : task.slot;
    const tasks = slots.get(key);
    if (tasks) tasks.push(task);
    else slots.set(key, [task]);
  }
  return slots;
}

function newestOf(tasks: readonly Task[]): Task | undefined {
  return tasks.toSorted((a, b) => b.meta.createdAt - a.meta.createdAt || b.desiredState - a.desiredState)[0];
}

function nameOf({ serviceAnnotations, slot, id }: Task): string {
  return `task ${id} (${serviceAnnotations.name}.${slot})`;
}

function describe(tasks: readonly Task[]): string {
  if (tasks.length === 0) return 'there is no task';
  return tasks
    .map(({ id, status, desiredState }) => `${id.slice(0, 6)} is ${status.state}, wanted ${desiredState} ${status.err}`)
    .join('; ');
}

/** Returns the nodes that are eligible for a new service. */
export function eligible(history: CommittedHistory): Node[] {
  return [...history.tables.node.values()].filter(
    ({ status, spec }) => status.state === 'ready' && spec.availability === 'active',
  );
}

/** Serialises a task spec without its placement and the client's JSON spelling. */
const specWithoutPlacement = memoize((spec: Task['spec']) =>
  JSON.stringify({ ...spec, placement: null, present: null }),
);
