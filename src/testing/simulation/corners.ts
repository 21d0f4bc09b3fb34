/**
 * Corners of a service's life that take minutes of luck to reach by dice, played on a swarm that has been cleared: health checks that
 * flap, hang or fail at first, a container that does not stop for longer than anybody waits, a rollback that fails too, constraints that
 * change under a task that stays, updates on a dead machine, leaders that go with work half done.
 * Most of what must come of it the checkers know; outcomes that they cannot know are asked for here.
 */
import type { Machine } from '../../engine/machine.ts';
import type { Node } from '../../engine/store/objects.ts';
import { eligible } from '../checkers/rest-checker.ts';
import { Violation } from '../checkers/violation.ts';
import type { Run } from '../simulation.ts';
import { changeNode, isRunning, serviceNamed, tasksOf } from './named.ts';

const SECOND = 1_000_000;
const NANOS = 1_000_000_000;
const RUNNING = 512;
const REMOVE = 800;
const WEB = 'nginx:1.26';

/** Throws `Violation`. Leaves its services to be cleared. */
export function visitCorners(run: Run): void {
  const [node] = eligible(run.history);
  if (!node) return;
  const Placement = { Constraints: ['node.labels.first==yes'] };
  create(run, 'follows-label', { Image: WEB }, { Placement }, { Mode: { Global: {} } });
  pass(run, 1);
  changeNode(run, node, { labels: { first: 'yes', second: 'yes' } });
  createAll(run);
  pass(run, 10);
  run.onManager({ op: 'service update', service: 'stubborn', change: { kind: 'image', image: WEB } });
  run.onManager({ op: 'service update', service: 'twice-bad', change: { kind: 'image', image: 'nosuch/image:2' } });
  outliveConstraint(run, node);
  // Until the task that does not stop is waited for no longer.
  pass(run, 62);
  expectEnded(run, 'flaps', false);
  expectEnded(run, 'hangs', true);
  expectEnded(run, 'starts-slowly', true);
  const state = serviceNamed(run, 'twice-bad')?.updateStatus?.state;
  // It has nothing to do if the task that failed was restarted by the spec before.
  if (state !== 'rollback_paused' && state !== 'rollback_completed')
    throw new Violation('S11 update status', `the rollback of twice-bad cannot succeed, and its status is ${state}`);
  updateOnDeadMachine(run);
  removeAsLeadersGo(run);
}

/** A worker leaves, and tries to come back with a token that was rotated meanwhile. */
export function joinWithOldToken(run: Run): void {
  const [worker, leader] = [workerOf(run), run.leader()];
  const [swarm] = run.history.tables.cluster.values();
  if (!worker || !leader || !swarm) return;
  run.hand.command(worker.name, { op: 'swarm leave', machine: worker.name, force: false });
  run.onManager({ op: 'token rotate', role: 'Worker' });
  pass(run, 3);
  const body = {
    ListenAddr: '0.0.0.0:2377',
    RemoteAddrs: [`${leader.hardwareState.address}:2377`],
    JoinToken: swarm.joinTokens.worker,
  };
  run.hand.request(worker.name, { method: 'POST', path: '/swarm/join', body });
  pass(run, 3);
}

function createAll(run: Run): void {
  const checked = (test: string, more: object = {}): object => ({
    Image: WEB,
    Healthcheck: { Test: ['CMD-SHELL', test], Interval: 3 * NANOS, Timeout: NANOS, Retries: 2, ...more },
  });
  create(run, 'flaps', checked('if test -f /tmp/x; then rm /tmp/x; else touch /tmp/x; exit 1; fi'));
  create(run, 'hangs', checked('sleep 2'));
  create(run, 'starts-slowly', checked('exit 1', { StartPeriod: 12 * NANOS, Retries: 3 }));
  create(run, 'stubborn', { Image: 'alpine:3.20', Command: ['sleep', '1000'], StopGracePeriod: 80 * NANOS });
  create(run, 'moves-on', { Image: WEB }, { Placement: { Constraints: ['node.labels.first==yes'] } });
  const turnsBack = { Parallelism: 1, FailureAction: 'rollback', Monitor: NANOS };
  const RestartPolicy = { Condition: 'any', Delay: 5 * NANOS };
  const configs = { UpdateConfig: turnsBack, RollbackConfig: turnsBack };
  create(run, 'twice-bad', { Image: 'nosuch/image:1' }, { RestartPolicy }, configs);
}

/** One replica, which is not restarted unless `task` says so. */
function create(run: Run, Name: string, ContainerSpec: object, task: object = {}, more: object = {}): void {
  const TaskTemplate = { ContainerSpec, RestartPolicy: { Condition: 'none' }, ...task };
  const spec = { Name, TaskTemplate, Mode: { Replicated: { Replicas: 1 } }, ...more };
  run.onManager({ op: 'service create', wish: { spec } });
}

/** A task stays when its service asks for another label that its node has, and goes by that one from then on, but not while it is paused. */
function outliveConstraint(run: Run, node: Node): void {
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

/** The replacements of two updates wait for tasks on a machine without power: one from before its node is down, one from after. */
function updateOnDeadMachine(run: Run): void {
  const worker = workerOf(run);
  if (!worker) return;
  const Placement = { Constraints: [`node.hostname==${worker.name}`] };
  for (const name of ['before-down', 'after-down']) create(run, name, { Image: WEB }, { Placement });
  pass(run, 5);
  run.hand.fault({ kind: 'power-off', machine: worker.name });
  run.onManager({ op: 'service update', service: 'before-down', change: { kind: 'force' } });
  pass(run, 18);
  run.onManager({ op: 'service update', service: 'after-down', change: { kind: 'force' } });
  pass(run, 8);
  run.hand.fault({ kind: 'power-on', machine: worker.name });
  pass(run, 10);
}

/** The leader's daemon is restarted in the very moment that a service is gone, and that a task is fit to be deleted: others have to finish. */
function removeAsLeadersGo(run: Run): void {
  const nowhere = { Placement: { Constraints: ['node.labels.first==never'] } };
  for (const name of ['half-removed', 'half-scaled']) create(run, name, { Image: WEB }, nowhere);
  pass(run, 1);
  run.onManager({ op: 'service rm', service: 'half-removed' });
  restartLeaderWhen(run, () => !serviceNamed(run, 'half-removed'));
  run.onManager({ op: 'service update', service: 'half-scaled', change: { kind: 'replicas', replicas: 0 } });
  restartLeaderWhen(run, () => tasksOf(run, 'half-scaled').some(({ desiredState }) => desiredState === REMOVE));
}

/** And waits until the swarm has had a leader for a while. */
function restartLeaderWhen(run: Run, isTime: () => boolean): void {
  run.advance(run.cluster.now + SECOND, isTime);
  const leader = run.leader();
  if (leader) run.hand.fault({ kind: 'daemon-restart', machine: leader.name });
  run.advance(run.cluster.now + 120 * SECOND, () => run.leader() !== undefined);
  pass(run, 10);
}

/** The machine of a worker that takes tasks. */
function workerOf({ cluster, history }: Run): Machine | undefined {
  const workers = eligible(history).filter(({ role }) => role === 'worker');
  return cluster.machines.find(({ swarm }) => workers.some(({ id }) => id === swarm.state.identity?.nodeId));
}

/** Whether its health check has put an end to the one task of a service. */
function expectEnded(run: Run, name: string, hasEnded: boolean): void {
  const state = tasksOf(run, name)[0]?.status.state;
  if (state === undefined || state > RUNNING !== hasEnded)
    throw new Violation('H1 health is what probes say', `the task of ${name} is in state ${state}`);
}

function pass(run: Run, seconds: number): void {
  run.advance(run.cluster.now + seconds * SECOND);
}
