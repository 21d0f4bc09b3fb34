/**
 * What comes right in the end, but has to at its time: an update that starts first lets go of each old task before it takes the next, failures
 * stop an update as they happen, what fails again and again does so at the pace of its delay, and a global job forgets its last run.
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

/** For a swarm that has been cleared. Throws `Violation`. Leaves its services to be cleared. */
export function probePace(run: RunContext): void {
  const [node] = eligible(run.history);
  if (!node) return;
  startFirst(run, node);
  failWhileWatched(run, node);
  failAgainAndAgain(run);
  rerunGlobalJob(run, node);
}

/** Between two slots of three, no slot has two tasks. */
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

/** The one new task of an update is rejected, or runs and is killed, long before the watch is over. */
function failWhileWatched(run: RunContext, node: Node): void {
  const UpdateConfig = { Parallelism: 1, Monitor: 300 * NANOS, FailureAction: 'pause' };
  const names = ['fails-at-once', 'fails-later'] as const;
  for (const name of names) create(run, name, WEB, on(node), { UpdateConfig });
  pass(run, 3);
  run.onManager({ op: 'service update', service: names[0], change: { kind: 'image', image: 'nosuch/image:3' } });
  run.onManager({ op: 'service update', service: names[1], change: { kind: 'force' } });
  pass(run, 8);
  const container = containerOf(run, tasksOf(run, names[1]).find(isRunning)?.id)?.id ?? '';
  run.hand.fault({ kind: 'container-crash', machine: machineOf(run, node.id).name, container, exitCode: 1 });
  pass(run, 2);
  for (const name of names) {
    const state = serviceNamed(run, name)?.updateStatus?.state;
    if (state !== 'paused')
      throw new Violation('S11 failures stop an update', `the new task of ${name} has failed, and it is ${state}`);
  }
}

/** A task that is rejected while it waits for its start is replaced when that wait is over; a job's task has a delay as any other. */
function failAgainAndAgain(run: RunContext): void {
  const job = { Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } };
  create(run, 'never-pulled', { Image: 'nosuch/image:4' }, EVERY_FIVE);
  create(run, 'never-done', { Image: 'nginx:1.26', Command: ['false'] }, EVERY_FIVE, job);
  const made = new Map(['never-pulled', 'never-done'].map((name) => [name, new Set<string>()]));
  // The history is not to be counted on.
  for (let look = 0; look < 56; look++) {
    pass(run, 0.25);
    for (const [name, ids] of made) for (const { id } of tasksOf(run, name)) ids.add(id);
  }
  for (const [name, { size }] of made)
    if (size < 2 || size > 4)
      throw new Violation('S12 restart delay', `${name} has had ${size} tasks in 14 s, with a delay of 5 s`);
}

/** What a global job has done before goes when it is run again. */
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
