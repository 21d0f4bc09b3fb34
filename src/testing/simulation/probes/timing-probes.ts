/**
 * Probes timing that convergence alone would not reveal. A start-first update stops each old task before it takes the
 * next slot, failures stop an update at once, a crash loop follows its restart delay, and a global job drops its
 * previous run.
 * Source: `docker service create --help` (update-order, update-monitor, restart-delay), `design/orchestrators.md`.
 */
import type { Node } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { containerOf, create, isRunning, machineOf, pass, serviceNamed, tasksOf, where } from './lookups.ts';

const NANOS = 1_000_000_000;
const WEB = { Image: 'nginx:1.26' };
const EVERY_FIVE = { RestartPolicy: { Condition: 'any', Delay: 5 * NANOS } };

/** Needs an empty swarm. Throws `Violation`. The caller removes the services that it leaves. */
export function probeTiming(run: RunContext): void {
  const [node] = eligible(run.history);
  if (!node) return;
  startFirst(run, node);
  failWhileMonitored(run, node);
  crashLoop(run);
  rerunGlobalJob(run, node);
}

/** Between the updates of two slots out of three, no slot has two tasks. */
function startFirst(run: RunContext, node: Node): void {
  const UpdateConfig = { Parallelism: 1, Delay: 60 * NANOS, Order: 'start-first' };
  create(run, 'one-by-one', WEB, on(node), { UpdateConfig, Mode: { Replicated: { Replicas: 3 } } });
  pass(run, 10);
  run.onManager({ op: 'service update', service: 'one-by-one', change: { kind: 'force' } });
  pass(run, 6);
  const tasks = tasksOf(run, 'one-by-one');
  const running = tasks.filter(isRunning).length;
  if (tasks.length !== 4 || running !== 3)
    throw new Violation('S11 start-first', `one slot of three is updated, and ${running} of ${tasks.length} tasks run`);
}

/** An update's only new task is rejected, or runs and is killed, long before the monitor period ends. */
function failWhileMonitored(run: RunContext, node: Node): void {
  const UpdateConfig = { Parallelism: 1, Monitor: 300 * NANOS, FailureAction: 'pause' };
  const names = ['fails-at-once', 'fails-later'] as const;
  for (const name of names) create(run, name, WEB, on(node), { UpdateConfig });
  pass(run, 3);
  run.onManager({ op: 'service update', service: names[0], change: { kind: 'image', image: 'nosuch/image:3' } });
  run.onManager({ op: 'service update', service: names[1], change: { kind: 'force' } });
  pass(run, 8);
  const container = containerOf(run, tasksOf(run, names[1]).find(isRunning)?.id)?.id ?? '';
  run.driver.fault({ kind: 'container-crash', machine: machineOf(run, node.id).name, container, exitCode: 1 });
  pass(run, 2);
  for (const name of names) {
    const state = serviceNamed(run, name)?.updateStatus?.state;
    if (state !== 'paused')
      throw new Violation('S11 failures stop an update', `the new task of ${name} has failed, and it is ${state}`);
  }
}

/**
 * A task that is rejected during its restart delay is replaced when that delay ends. A job's tasks have a delay too.
 */
function crashLoop(run: RunContext): void {
  const job = { Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } };
  create(run, 'never-pulled', { Image: 'nosuch/image:4' }, EVERY_FIVE);
  create(run, 'never-done', { Image: 'nginx:1.26', Command: ['false'] }, EVERY_FIVE, job);
  const made = new Map(['never-pulled', 'never-done'].map((name) => [name, new Set<string>()]));
  // Poll, because the reaper may trim the task history.
  for (let look = 0; look < 56; look++) {
    pass(run, 0.25);
    for (const [name, ids] of made) for (const { id } of tasksOf(run, name)) ids.add(id);
  }
  for (const [name, { size }] of made)
    if (size < 2 || size > 4)
      throw new Violation('S12 restart delay', `${name} has had ${size} tasks in 14 s, with a delay of 5 s`);
}

/** A global job's previous tasks are removed when it runs again. */
function rerunGlobalJob(run: RunContext, node: Node): void {
  create(run, 'each-once', { ...WEB, Command: ['true'] }, on(node), { Mode: { GlobalJob: {} } });
  pass(run, 3);
  const before = tasksOf(run, 'each-once');
  run.onManager({ op: 'service update', service: 'each-once', change: { kind: 'force' } });
  pass(run, 3);
  if (before.some(({ id }) => run.history.tables.task.has(id)))
    throw new Violation('S10 history', 'a global job is run again, and keeps its tasks of before');
}

function on({ id }: Node): object {
  return where(`node.id==${id}`);
}
