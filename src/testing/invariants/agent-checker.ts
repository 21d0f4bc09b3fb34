/**
 * S1, S14 on the machines: how an agent brings a task through its states, step by step as it happens, before any manager hears of it. No
 * step is left out or taken back; nothing starts before it is wanted or runs before it is healthy; what is said to have ended has
 * ended; who was not told to stop a task does not stop it. Source: `design/task_model.md`, `docker service create --help`
 * (health checks, stop grace period).
 */

import type { TaskRun } from '../../engine/agent/agent.ts';
import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { EventOf, Micros, TraceEvent } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { notAsAsked } from './container-rules.ts';
import type { SlotLedger } from './slot-ledger.ts';
import { broken } from './task-checker.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const STARTING = 448;
const RUNNING = 512;
const COMPLETE = 576;
const SHUTDOWN = 640;
const FAILED = 704;

/** From when a task is out of the load balancers to when it is told to end. */
const DRAIN = 2 * SECOND;
const DEFAULT_GRACE = 10 * SECOND;
/** An agent gives up what it was doing for a task, and waits a moment. */
const TO_BEGIN = SECOND;

/** Where a task may go on to from each state. */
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
  /** The last state of each task in the present life of its agent. */
  private readonly last = new WeakMap<object, Map<string, number>>();
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  /** Tasks that the load balancers lead to, as far as their own machine goes. */
  private readonly serving = new Set<string>();
  /** When tasks were taken out of the load balancers. */
  private readonly withdrawn = new Map<string, Micros>();
  /** When tasks were first found unhealthy. */
  private readonly fellIll = new Map<string, Micros>();
  /** Since when containers have been seen unhealthy on a daemon that runs. */
  private unhealthy = new Map<string, Micros>();
  /** Since when agents know of running containers that are to end. */
  private ending = new Map<string, Micros>();
  /** Of all secrets and configs that there have been. */
  private readonly fileData = new Map<string, string | null>();
  /** Containers of tasks. */
  private readonly everStarted = new Set<string>();
  /** Agents whose nodes have begun to leave. */
  private readonly leaving = new WeakSet<object>();
  private crashed = Number.NEGATIVE_INFINITY;
  /** The daemon that was stopped last. */
  private stoppedDaemon = { machine: '', at: Number.NEGATIVE_INFINITY };
  private nextLook: Micros = 0;
  private trouble: Violation | null = null;

  constructor(cluster: Cluster, history: CommittedHistory, ledger: SlotLedger) {
    this.cluster = cluster;
    this.history = history;
    this.ledger = ledger;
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
      if (event.data.status === 'unhealthy' && !this.fellIll.has(taskOf(event)))
        this.fellIll.set(taskOf(event), cluster.now);
    });
    // Where nobody else ran either, nothing happened, and no look has seen it held still.
    kernel.onEventOf('daemon.resumed', () => {
      for (const since of [this.ending, this.unhealthy]) since.clear();
    });
    kernel.onEventOf('swarm.leave', ({ machine = '' }) => {
      const leaver = cluster.machine(machine)?.swarm.state.agent;
      if (leaver) this.leaving.add(leaver);
    });
    // Told where it happens, thrown once the event is over: the engine must not see it.
    kernel.onEventOf('agent.task', (event) => (this.trouble ??= this.stepped(event)));
    kernel.onEventOf('container.exited', (event) => (this.trouble ??= this.exited(event)));
    kernel.onEventOf('container.started', (event) => (this.trouble ??= this.started(event)));
    kernel.onEventOf('endpoint.enabled', (event) => (this.trouble ??= this.enabled(event)));
    kernel.onEventOf('volume.removed', (event) => (this.trouble ??= lostVolume(event)));
  }

  after({ changes }: CommittedEntry): void {
    for (const { object } of changes)
      if (object.kind === 'secret' || object.kind === 'config')
        this.fileData.set(object.id, object.spec.templating ? null : object.spec.data);
  }

  /** To be called after every event. */
  observe(): void {
    if (this.trouble) throw this.trouble;
    if (this.cluster.now < this.nextLook) return;
    this.nextLook = this.cluster.now + SECOND;
    this.lookForUnhealthy();
    this.lookForLate();
  }

  private started(event: TraceEvent): Violation | null {
    const machine = this.cluster.machine(event.machine ?? '');
    const task = machine?.swarm.state.agent?.tasks.get(taskOf(event))?.task;
    const container = task && machine.runtime.ofTask(task.id);
    if (container && this.everStarted.has(container.id))
      return broken('S1 task states', task, 'has ended, and its container is started again');
    if (container) this.everStarted.add(container.id);
    const what = container && notAsAsked(task, container.config, machine.name, this.fileData);
    return what ? broken('S14 containers are as asked', task, what) : null;
  }

  /** Names and load balancers lead to a task only once it is healthy. */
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
   * A container that was told to end by its agent has had its time: to be out of the load balancers, and to end by itself. A daemon that
   * is stopped ends all its containers itself, and waits for no load balancer.
   */
  private exited(event: EventOf<'container.exited'>): Violation | null {
    const { now } = this.cluster;
    const run = this.cluster.machine(event.machine ?? '')?.swarm.state.agent?.tasks.get(taskOf(event));
    if (!run || now - this.crashed < SECOND || !this.history.hasTrueClocks) return null;
    if (this.stoppedDaemon.machine === event.machine && this.stoppedDaemon.at === now) return null;
    const { task } = run;
    // The time of one that is unhealthy has begun before any manager has heard of it.
    const stopped = Math.min(
      this.ledger.record(task.id)?.stopped?.truly ?? Infinity,
      this.fellIll.get(task.id) ?? Infinity,
    );
    const grace = task.spec.container.stopGracePeriod ?? DEFAULT_GRACE;
    if (event.data.exitCode === 137 && stopped <= now && now - stopped < grace)
      return broken(
        'S14 tasks have time to stop',
        task,
        `is killed ${(now - stopped) / 1e6} s after it was told to stop`,
      );
    const withdrawn = this.withdrawn.get(task.id);
    const endsByItself = task.spec.container.command.length > 0;
    if (withdrawn === undefined || endsByItself || now - withdrawn >= DRAIN) return null;
    return broken(
      'N4 requests drain before a task stops',
      task,
      `ends ${(now - withdrawn) / 1e6} s after it was out of the load balancers`,
    );
  }

  /** What is to end has ended, by itself or not, when its time is over. */
  private lookForLate(): void {
    const { now, machines, kernel } = this.cluster;
    const seen = new Map<string, Micros>();
    for (const { name, runtime, swarm } of machines) {
      if (!swarm.state.agent || kernel.isFrozen(name) || !this.history.hasTrueClocks) continue;
      for (const container of runtime.state.containers.values()) {
        const held = container.state === 'running' && swarm.state.agent.tasks.get(container.taskId ?? '');
        if (!held || !(held.removing || held.task.desiredState >= SHUTDOWN)) continue;
        const { task } = held;
        if ((held.removing || held.operation === 'shutdown') && this.serving.has(task.id))
          throw broken('N4 requests drain before a task stops', task, 'is being stopped, and still gets requests');
        const key = `${name} ${container.id}`;
        const since = this.ending.get(key) ?? now;
        seen.set(key, since);
        if (now - since > TO_BEGIN + DRAIN + container.config.stopGrace + 3 * SECOND)
          throw broken(
            'S14 tasks end in time',
            task,
            `runs on ${name}, and is to stop since ${(now - since) / SECOND} s`,
          );
      }
    }
    this.ending = seen;
  }

  /** A container whose health check fails is ended, and replaced. */
  private lookForUnhealthy(): void {
    const { now, machines, kernel } = this.cluster;
    const seen = new Map<string, Micros>();
    for (const { name, runtime, swarm } of machines) {
      if (!swarm.state.agent || kernel.isFrozen(name) || !this.history.hasTrueClocks) continue;
      for (const { id, taskId, state, health, config } of runtime.state.containers.values()) {
        if (!taskId || state !== 'running' || health.status !== 'unhealthy') continue;
        const since = this.unhealthy.get(id) ?? now;
        seen.set(id, since);
        const task = this.history.tables.task.get(taskId);
        if (task && now - since > DRAIN + config.stopGrace + 5 * SECOND)
          throw broken(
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
    const life = machine?.swarm.state.agent;
    const id = taskOf({ objects });
    const run = life?.tasks.get(id);
    if (!machine || !life || !run) return null;
    if (this.leaving.has(life) && run.status.state <= RUNNING)
      return broken('S14 who leaves runs nothing', run.task, `is brought on by ${name}, which leaves`);
    let states = this.last.get(life);
    if (!states) this.last.set(life, (states = new Map()));
    const before = states.get(id) ?? null;
    states.set(id, run.status.state);
    return wrongStep(run, before) ?? wrongContainer(machine, run);
  }
}

function taskOf({ objects }: Pick<TraceEvent, 'objects'>): string {
  return objects.find((object) => object.startsWith('task:'))?.slice('task:'.length) ?? '';
}

/** Simulated users remove no volume, and swarm only those without a name. */
function lostVolume({ machine, data }: EventOf<'volume.removed'>): Violation | null {
  const name = data.volume;
  return name.length === 64 ? null : new Violation('V1 named volumes stay', `${name} is removed from ${machine}`);
}

function wrongStep({ task, status: { state } }: TaskRun, before: number | null): Violation | null {
  const wrong = (what: string): Violation => broken('S1 task states', task, what);
  if (before !== null && !NEXT[before]?.includes(state)) return wrong(`goes from state ${before} to ${state}`);
  if (state >= STARTING && state <= RUNNING && task.desiredState < RUNNING)
    return wrong(`starts, though no more than state ${task.desiredState} is wanted`);
  if (state === SHUTDOWN && task.desiredState < SHUTDOWN)
    return broken('S9 healthy tasks go on', task, 'is stopped by its agent, which was not told to');
  return null;
}

function wrongContainer({ runtime, name }: Machine, { task, status }: TaskRun): Violation | null {
  if (task.spec.attachment) return null;
  const { state } = status;
  const container = runtime.ofTask(task.id);
  const runs = container?.state === 'running';
  if (state === RUNNING && (!container || container.startedAt === null))
    return broken('S14 agents tell what is', task, `is said to run on ${name}, and does not`);
  if (state > RUNNING && runs)
    return broken('S14 agents tell what is', task, `is said to have ended on ${name}, and runs`);
  if (state === COMPLETE && container && container.exitCode !== 0)
    return broken(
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
    return broken('S14 agents tell what is', task, `is said to have failed on ${name}, and has ended well`);
  if (state === FAILED && container?.state === 'exited' && status.container?.exitCode !== container.exitCode)
    return broken('S14 agents tell what is', task, `has ended with ${container.exitCode}, which is not told`);
  const test = task.spec.container.health?.test ?? [];
  const isChecked = test.length > 0 && test[0] !== 'NONE';
  // One that has ended well while it was being started was running for a moment, as Docker sees it.
  if (state === RUNNING && isChecked && runs && container?.health.status !== 'healthy')
    return broken(
      'N4 only healthy tasks run',
      task,
      `is said to run on ${name}, its health is ${container?.health.status}`,
    );
  return null;
}
