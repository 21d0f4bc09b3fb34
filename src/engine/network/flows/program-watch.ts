/**
 * Keeps the evidence when the user's own program fails a request or exits: its sockets at that moment, and how its
 * tasks' answers compare. The diagnosis derives the cause from that. The watch only observes: it emits no event,
 * schedules nothing and draws no random number.
 */
import { cached } from '../../../lib/cached.ts';
import { endOfLog, mostRelevantLine } from '../../../lib/error-line.ts';
import { headerOf } from '../../../lib/header-of.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ProgramFailure, ProgramReports, ProgramSymptom } from '../../../protocol/sockets.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Container } from '../../runtime/container.ts';
import type { AppRequest, AppResponse } from '../../runtime/sockets.ts';
import { type Answer, disagreementIn } from './compare-answers.ts';
import type { Hosts } from './failed-requests.ts';
import type { FabricState, Flow } from './flow-state.ts';
import { readSockets } from './read-sockets.ts';
import { socketEndOf } from './socket-ends.ts';

interface Activity {
  readonly machine: string;
  received: number;
  calledAt: Micros;
  /** The latest requests on which it has hung up at once. */
  dropped?: { readonly at: Micros; readonly count: number };
}

export interface ProgramWatchState {
  /** By the id of each container with the user's code that has had a request. */
  readonly activity: Map<string, Activity>;
  /** The latest answers to the user's requests. */
  answers: readonly Answer[];
  /** It is replaced when it changes. */
  reports?: ProgramReports;
}

const MOST_FAILURES = 12;
const MOST_ANSWERS = 24;
const LONGEST_TEXT = 4000;
const LOG_LINES = 5;
const SECOND: Micros = 1_000_000;
/** Of the background clients' failures, one a second is examined, and one task stands for its service this long. */
const SAME_TASK_FOR = 5 * SECOND;
const EXIT_TAKES = SECOND / 10;
const COMPARED_FOR = 300 * SECOND;

const runsOwnCode = (container: Container | undefined): container is Container => container?.execution?.kind === 'code';

export class ProgramWatch {
  private readonly kernel: Kernel;
  private readonly fabric: FabricState;
  private readonly state: ProgramWatchState;
  private readonly hosts: Hosts;

  constructor(kernel: Kernel, fabric: FabricState, hosts: Hosts) {
    this.kernel = kernel;
    this.fabric = fabric;
    this.state = fabric.programs;
    this.hosts = hosts;
  }

  /** A flow's client has sent a request. */
  called({ origin, ends }: Flow): void {
    const activity = ends && origin.kind === 'container' && this.state.activity.get(origin.container);
    if (activity) activity.calledAt = this.kernel.now;
  }

  received(flow: Flow, request: AppRequest): void {
    const container = this.ownServerOf(flow);
    if (!container) return;
    const { machine } = flow.server!;
    cached(this.state.activity, container.id, () => ({ machine, received: 0, calledAt: -1 })).received++;
    if (flow.traced) flow.request = request;
  }

  answering(flow: Flow, response: AppResponse): void {
    const { status } = response;
    const container = (status >= 500 || flow.request) && this.ownServerOf(flow);
    if (!container) return;
    if (status < 500) return this.compare(flow, container, response);
    const { askedAt } = flow;
    this.report(flow.server!.machine, container, flow, () => {
      const lines = endOfLog(container.logs, LOG_LINES).flatMap(({ at, text }) => (at >= askedAt ? text : []));
      return { is: 'error', askedAt, status, log: mostRelevantLine(lines) };
    });
  }

  /** The client has stopped waiting for a request that its server has. */
  unanswered(flow: Flow): void {
    const container = this.ownServerOf(flow);
    // A paused container, or one that waits for an NFS server, is not to blame.
    if (container?.state !== 'running' || container.processes[0]?.stalled) return;
    this.report(flow.server!.machine, container, flow, () => ({ is: 'hangs', askedAt: flow.askedAt }));
  }

  refused(flow: Flow, machine: string, id: string): void {
    const container = this.hosts.container(machine, id);
    if (!flow.ends || !runsOwnCode(container) || container.listening.length > 0) return;
    if (!container.processes[0]?.isFinishing) this.report(machine, container, flow, () => ({ is: 'not-listening' }));
  }

  /** The server has closed a flow's connection, as a program does with all of them just before it exits. */
  hungUp(flow: Flow): void {
    const activity = flow.state === 'serving' && flow.title !== '' && this.state.activity.get(flow.server!.container);
    if (!activity) return;
    const { now } = this.kernel;
    activity.dropped = { at: now, count: 1 + (activity.dropped?.at === now ? activity.dropped.count : 0) };
  }

  /** Must be called before the container's flows are closed. */
  exited(machine: string, id: string): void {
    const container = this.hosts.container(machine, id);
    if (!runsOwnCode(container)) return;
    const hasFailed = container.exitCode !== 0 && this.fabric.sockets.has(id);
    const latest = this.state.activity.get(id)?.dropped;
    const dropped = latest && this.kernel.now - latest.at < EXIT_TAKES ? latest.count : 0;
    if (hasFailed || dropped > 0)
      this.report(machine, container, null, () => ({ is: 'exit', exitCode: container.exitCode, dropped }));
  }

  /** Returns the container that has the flow's HTTP request, if it runs the user's code. Health checks are left out. */
  private ownServerOf({ server, title, ends }: Flow): Container | undefined {
    const container =
      server && ends && title !== '' ? this.hosts.container(server.machine, server.container) : undefined;
    return runsOwnCode(container) ? container : undefined;
  }

  /** Keeps one failure of each workload for the user's requests, one for other requests, and one for exits (no `flow`). */
  private report(machine: string, container: Container, flow: Flow | null, symptom: () => ProgramSymptom): void {
    const { now } = this.kernel;
    const [isExit, isTyped] = [flow === null, flow?.traced ?? false];
    const server = socketEndOf(machine, container);
    const failures = this.state.reports?.failures ?? [];
    const before = failures.find(
      (one) =>
        one.server.workload.id === server.workload.id &&
        one.isTyped === isTyped &&
        (one.symptom.is === 'exit') === isExit,
    );
    if (before && !isTyped && !isExit && now - before.at < (before.server.id === server.id ? SECOND : SAME_TASK_FOR))
      return;
    const failure: ProgramFailure = {
      server,
      at: now,
      event: this.kernel.state.trace.lastId,
      isTyped,
      symptom: symptom(),
      lines: flow?.lines ?? null,
      sockets: readSockets(this.fabric, container, this.hosts, now),
    };
    const kept = [...failures.filter((one) => one !== before), failure].slice(-MOST_FAILURES);
    this.state.reports = { ...this.state.reports, failures: kept };
  }

  private compare(flow: Flow, container: Container, response: AppResponse): void {
    const { state, kernel } = this;
    const activity = state.activity.get(container.id);
    if (!activity || container.taskId === null) return;
    const { method, path, headers, body } = flow.request!;
    const answer: Answer = {
      server: socketEndOf(activity.machine, container),
      version: JSON.stringify([container.imageId, container.config.env]),
      at: kernel.now,
      method,
      path,
      credentials: ['cookie', 'authorization'].flatMap((name) => headerOf(headers, name) ?? []).join('\n'),
      requestBody: body.slice(0, LONGEST_TEXT),
      status: response.status,
      body: withoutOwnNames(response.body.slice(0, LONGEST_TEXT), container),
      cookie: headerOf(response.headers, 'set-cookie')?.split(';')[0],
      hasCalled: activity.calledAt >= flow.askedAt,
      hasVolume: container.config.mounts.some(({ type, readOnly }) => type !== 'tmpfs' && !readOnly),
      received: activity.received,
    };
    state.answers = [...state.answers.filter(({ at }) => kernel.now - at < COMPARED_FOR), answer].slice(-MOST_ANSWERS);
    const verdict = disagreementIn(state.answers);
    const { failures = [], disagreement: earlier } = state.reports ?? {};
    const request = `${method} ${path.split('?')[0]}`;
    if (verdict) {
      const disagreement = { ...verdict, request, at: kernel.now, event: kernel.state.trace.lastId, isTyped: true };
      state.reports = { failures, disagreement };
    } else if (earlier?.request === request) state.reports = { failures };
  }
}

function withoutOwnNames(text: string, { config, attached }: Container): string {
  const addresses = attached.interfaces.map(({ address }) => address.split('/')[0]!);
  return [config.hostname, ...addresses].reduce((rest, own) => (own ? rest.replaceAll(own, '') : rest), text);
}
