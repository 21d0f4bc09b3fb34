/**
 * S1, S14 on the machines: follows each task through its states on the agent, before any manager is told. No state is
 * skipped or undone. A task starts only when that is desired and runs only when healthy. A task reported as ended has
 * ended, and an agent stops a task only when told to.
 * Source: `design/task_model.md`, `docker service create --help` (health checks, stop grace period).
 */

import type { TaskRun } from '../../engine/agent/agent.ts';
import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { EventOf, Micros, TraceEvent } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { containerMismatch } from './container-rules.ts';
import { taskViolation } from './task-checker.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const STARTING = 448;
const RUNNING = 512;
const COMPLETE = 576;
const SHUTDOWN = 640;
const FAILED = 704;

/** The delay between removing a task from the load balancers and signalling its container. */
const DRAIN = 2 * SECOND;
const DEFAULT_GRACE = 10 * SECOND;
/** Time for an agent to cancel its current operation on a task and begin the next. */
const TO_BEGIN = SECOND;

/** The allowed successors of each task state. */
const NEXT: Readonly<Record<number, readonly number[]>> = {
  /* assigned */ 192: [256, SHUTDOWN],
  /* accepted */ 256: [320, SHUTDOWN],
  /* preparing */ 320: [384, 768, SHUTDOWN],
  /* ready */ 384: [448, SHUTDOWN],
  /* starting */ 448: [RUNNING, 704, SHUTDOWN],
  /* running */ 512: [576, 704, SHUTDOWN],
};

export class AgentChecker implements HistoryListener {
  private readonly cluster: Cluster;
  /** The last state of each task, per incarnation of its agent. */
  private readonly last = new WeakMap<object, Map<string, number>>();
  private readonly history: CommittedHistory;
  /** Tasks that are enabled in their own machine's load balancers. */
  private readonly serving = new Set<string>();
  /** When tasks were taken out of the load balancers. */
  private readonly withdrawn = new Map<string, Micros>();
  /** When tasks were told to stop or deleted. A container can outlive its task. */
  private readonly toldToStopAt = new Map<string, Micros>();
  /** When tasks were first found unhealthy. */
  private readonly firstUnhealthyAt = new Map<string, Micros>();
  /** When each container was first seen unhealthy on a running daemon. */
  private unhealthy = new Map<string, Micros>();
  /** When the agent first knew that each running container must stop. */
  private ending = new Map<string, Micros>();
  /** The data of every secret and config that has ever existed. */
  private readonly fileData = new Map<string, string | null>();
  /** Task containers that have ever started. */
  private readonly everStarted = new Set<string>();
  /** Agents whose nodes have begun to leave. */
  private readonly leaving = new WeakSet<object>();
  private crashed = Number.NEGATIVE_INFINITY;
  /** The daemon that was stopped last. */
  private stoppedDaemon = { machine: '', at: Number.NEGATIVE_INFINITY };
  private nextCheck: Micros = 0;
  private violation: Violation | null = null;

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
    const { kernel } = cluster;
    kernel.onEventOf('input.fault', ({ data }) => {
      if (data.kind === 'container-crash') this.crashed = cluster.now;
    });
    kernel.onEventOf('daemon.stopped', ({ machine = '' }) => {
      this.stoppedDaemon = { machine, at: cluster.now };
    });
    kernel.onEventOf('endpoint.disabled', (event) => {
      this.serving.delete(taskOf(event));
      this.withdrawn.set(taskOf(event), cluster.now);
    });
    kernel.onEventOf('container.health', (event) => {
      if (event.data.status === 'unhealthy' && !this.firstUnhealthyAt.has(taskOf(event)))
        this.firstUnhealthyAt.set(taskOf(event), cluster.now);
    });
    // If everything else was frozen too, no event ran and no check saw the freeze.
    kernel.onEventOf('daemon.resumed', () => {
      for (const since of [this.ending, this.unhealthy]) since.clear();
    });
    kernel.onEventOf('swarm.leave', ({ machine = '' }) => {
      const leaver = cluster.machine(machine)?.swarm.state.agent;
      if (leaver) this.leaving.add(leaver);
    });
    // Record the violation now and throw it after the event, so that it does not unwind through the engine.
    kernel.onEventOf('agent.task', (event) => (this.violation ??= this.stepped(event)));
    kernel.onEventOf('container.exited', (event) => (this.violation ??= this.exited(event)));
    kernel.onEventOf('container.started', (event) => (this.violation ??= this.started(event)));
    kernel.onEventOf('endpoint.enabled', (event) => (this.violation ??= this.enabled(event)));
    kernel.onEventOf('volume.removed', (event) => (this.violation ??= lostVolume(event)));
  }

  after({ changes, at }: CommittedEntry): void {
    for (const { action, id, object } of changes) {
      if (object.kind === 'secret' || object.kind === 'config')
        this.fileData.set(object.id, object.spec.templating ? null : object.spec.data);
      const mustStop = object.kind === 'task' && (action === 'remove' || object.desiredState >= SHUTDOWN);
      if (mustStop && !this.toldToStopAt.has(id)) this.toldToStopAt.set(id, at);
    }
  }

  /** Call after every event. */
  observe(): void {
    if (this.violation) throw this.violation;
    if (this.cluster.now < this.nextCheck) return;
    this.nextCheck = this.cluster.now + SECOND;
    this.checkUnhealthy();
    this.checkStopDeadlines();
  }

  private started(event: TraceEvent): Violation | null {
    const machine = this.cluster.machine(event.machine ?? '');
    const task = machine?.swarm.state.agent?.tasks.get(taskOf(event))?.task;
    const container = task && machine.runtime.ofTask(task.id);
    if (container && this.everStarted.has(container.id))
      return taskViolation('S1 task states', task, 'has ended, and its container is started again');
    if (container) this.everStarted.add(container.id);
    const image = container && machine.runtime.images.ofContainer(container);
    const what = container && containerMismatch(task, container.config, image, machine.name, this.fileData);
    return what ? taskViolation('S14 containers are as asked', task, what) : null;
  }

  /** DNS and load balancers may lead to a task only once it is healthy. */
  private enabled(event: TraceEvent): Violation | null {
    this.serving.add(taskOf(event));
    const container = this.cluster.machine(event.machine ?? '')?.runtime.ofTask(taskOf(event));
    if (!container?.config.health || container.state === 'exited' || container.health.status === 'healthy') return null;
    const { name } = container.config;
    return new Violation(
      'N4 only healthy tasks run',
      `${name} gets requests, its health is ${container.health.status}`,
    );
  }

  // ---- stopping

  /**
   * Checks that a container stopped by its agent got time to leave the load balancers and then its grace period. A
   * daemon that shuts down stops its containers itself, without waiting for load balancers.
   */
  private exited(event: EventOf<'container.exited'>): Violation | null {
    const { now } = this.cluster;
    const run = this.cluster.machine(event.machine ?? '')?.swarm.state.agent?.tasks.get(taskOf(event));
    if (!run || now - this.crashed < SECOND || !this.history.hasCorrectClocks) return null;
    if (this.stoppedDaemon.machine === event.machine && this.stoppedDaemon.at === now) return null;
    const { task } = run;
    // An unhealthy task's grace period begins before any manager knows about it.
    const stopped = Math.min(
      this.toldToStopAt.get(task.id) ?? Infinity,
      this.firstUnhealthyAt.get(task.id) ?? Infinity,
    );
    const grace = task.spec.container.stopGracePeriod ?? DEFAULT_GRACE;
    if (event.data.exitCode === 137 && stopped <= now && now - stopped < grace)
      return taskViolation(
        'S14 tasks have time to stop',
        task,
        `is killed ${(now - stopped) / 1e6} s after it was told to stop`,
      );
    const withdrawn = this.withdrawn.get(task.id);
    const endsByItself = task.spec.container.command.length > 0;
    if (withdrawn === undefined || endsByItself || now - withdrawn >= DRAIN) return null;
    return taskViolation(
      'N4 requests drain before a task stops',
      task,
      `ends ${(now - withdrawn) / 1e6} s after it was out of the load balancers`,
    );
  }

  /** Checks that containers have exited or been killed by the end of their grace period. */
  private checkStopDeadlines(): void {
    const { now, machines, kernel } = this.cluster;
    const seen = new Map<string, Micros>();
    for (const { name, runtime, swarm } of machines) {
      if (!swarm.state.agent || kernel.isFrozen(name) || !this.history.hasCorrectClocks) continue;
      for (const container of runtime.state.containers.values()) {
        const held = container.state === 'running' && swarm.state.agent.tasks.get(container.taskId ?? '');
        if (!held || !(held.removing || held.task.desiredState >= SHUTDOWN)) continue;
        const { task } = held;
        if ((held.removing || held.operation === 'shutdown') && this.serving.has(task.id))
          throw taskViolation(
            'N4 requests drain before a task stops',
            task,
            'is being stopped, and still gets requests',
          );
        const key = `${name} ${container.id}`;
        const since = this.ending.get(key) ?? now;
        seen.set(key, since);
        if (now - since > TO_BEGIN + DRAIN + container.config.stopGrace + 3 * SECOND)
          throw taskViolation(
            'S14 tasks end in time',
            task,
            `runs on ${name}, and is to stop since ${(now - since) / SECOND} s`,
          );
      }
    }
    this.ending = seen;
  }

  /** Checks that unhealthy containers are stopped, so that they can be replaced. */
  private checkUnhealthy(): void {
    const { now, machines, kernel } = this.cluster;
    const seen = new Map<string, Micros>();
    for (const { name, runtime, swarm } of machines) {
      if (!swarm.state.agent || kernel.isFrozen(name) || !this.history.hasCorrectClocks) continue;
      for (const { id, taskId, state, health, config } of runtime.state.containers.values()) {
        if (!taskId || state !== 'running' || health.status !== 'unhealthy') continue;
        const since = this.unhealthy.get(id) ?? now;
        seen.set(id, since);
        const task = this.history.tables.task.get(taskId);
        if (task && now - since > DRAIN + config.stopGrace + 5 * SECOND)
          throw taskViolation(
            'N4 unhealthy tasks end',
            task,
            `runs on ${name}, and has been unhealthy for ${(now - since) / SECOND} s`,
          );
      }
    }
    this.unhealthy = seen;
  }

  private stepped({ machine: name, objects }: TraceEvent): Violation | null {
    const machine = this.cluster.machine(name ?? '');
    const incarnation = machine?.swarm.state.agent;
    const id = taskOf({ objects });
    const run = incarnation?.tasks.get(id);
    if (!machine || !incarnation || !run) return null;
    if (this.leaving.has(incarnation) && run.status.state <= RUNNING)
      return taskViolation('S14 who leaves runs nothing', run.task, `is brought on by ${name}, which leaves`);
    let states = this.last.get(incarnation);
    if (!states) this.last.set(incarnation, (states = new Map()));
    const before = states.get(id) ?? null;
    states.set(id, run.status.state);
    return wrongStep(run, before) ?? wrongContainer(machine, run);
  }
}

function taskOf({ objects }: Pick<TraceEvent, 'objects'>): string {
  return objects.find((object) => object.startsWith('task:'))?.slice('task:'.length) ?? '';
}

/** Simulated users never remove volumes, and Swarm removes only anonymous ones. */
function lostVolume({ machine, data }: EventOf<'volume.removed'>): Violation | null {
  const name = data.volume;
  return name.length === 64 ? null : new Violation('V1 named volumes stay', `${name} is removed from ${machine}`);
}

function wrongStep({ task, status: { state } }: TaskRun, before: number | null): Violation | null {
  const wrong = (what: string): Violation => taskViolation('S1 task states', task, what);
  if (before !== null && !NEXT[before]?.includes(state)) return wrong(`goes from state ${before} to ${state}`);
  if (state >= STARTING && state <= RUNNING && task.desiredState < RUNNING)
    return wrong(`starts, though no more than state ${task.desiredState} is wanted`);
  if (state === SHUTDOWN && task.desiredState < SHUTDOWN)
    return taskViolation('S9 healthy tasks go on', task, 'is stopped by its agent, which was not told to');
  return null;
}

function wrongContainer({ runtime, name }: Machine, { task, status }: TaskRun): Violation | null {
  if (task.spec.attachment) return null;
  const { state } = status;
  const container = runtime.ofTask(task.id);
  const runs = container?.state === 'running';
  if (state === RUNNING && (!container || container.startedAt === null))
    return taskViolation('S14 agents tell what is', task, `is said to run on ${name}, and does not`);
  if (state > RUNNING && runs)
    return taskViolation('S14 agents tell what is', task, `is said to have ended on ${name}, and runs`);
  if (state === COMPLETE && container && container.exitCode !== 0)
    return taskViolation(
      'S14 agents tell what is',
      task,
      `is said to have ended well on ${name}, with code ${container.exitCode}`,
    );
  if (
    state === FAILED &&
    container?.state === 'exited' &&
    container.exitCode === 0 &&
    container.health.status !== 'unhealthy'
  )
    return taskViolation('S14 agents tell what is', task, `is said to have failed on ${name}, and has ended well`);
  if (state === FAILED && container?.state === 'exited' && status.container?.exitCode !== container.exitCode)
    return taskViolation('S14 agents tell what is', task, `has ended with ${container.exitCode}, which is not told`);
  const test = task.spec.container.health?.test ?? [];
  const isChecked = test.length > 0 && test[0] !== 'NONE';
  // Docker reports a task that exits successfully during startup as briefly running.
  if (state === RUNNING && isChecked && runs && container?.health.status !== 'healthy')
    return taskViolation(
      'N4 only healthy tasks run',
      task,
      `is said to run on ${name}, its health is ${container?.health.status}`,
    );
  return null;
}
