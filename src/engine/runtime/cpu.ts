/**
 * A machine's cores, as the containers with a `cpu` setting use them. Each computes one request at a time, and the others
 * wait in its queue. The computing containers share the cores equally. A CPU limit is a quota for each period, and no
 * slower clock. Source: Linux's `Documentation/scheduler/sched-bwc.rst`.
 *
 * Shares are constant between two changes, so the machine needs one timer, and none while nothing computes.
 *
 * Simplified: a request's CPU time comes before the calls that it makes, and those do not block the next request. All
 * else is free, including Docker itself and the process of a health check. CPU shares and sets have no effect.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import { ARRIVAL_SECONDS, BACKLOG, BEHIND_AFTER, type Behind } from '../../protocol/task-load.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type { Container } from './container.ts';
import type { IncomingRequest } from './sockets.ts';

/** The kind of the runtime's timer. */
export const CPU_TIMER = 'cpu';
export const PERIOD = milliseconds(100);
const SECOND = seconds(1);
/** Shares are fractions, so less CPU time than this counts as none. */
const ROUNDING = 1e-3;
/** A container that is being stopped gets no requests, so it may empty its queue within its grace period. */
const STOPS_WITHIN = seconds(10);

/** A request to handle, or a process's timer to fire, once it has been computed. */
export type Work = ({ incoming: IncomingRequest } | { timer: string }) & {
  /** The connection by which it came. */
  readonly connection: number | null;
  readonly cause: EventId;
  isHungUp?: true;
  /** When its turn came. */
  startedAt?: Micros;
};

export interface Meter {
  readonly second: number;
  arrived: number;
  done: number;
  used: Micros;
}

export interface CpuAccount {
  cost: Micros;
  /** The first is being computed, and has had `progress`. */
  queue: Work[];
  progress: Micros;
  /** The cores that it has had since `CpuState.at`. */
  share: number;
  /** The number of the period in which `quota` is left. */
  period: number;
  quota: Micros;
  used: Micros;
  /** Of the latest seconds in which anything happened, oldest first. */
  meters: Meter[];
  isWorker: boolean;
  /** When the queue was last empty. */
  idleAt?: Micros;
  behind?: Behind;
}

export interface CpuState {
  /** By the id of a running container. */
  accounts: Map<string, CpuAccount>;
  /** Up to when the accounts have been charged. */
  at: Micros;
  timer: number;
}

interface CpuHost {
  cores(): number;
  find(id: string): Container | undefined;
  /** Returns 0 for a container without the setting. */
  costOf(container: Container): Micros;
  computed(container: Container, work: Work): void;
}

export const initialCpu = (): CpuState => ({ accounts: new Map(), at: 0, timer: 0 });

export const secondAt = (time: Micros): number => Math.floor(time / SECOND);

/** Returns the CPU limit in cores, or 0. */
export function limitOf({ config: { nanoCpus, carried } }: Container): number {
  return nanoCpus / 1e9 || Math.max(0, Number(carried?.CpuQuota ?? 0)) / (Number(carried?.CpuPeriod) || PERIOD);
}

export class Cpu {
  readonly state: CpuState;
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly host: CpuHost;

  constructor(kernel: Kernel, machine: string, state: CpuState, host: CpuHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.state = state;
    this.host = host;
  }

  /** Must be called when a container has started, ended, paused or resumed, and when its cost has changed. */
  review(container: Container): void {
    const { accounts } = this.state;
    const account = accounts.get(container.id);
    const isAlive = container.processes.length > 0;
    const cost = isAlive ? this.host.costOf(container) : 0;
    if (!account && cost === 0) return;
    this.charge();
    const { now } = this.kernel;
    if (!isAlive && account?.behind && now - (account.behind.until ?? now) < STOPS_WITHIN)
      container.wasOverloaded = true;
    if (!isAlive) accounts.delete(container.id);
    else if (account) account.cost = cost;
    else accounts.set(container.id, emptyAccount(cost));
    this.plan();
  }

  /** Queues the work, or returns false if it is free and can be done at once. A full queue drops a timer. */
  take(
    container: Container,
    job: { incoming: IncomingRequest } | { timer: string },
    connection: number | null,
  ): boolean {
    // The copied containers of a large cluster have never started.
    if (!this.state.accounts.has(container.id)) this.review(container);
    const account = this.state.accounts.get(container.id);
    if (!account?.cost) return false;
    this.charge();
    meterOf(account, this.kernel.now).arrived++;
    account.isWorker ||= 'timer' in job && connection !== null;
    if (connection === null && account.queue.length > BACKLOG) return true;
    noteBacklog(account, container, this.kernel.now);
    if (account.queue.push({ ...job, connection, cause: this.kernel.cause }) === 1) this.plan();
    return true;
  }

  /** Returns false if a new connection finds the queue full. Its request is counted once, however often it is tried. */
  admits(container: string, wasRefused: boolean): boolean {
    const account = this.state.accounts.get(container);
    if (!account) return true;
    const isFull = account.queue.length > BACKLOG;
    this.charge();
    meterOf(account, this.kernel.now).arrived += Number(isFull) - Number(wasRefused);
    return !isFull;
  }

  workOf(container: string, connection: number): Work | undefined {
    return this.state.accounts.get(container)?.queue.find((work) => work.connection === connection);
  }

  /** Handles the timer. */
  tick(): void {
    this.state.timer = 0;
    this.charge();
    const finished: [Container, Work][] = [];
    for (const [id, account] of this.state.accounts) {
      if (account.share === 0 || account.cost - account.progress > ROUNDING) continue;
      account.progress = 0;
      meterOf(account, this.kernel.now).done++;
      finished.push([this.host.find(id)!, account.queue.shift()!]);
      if (account.queue.length === 0 && account.behind?.until === null)
        account.behind = { ...account.behind, until: this.kernel.now };
    }
    this.plan();
    for (const [container, work] of finished)
      this.kernel.because(work.cause, () => this.host.computed(container, work));
  }

  /** Books the CPU time since the last call. The timer keeps that interval within one period. */
  private charge(): void {
    const { state, kernel } = this;
    for (const account of state.accounts.values()) {
      const used = Math.min(account.share * (kernel.now - state.at), usable(account));
      if (used === 0) continue;
      account.progress += used;
      account.quota -= used;
      account.used += used;
      meterOf(account, state.at).used += used;
    }
    state.at = kernel.now;
  }

  /** Divides the cores, and sets the timer to the next end of a request, a quota or the period. */
  private plan(): void {
    const { state, kernel, machine } = this;
    const period = Math.floor(kernel.now / PERIOD);
    const computing: CpuAccount[] = [];
    let hasWork = false;
    for (const [id, account] of state.accounts) {
      account.share = 0;
      const container = account.queue.length > 0 ? this.host.find(id) : undefined;
      if (container?.state !== 'running') continue;
      hasWork = true;
      account.queue[0]!.startedAt ??= kernel.now;
      if (account.period !== period) account.quota = (limitOf(container) || 1) * PERIOD;
      account.period = period;
      if (account.quota > ROUNDING) computing.push(account);
    }
    let delay = (period + 1) * PERIOD - kernel.now;
    for (const account of computing) {
      account.share = Math.min(1, this.host.cores() / computing.length);
      delay = Math.min(delay, Math.ceil(usable(account) / account.share));
    }
    kernel.cancel(state.timer);
    const data = { machine, id: '', run: 0, kind: CPU_TIMER };
    state.timer = hasWork ? kernel.schedule(delay, 'runtime.timer', machine, data) : 0;
  }
}

/** The CPU time until the request or the quota ends. */
const usable = ({ cost, progress, quota }: CpuAccount): Micros => Math.max(0, Math.min(cost - progress, quota));

/** A container falls behind when it has had no rest for a while, and a new request has to wait a second or behind many. */
function noteBacklog(account: CpuAccount, container: Container, now: Micros): void {
  const { length } = account.queue;
  if (length === 0) account.idleAt = now;
  if (length < 3 || account.behind?.until === null || now - (account.idleAt ?? now) < BEHIND_AFTER) return;
  const wait = (length * account.cost) / Math.min(account.share || 1, limitOf(container) || 1);
  if (wait >= SECOND || length >= BACKLOG / 4) account.behind = { since: now, until: null };
}

function emptyAccount(cost: Micros): CpuAccount {
  return { cost, queue: [], progress: 0, share: 0, period: -1, quota: 0, used: 0, meters: [], isWorker: false };
}

function meterOf({ meters }: CpuAccount, time: Micros): Meter {
  const second = secondAt(time);
  if (meters.at(-1)?.second !== second) meters.push({ second, arrived: 0, done: 0, used: 0 });
  if (meters.length > ARRIVAL_SECONDS + 1) meters.shift();
  return meters.at(-1)!;
}

/** Adds up a field over the seconds from `first` up to, but not including, `end`. */
export function metered(
  { meters }: CpuAccount,
  field: Exclude<keyof Meter, 'second'>,
  first: number,
  end = Infinity,
): number {
  return meters.reduce((sum, meter) => (meter.second >= first && meter.second < end ? sum + meter[field] : sum), 0);
}
