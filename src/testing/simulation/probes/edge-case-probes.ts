/**
 * Scripts edge cases that random runs rarely reach, on an empty swarm: health checks that flap, hang or fail at first,
 * a container that outlasts the wait for it to stop, a rollback that fails too, constraints that change under a running
 * task, updates on a dead machine, and leaders that fail with work half done. The checkers verify most outcomes, and
 * these probes assert the rest.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Node, Cluster as Swarm } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import {
  changeNode,
  create,
  isRunning,
  nodeIdOf,
  pass,
  restartLeaderWhen,
  serviceNamed,
  tasksOf,
  where,
  workerOf,
} from './lookups.ts';

const SECOND = 1_000_000;
const NANOS = 1_000_000_000;
const RUNNING = 512;
const COMPLETE = 576;
const WEB = 'nginx:1.26';
const DONE_AT_ONCE = { Image: 'alpine:3.20', Command: ['true'] };
const GLOBAL = { Mode: { Global: {} } };

/** Throws `Violation`. The caller removes the services that it leaves. */
export function probeEdgeCases(run: RunContext): void {
  const [node] = eligible(run.history);
  if (!node) return;
  create(run, 'follows-label', { Image: WEB }, where('node.labels.first==yes'), GLOBAL);
  pass(run, 1);
  changeNode(run, node, { labels: { first: 'yes', second: 'yes' } });
  createAll(run);
  spellConstraints(run, node);
  pass(run, 10);
  run.onManager({ op: 'service update', service: 'stubborn', change: { kind: 'image', image: WEB } });
  run.onManager({ op: 'service update', service: 'twice-bad', change: { kind: 'image', image: 'nosuch/image:2' } });
  run.onManager({ op: 'service update', service: 'never-0', change: { kind: 'force' } });
  outliveConstraint(run, node);
  // Run until the wait for the task that does not stop has timed out.
  pass(run, 62);
  if (tasksOf(run, 'never-0').filter(({ status }) => status.state < RUNNING).length !== 1)
    throw new Violation('S13 nothing is stuck', 'a task that never had a node was replaced, and waits still');
  expectEnded(run, 'flaps', false);
  expectEnded(run, 'hangs', true);
  expectEnded(run, 'starts-slowly', true);
  const state = serviceNamed(run, 'twice-bad')?.updateStatus?.state;
  // The rollback has nothing to do if the failed task was already restarted with the previous spec.
  if (state !== 'rollback_paused' && state !== 'rollback_completed')
    throw new Violation('S11 update status', `the rollback of twice-bad cannot succeed, and its status is ${state}`);
  loseAssignment(run);
  updateOnDeadMachine(run);
  leaveWorkHalfDone(run);
  runJobAgain(run);
}

/**
 * A worker leaves, restarts and tries to rejoin with a token that was rotated meanwhile. Then it joins, drained, with
 * the new token. Throws `Violation`.
 */
export function joinWithOldToken(run: RunContext): void {
  const [worker, leader] = [workerOf(run), run.leader()];
  const [swarm] = run.history.tables.cluster.values();
  if (!worker || !leader || !swarm) return;
  run.driver.command(worker.name, { op: 'swarm leave', machine: worker.name, force: false });
  run.onManager({ op: 'token rotate', role: 'Worker' });
  pass(run, 3);
  run.driver.fault({ kind: 'daemon-restart', machine: worker.name });
  pass(run, 5);
  if (nodeIdOf(worker) !== '')
    throw new Violation('N8 disks forget', `${worker.name} has left, and is in the swarm again after a restart`);
  if (worker.hardwareState.disk.durable['agent.tasks'])
    throw new Violation('N8 disks forget', `${worker.name} has left, and keeps its tasks`);
  joinUnreachable(run, worker, swarm);
  const join = ({ joinTokens }: Swarm): void => {
    const RemoteAddrs = [`${leader.hardwareState.address}:2377`];
    const body = { ListenAddr: '0.0.0.0:2377', RemoteAddrs, JoinToken: joinTokens.worker, Availability: 'drain' };
    run.driver.request(worker.name, { method: 'POST', path: '/swarm/join', body });
    run.advance(run.cluster.now + 20 * SECOND, () => worker.swarm.state.localState !== 'pending');
    pass(run, 1);
  };
  join(swarm);
  join(run.history.tables.cluster.get(swarm.id)!);
  const availability = run.history.tables.node.get(nodeIdOf(worker))?.spec.availability;
  if (availability !== 'drain')
    throw new Violation('S6 drained nodes are empty', `${worker.name} joins as drained, and is ${availability}`);
}

/** Joining an address that does not respond fails after 20 s. `moby: daemon/cluster/swarm.go swarmConnectTimeout` */
function joinUnreachable(run: RunContext, { name }: Machine, { joinTokens }: Swarm): void {
  const body = { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['192.168.99.250:2377'], JoinToken: joinTokens.worker };
  let status: number | undefined;
  run.driver.request(name, { method: 'POST', path: '/swarm/join', body }, (response) => {
    status = response?.status;
  });
  pass(run, 21);
  if (status === undefined || status < 400)
    throw new Violation('A7 what cannot be is refused', `a join where nobody is gets the answer ${status}`);
  run.driver.command(name, { op: 'swarm leave', machine: name, force: true });
  pass(run, 2);
}

function createAll(run: RunContext): void {
  create(run, 'flaps', checked('if test -f /tmp/x; then rm /tmp/x; else touch /tmp/x; exit 1; fi'));
  create(run, 'hangs', checked('sleep 2'));
  create(run, 'starts-slowly', checked('exit 1', { StartPeriod: 12 * NANOS, Retries: 3 }));
  create(run, 'stubborn', { Image: 'alpine:3.20', Command: ['sleep', '1000'], StopGracePeriod: 80 * NANOS });
  create(run, 'moves-on', { Image: WEB }, where('node.labels.first==yes'));
  const turnsBack = { Parallelism: 1, FailureAction: 'rollback', Monitor: NANOS };
  const RestartPolicy = { Condition: 'any', Delay: 5 * NANOS };
  const configs = { UpdateConfig: turnsBack, RollbackConfig: turnsBack };
  create(run, 'twice-bad', { Image: 'nosuch/image:1' }, { RestartPolicy }, configs);
}

/**
 * Covers constraint keys and spellings that are never generated together: one service whose constraints all match, and
 * one service per constraint that matches no node.
 */
function spellConstraints(run: RunContext, { status, description }: Node): void {
  const holding = [
    `node.ip==${status.address}`,
    'node.ip!=10.0.0.0/8',
    `Node.Hostname == ${description!.hostname.toUpperCase()}`,
    'node.platform.os==linux',
    'node.platform.arch!=arm64',
    'node.labels.absent!=x',
  ];
  create(run, 'all-hold', DONE_AT_ONCE, where(...holding), { Mode: { GlobalJob: {} } });
  for (const [i, never] of ['node.unknown!=x', 'node.ip!=192.168.99.0/24', 'node.labels.FIRST==yes'].entries())
    create(run, `never-${i}`, { Image: WEB }, where(never));
}

function checked(test: string, more: object = {}): object {
  const Healthcheck = { Test: ['CMD-SHELL', test], Interval: 3 * NANOS, Timeout: NANOS, Retries: 2, ...more };
  return { Image: WEB, Healthcheck };
}

/**
 * A task stays when its service switches to another label that its node has. The new label applies from then on, except
 * while the node is paused.
 */
function outliveConstraint(run: RunContext, node: Node): void {
  const change = { kind: 'constraints', constraints: ['node.labels.second==yes'] } as const;
  run.onManager({ op: 'service update', service: 'moves-on', change });
  pass(run, 3);
  changeNode(run, node, { labels: { first: 'no' } });
  changeNode(run, node, { availability: 'pause', labels: { second: 'no' } });
  pass(run, 1);
  if (!tasksOf(run, 'moves-on').some(isRunning))
    throw new Violation('S9 healthy tasks go on', 'moves-on had no reason to stop, and does not run');
  changeNode(run, node, { availability: 'active' });
}

/**
 * A worker is briefly disconnected just as a task is assigned to it. It misses no heartbeat, and the task still runs.
 */
function loseAssignment(run: RunContext): void {
  const worker = workerOf(run);
  if (!worker) return;
  run.driver.fault({ kind: 'cable-cut', machine: worker.name });
  create(run, 'unheard', { Image: WEB }, where(`node.hostname==${worker.name}`));
  pass(run, 0.5);
  run.driver.fault({ kind: 'cable-mend', machine: worker.name });
  pass(run, 20);
  if (!tasksOf(run, 'unheard').some(isRunning))
    throw new Violation('S14 agents are told all', `${worker.name} has missed a task, and is not told again`);
}

/** The replacement for a task on a powered-off machine waits until that node is marked down. */
function updateOnDeadMachine(run: RunContext): void {
  const worker = workerOf(run);
  if (!worker) return;
  create(run, 'stranded', { Image: WEB }, where(`node.hostname==${worker.name}`));
  pass(run, 5);
  run.driver.fault({ kind: 'power-off', machine: worker.name });
  run.onManager({ op: 'service update', service: 'stranded', change: { kind: 'force' } });
  pass(run, 24);
  run.driver.fault({ kind: 'power-on', machine: worker.name });
  pass(run, 10);
}

/**
 * The leader loses power just after a service is removed and a job is created, so its successor has to finish both. A
 * task on its machine is still waiting to become healthy.
 */
function leaveWorkHalfDone(run: RunContext): void {
  create(run, 'half-removed', { Image: WEB }, where('node.labels.first==never'));
  create(run, 'half-started', checked('true', { Interval: 600 * NANOS }), {}, GLOBAL);
  pass(run, 3);
  run.onManager({ op: 'service rm', service: 'half-removed' });
  restartLeaderWhen(run, () => !serviceNamed(run, 'half-removed'));
  const door = { EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8095 }] } };
  create(run, 'half-allocated', { Image: WEB }, {}, { ...door, Mode: { Replicated: { Replicas: 0 } } });
  restartLeaderWhen(run, () => serviceNamed(run, 'half-allocated') !== undefined);
  create(run, 'half-begun', DONE_AT_ONCE, {}, { Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } });
  restartLeaderWhen(run, () => serviceNamed(run, 'half-begun') !== undefined);
}

/** A replicated job keeps its completed tasks in its history when it runs again. */
function runJobAgain(run: RunContext): void {
  const done = tasksOf(run, 'half-begun').find(({ status }) => status.state === COMPLETE);
  run.onManager({ op: 'service update', service: 'half-begun', change: { kind: 'force' } });
  pass(run, 3);
  if (done && !run.history.tables.task.has(done.id))
    throw new Violation('S10 history', 'a job is run again, and what it had completed is forgotten');
}

/** Asserts whether the health check has ended a service's only task. */
function expectEnded(run: RunContext, name: string, hasEnded: boolean): void {
  const state = tasksOf(run, name)[0]?.status.state;
  if (state === undefined || state > RUNNING !== hasEnded)
    throw new Violation('H1 health is what probes say', `the task of ${name} is in state ${state}`);
}
