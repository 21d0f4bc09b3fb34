/** The scripting interface that `window.swarmscope` and the library for Node.js share. Times are virtual seconds. */

import { retrying } from '../lib/retry.ts';
import type { ApiMethod, ApiResponse } from '../protocol/api.ts';
import type { Micros } from '../protocol/events.ts';
import type { FailureReport, FailureTestOptions } from '../protocol/failure-test.ts';
import { faultFromArguments } from '../protocol/fault-syntax.ts';
import type { Fault, FaultArguments, FaultKind, FaultResult } from '../protocol/faults.ts';
import type { Deployment, DeployOptions, ImportRequest } from '../protocol/import.ts';
import type { Figures, GraveHarm } from '../protocol/outcome.ts';
import type { Snapshot } from '../protocol/snapshot.ts';
import type { Start } from '../protocol/start.ts';
import type {
  AdvanceResult,
  CallKind,
  LookTarget,
  PageCall,
  PageCallResult,
  RunResult,
} from '../protocol/worker-messages.ts';
import { maskedReport } from './masked-report.ts';
import { checkOptions, checkSeconds, checkSpeed } from './options.ts';

export interface RunOptions {
  /** Virtual seconds after which the command gets Ctrl-C. The default is 600. */
  timeout?: number;
}

export interface WaitOptions {
  /** Virtual seconds. The default is 120. */
  within?: number;
}

/** A predicate whose truthy result ends the wait, `'converged'`, or a condition of `time.stopAt`. */
export type Condition = ((snapshot: Snapshot) => unknown) | 'converged' | (string & {});

/** `name` and `assumptions` are present if a stack file was imported. */
export type ImportResult = Pick<Deployment, 'notes'> & Partial<Deployment>;

export interface WhatIfOptions {
  /** The commands of each variant, by its name. Without any, the result shows how much was luck. */
  changes?: Readonly<Record<string, readonly string[]>>;
  /** The runs of each variant. The default is 50. */
  runs?: number;
}

export interface WhatIfRun extends Omit<Figures, 'falseAlarms'> {
  /** Its grave harms, the gravest first. Absent: none. */
  harms?: GraveHarm[];
  /** The swarm was still at work after 15 minutes. The figures are those that it had reached by then. */
  isCutOff?: true;
}

export interface WhatIfResult {
  /** The first is the unchanged cluster. */
  variants: { name: string; runs: WhatIfRun[] }[];
  /** What a reader of the figures must know, such as that a change has moved the tasks away from the fault. */
  notes: string[];
}

export interface Scripting {
  /** Runs a command line on a host and waits, in virtual time, until it is done or its timeout has passed. */
  run(host: string, command: string, options?: RunOptions): Promise<RunResult>;
  /** One Engine API request to a host's daemon; `path` may carry a query. */
  request(host: string, method: ApiMethod, path: string, body?: unknown): Promise<ApiResponse>;
  /** `fault('power-off', 'node1')`, `fault('link-cut', 'node1', 'node2')`, `fault('port-close', 'node1', 80, 'tcp')`, ... */
  fault<Kind extends FaultKind>(kind: Kind, ...args: FaultArguments<Kind>): Promise<FaultResult>;
  /** The whole state at the current moment. */
  snapshot(): Promise<Snapshot>;
  time: {
    /** Virtual seconds on the cluster's clock. */
    now(): number;
    pause(): Promise<void>;
    play(): Promise<void>;
    /** Virtual seconds per wall second, 0.001 to 1000. */
    speed(rate: number): Promise<void>;
    /** Advances by this many virtual seconds, as fast as they can be computed. */
    advance(seconds: number): Promise<AdvanceResult>;
    /** Shows another moment: virtual seconds, `'back'` by an event, `'command'` by a command or fault, or `'now'`. Returns its seconds. */
    look(moment: number | 'back' | 'command' | 'now'): Promise<number>;
    /** Replaces the breakpoints: `'leader changes'`, `'node node3 down'`, `'task web.* failed'`, ... */
    stopAt(...conditions: string[]): Promise<void>;
  };
  /**
   * Begins to send requests from outside the cluster, in turn to each target (`'node1:80'`, `'http://node1:8080/orders'`); returns the generator's number. Counts are
   * in `snapshot().network.loads`.
   */
  traffic(perSecond: number, ...targets: string[]): Promise<number>;
  stopTraffic(id: number): Promise<void>;
  /**
   * `true` makes visitors of the background clients, and starts them if necessary. What they notice is in `snapshot().visitors`.
   * `false` returns them to `GET /`.
   */
  visitors(isOn: boolean): Promise<void>;
  /**
   * Replaces the cluster with the one that a Compose file or docker's output describes. `notes` names what was left out or
   * changed. If the text cannot be imported, it rejects with the cause and the cluster stays.
   */
  importSwarm(source: string | ImportRequest): Promise<ImportResult>;
  /**
   * Deploys a stack onto this swarm, or updates it, and supplies what its files lack. Several paths are merged as with
   * `docker stack deploy -c`. It does not wait for the tasks: see `waitFor`.
   */
  deploy(paths: string | readonly string[], options?: DeployOptions): Promise<Deployment>;
  /** Advances until the condition holds, and returns that snapshot. Otherwise it rejects with what the diagnosis finds. */
  waitFor(condition: Condition, options?: WaitOptions): Promise<Snapshot>;
  /** Fails nodes, crashes tasks and updates services on copies of this swarm, which itself does not change. */
  failureTest(options?: FailureTestOptions): Promise<FailureReport>;
  /** Repeats the latest action on copies of this swarm, without and with each change. The swarm itself does not change. */
  whatIf(options?: WhatIfOptions): Promise<WhatIfResult>;
}

/** How scripts reach a session. The page also updates its own state in some of these. */
export interface ScriptingPort {
  call<Kind extends CallKind>(request: PageCall<Kind>): Promise<PageCallResult<Kind>>;
  causeFault(fault: Fault): Promise<FaultResult>;
  load(start: Start): Promise<void>;
  /** Reads stack files from the local disk. Returns null if they are on the hosts. */
  readLocal?(paths: readonly string[], env: Readonly<Record<string, string>>): ImportRequest | null;
  virtualNow(): Micros;
  /** Resolves when the change is in force. */
  setTime(change: { playing?: boolean; speed?: number }): Promise<void>;
  lookAt(target: LookTarget): Promise<Micros>;
  stopAt(conditions: string[]): Promise<void>;
}

/** The page's first screen does not need this code. */
const loadStacks = () => retrying(() => import('./stacks.ts'));

export function createScripting(port: ScriptingPort): Scripting {
  const { call, causeFault, virtualNow, setTime, lookAt, stopAt } = port;
  return {
    async run(host, command, options) {
      checkOptions('run', options, ['timeout']);
      checkSeconds('run: timeout', options?.timeout);
      return (await call({ call: 'run', host, command, ...options })).result;
    },
    async request(host, method, path, body) {
      return (await call({ call: 'request', host, request: { method, ...splitPath(path), body } })).response;
    },
    fault: async (kind, ...args) => causeFault(faultFromArguments(kind, args)),
    async snapshot() {
      return (await call({ call: 'snapshot' })).snapshot;
    },
    time: {
      now: () => virtualNow() / 1e6,
      pause: () => setTime({ playing: false }),
      play: () => setTime({ playing: true }),
      async speed(rate) {
        checkSpeed(rate);
        await setTime({ speed: rate });
      },
      async advance(seconds) {
        return (await call({ call: 'advance', seconds })).result;
      },
      stopAt: (...conditions) => stopAt(conditions),
      look: async (moment) =>
        (await lookAt(typeof moment === 'number' ? { at: Math.round(moment * 1e6) } : moment)) / 1e6,
    },
    async traffic(perSecond, ...targets) {
      const { loadOrder } = await retrying(() => import('./traffic.ts'));
      const order = loadOrder(perSecond, targets, (await call({ call: 'snapshot' })).snapshot.machines);
      return (await call({ call: 'load-start', order })).id;
    },
    async stopTraffic(id) {
      await call({ call: 'load-stop', id });
    },
    visitors: async (isOn) => (await retrying(() => import('./visitors.ts'))).switchVisitors(port, isOn),
    importSwarm: async (source) => (await loadStacks()).importSwarm(port, source),
    deploy: async (paths, options) => (await loadStacks()).deploy(port, paths, options),
    waitFor: async (condition, options) =>
      (await retrying(() => import('./wait-for.ts'))).waitFor(call, condition, options),
    whatIf: async (options) => (await retrying(() => import('./what-if.ts'))).whatIf(call, options),
    async failureTest(options) {
      checkOptions('failureTest', options, ['maxOutage', 'failOn']);
      const { report } = await call({ call: 'failure-test', ...options });
      if (!report) throw new Error('The failure test was cancelled.');
      return maskedReport(call, report);
    },
  };
}

/** Splits the query from a path such as `/tasks?filters=...`. */
export function splitPath(path: string): { path: string; query?: Record<string, string> } {
  const mark = path.indexOf('?');
  if (mark < 0) return { path };
  return { path: path.slice(0, mark), query: Object.fromEntries(new URLSearchParams(path.slice(mark + 1))) };
}
