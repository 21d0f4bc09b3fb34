/**
 * The job table: commands that `&` started or Ctrl-Z stopped, for `jobs`, `fg`, `bg`, `wait` and `kill`.
 * Source: bash(1), JOB CONTROL.
 * Simplified: the shell assigns its own PIDs.
 */
import type { CancelSignal } from '../../protocol/api.ts';
import { CancelSource, whenAborted } from '../os/cancel.ts';
import { signalDescription, signalNumbers } from '../os/signals.ts';
import { Gate } from '../os/suspend-gate.ts';

export interface Job {
  /** The job number, or 0 while it is in the foreground. */
  id: number;
  readonly pid: number;
  /** As it was typed, without the `&`. */
  readonly text: string;
  /** Resolves with its exit status. */
  readonly ended: Promise<number>;
  readonly gate: Gate;
  readonly source: CancelSource;
  /** Null while it runs or is stopped. */
  status: number | null;
  isStopped: boolean;
  /** Increases with each stop. `%+` is the job that was stopped last. */
  stopOrder: number;
  /** Number of the signal that ended it. */
  signal: number | null;
  /** True if the job handles Ctrl-C and exits by itself, after which the line continues. */
  catchesInterrupt: boolean;
}

/** The result of waiting for a job. */
export type JobEvent = { kind: 'ended'; status: number } | { kind: 'stopped' } | { kind: 'interrupted' };

/** Delivers a signal to a job's trap. Returns false if its shell has no trap for the signal. */
export type Deliver = (signal: number) => boolean;

/** Far above the PIDs of containers, so that `kill` never takes one for the other. */
export const FIRST_PID = 52_001;

/** The limit on live jobs, which defuses fork bombs. */
const MAX_JOBS = 500;

export class JobTable {
  /** An interactive shell reports when jobs start and end. */
  isInteractive = false;
  /** The job that Ctrl-Z stops. */
  foreground: Job | null = null;
  readonly #jobs: Job[] = [];
  #stops = 0;
  readonly #delivers = new Map<Job, Deliver>();
  /** Called when a job is stopped. */
  readonly #stopListeners = new Map<Job, () => void>();
  /** Statuses of jobs that are no longer listed, for a late `wait`. */
  readonly #remembered = new Map<number, number>();
  /** The PID counter, which all job tables of a host share. */
  readonly pids: { next: number };

  constructor(pids: { next: number } = { next: FIRST_PID }) {
    this.pids = pids;
  }

  /** A new process number. */
  takePid(): number {
    return this.pids.next++;
  }

  /** Starts a background job. `run` receives its cancel signal and its suspend gate. */
  start(text: string, run: (signal: CancelSignal, gate: Gate) => Promise<number>, deliver?: Deliver): Job {
    const job = this.create(text, new CancelSource(), run);
    if (deliver) this.#delivers.set(job, deliver);
    this.#list(job);
    return job;
  }

  /** Starts a job that is not in the list, for the foreground. */
  create(text: string, source: CancelSource, run: (signal: CancelSignal, gate: Gate) => Promise<number>): Job {
    const gate = new Gate();
    const job: Job = {
      id: 0,
      pid: this.takePid(),
      text,
      gate,
      source,
      status: null,
      isStopped: false,
      stopOrder: 0,
      signal: null,
      catchesInterrupt: false,
      ended: run(source.signal, gate).then((status) => {
        job.status = job.signal === null ? status : 128 + job.signal;
        source.release();
        this.#delivers.delete(job);
        return job.status;
      }),
    };
    return job;
  }

  #list(job: Job): void {
    job.id = Math.max(0, ...this.#jobs.map(({ id }) => id)) + 1;
    this.#jobs.push(job);
  }

  /** Oldest first. */
  get jobs(): readonly Job[] {
    return this.#jobs;
  }

  /** True if no more jobs can be started. */
  get isFull(): boolean {
    return this.#jobs.filter(({ status }) => status === null).length >= MAX_JOBS;
  }

  /** The job that `%+` means: the one stopped last, else the one started last. */
  get #current(): Job | undefined {
    return newest(this.#jobs);
  }

  get #previous(): Job | undefined {
    const current = this.#current;
    return newest(this.#jobs.filter((job) => job !== current));
  }

  /** The job of `%1`, `%%`, `%+`, `%-`, `%name`, `%?part` or a process number. */
  find(spec: string): Job | undefined {
    if (!spec.startsWith('%')) return this.#jobs.find(({ pid }) => String(pid) === spec);
    const name = spec.slice(1);
    if (name === '' || name === '%' || name === '+') return this.#current;
    if (name === '-') return this.#previous ?? this.#current;
    if (/^\d+$/.test(name)) return this.#jobs.find(({ id }) => id === Number(name));
    return name.startsWith('?')
      ? this.#jobs.findLast(({ text }) => text.includes(name.slice(1)))
      : this.#jobs.findLast(({ text }) => text.startsWith(name));
  }

  /** Sends a signal; 0 does nothing. */
  kill(job: Job, signal: number): void {
    if (signal === 0 || job.status !== null) return;
    if (signal === signalNumbers.STOP || signal === signalNumbers.TSTP || signal === signalNumbers.TTIN)
      return this.stop(job);
    if (signal === signalNumbers.CONT) return this.resume(job);
    if (signal === signalNumbers.CHLD || signal === signalNumbers.WINCH || signal === signalNumbers.URG) return;
    if (signal !== signalNumbers.KILL && this.#delivers.get(job)?.(signal)) return;
    job.signal = signal;
    job.source.abort(signal === signalNumbers.TERM);
    // A stopped job dies at once on SIGKILL, but holds other signals until it resumes.
    if (signal === signalNumbers.KILL || job.isStopped) this.resume(job);
  }

  /** Ctrl-Z, `kill -STOP`. */
  stop(job: Job): void {
    if (job.status !== null || job.isStopped) return;
    job.isStopped = true;
    job.stopOrder = ++this.#stops;
    job.gate.close();
    if (job.id === 0) {
      job.source.release();
      this.#list(job);
    }
    this.#stopListeners.get(job)?.();
  }

  /** Lets a stopped job go on. */
  resume(job: Job): void {
    job.isStopped = false;
    job.gate.open();
  }

  /** Resolves when the job exits or stops, or when the signal is aborted. */
  async wait(job: Job, signal: CancelSignal): Promise<JobEvent> {
    if (job.status !== null) return { kind: 'ended', status: job.status };
    if (signal.aborted) return { kind: 'interrupted' };
    const aborted = whenAborted(signal);
    const stopped = new Promise<JobEvent>((resolve) =>
      this.#stopListeners.set(job, () => resolve({ kind: 'stopped' })),
    );
    const event = await Promise.race([
      job.ended.then((status): JobEvent => ({ kind: 'ended', status })),
      stopped,
      aborted.promise.then((): JobEvent => ({ kind: 'interrupted' })),
    ]);
    this.#stopListeners.delete(job);
    aborted.forget();
    return event;
  }

  /** Removes a job from the table. */
  forget(job: Job): void {
    const index = this.#jobs.indexOf(job);
    if (index >= 0) this.#jobs.splice(index, 1);
    if (job.status !== null) this.#remembered.set(job.pid, job.status);
    if (this.#remembered.size > MAX_JOBS) this.#remembered.delete(this.#remembered.keys().next().value!);
  }

  /** Status of a job that is no longer listed. */
  rememberedStatus(pid: number): number | undefined {
    return this.#remembered.get(pid);
  }

  /** A line of `jobs`; with its process number for `-l`. */
  line(job: Job, isLong = false): string {
    const marker = job === this.#current ? '+' : job === this.#previous ? '-' : ' ';
    const command = job.status === null && !job.isStopped ? `${job.text} &` : job.text;
    return `[${job.id}]${marker} ${isLong ? `${job.pid} ` : ' '}${stateOf(job).padEnd(24)}${command}\n`;
  }

  /** Returns the status lines of jobs that ended since the last call, and removes those jobs. */
  takeEnded(): string {
    const ended = this.#jobs.filter(({ status }) => status !== null);
    const lines = ended.map((job) => this.line(job)).join('');
    for (const job of ended) this.forget(job);
    return lines;
  }
}

/** The one stopped last, else the one started last. */
function newest(jobs: readonly Job[]): Job | undefined {
  const stopped = jobs.filter(({ isStopped }) => isStopped).sort((a, b) => a.stopOrder - b.stopOrder);
  return stopped.at(-1) ?? jobs.at(-1);
}

/** `Running`, `Stopped`, `Done` ... */
export function stateOf({ status, signal, isStopped }: Job): string {
  if (isStopped) return 'Stopped';
  if (status === null) return 'Running';
  if (signal !== null) return signalDescription(signal);
  return status === 0 ? 'Done' : `Exit ${status}`;
}
