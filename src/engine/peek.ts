/**
 * Answers a read-only Docker API request, such as `GET /services`, from the current state and changes nothing: no
 * event, timer, message or random draw. Such a read is not an input of the simulation, so a recording does not need it.
 *
 * It runs the request on a throwaway copy of the daemon, and answers that daemon's control API calls straight from the
 * leader's store.
 */
import type { ApiRequest, ApiResponse, Peeked } from '../protocol/api.ts';
import type { Micros } from '../protocol/events.ts';
import { MANAGER_PORT } from '../protocol/swarm-ports.ts';
import type { Cluster } from './cluster.ts';
import { Dockerd } from './dockerd/dockerd.ts';
import type { DockerdHost } from './dockerd/host.ts';
import { ANSWER_TIME, type Machine } from './machine.ts';
import { isRead } from './manager/controlapi/control-api.ts';
import { DEADLINE, NO_LEADER } from './manager/controlapi/control-errors.ts';
import type { ControlError, ControlRequest, ControlResult } from './manager/controlapi/control-request.ts';

export interface PeekOptions {
  /** A read that would have to wait for a leader or a link fails at once instead. */
  failsWithoutLeader?: boolean;
}

/**
 * Returns null if only running the request can tell its answer: it writes, streams, or has to wait for a leader or a link.
 * Simplified: the answer takes the links' delay, without jitter, loss or simulated messages.
 */
export function peek(cluster: Cluster, host: string, request: ApiRequest, options: PeekOptions = {}): Peeked | null {
  if (request.method !== 'GET' && request.method !== 'HEAD') return null;
  const machine = cluster.machines.find(({ name }) => name === host);
  if (!machine?.answers) return { response: null, takes: 0 };
  if (cluster.kernel.isFrozen(host)) return null;

  const responses: ApiResponse[] = [];
  const questions: { token: string; request: ControlRequest }[] = [];
  let hasToRun = false;
  const giveUp = (): number => {
    hasToRun = true;
    return 0;
  };
  const outputs: Partial<DockerdHost> = {
    reply: (_id, response) => (response.streaming ? giveUp() : responses.push(response)),
    control: (token, asked) => questions.push({ token, request: asked }),
    chunk: giveUp,
    end: giveUp,
    schedule: giveUp,
    logs: { subscribe: giveUp, unsubscribe: giveUp },
  };
  // A scratch daemon sees the real one's host and disk, but keeps its open calls to itself.
  const { dockerd } = machine;
  const scratch = new Dockerd(Object.assign(Object.create(dockerd.host), outputs), {
    ...dockerd.state,
    calls: new Map(),
    waiting: new Map(),
    eventStreams: new Map(),
    logStreams: new Map(),
    attachments: new Map(),
    waits: new Map(),
  });

  let takes: Micros = 0;
  scratch.handle(0, request);
  for (let question = questions.shift(); question; question = questions.shift()) {
    const answer = askLeader(cluster, machine, question.request, options);
    if (!answer) return null;
    takes += answer.takes + ANSWER_TIME;
    scratch.controlDone(question.token, answer.result);
  }
  const [response] = responses;
  return response && !hasToRun ? { response, takes } : null;
}

/** Mirrors `ControlCalls.forward`: the leader that this manager knows answers from its own store. */
function askLeader(
  { kernel, hardware, machines }: Cluster,
  asker: Machine,
  request: ControlRequest,
  { failsWithoutLeader }: PeekOptions,
): { result: ControlResult; takes: Micros } | null {
  const { manager } = asker.swarm;
  if (!manager || !isRead(request)) return null;
  const failure = (error: ControlError, isAtOnce = false): { result: ControlResult; takes: Micros } | null =>
    isAtOnce || failsWithoutLeader ? { result: { ok: false, error }, takes: 0 } : null;
  const name = manager.isLeading ? asker.name : manager.raftNode.leaderMachine();
  if (name === null) return failure(NO_LEADER, manager.raftNode.lostQuorum);
  const leader = machines.find((machine) => machine.name === name)?.swarm.manager;
  const api = leader?.isLeading ? leader.subsystem('controlapi') : undefined;
  if (!api) return failure(NO_LEADER);
  if (kernel.isFrozen(name)) return failure(DEADLINE);
  if (name === asker.name) return { result: api.read(request), takes: 0 };
  const [outbound, inbound] = [hardware.link(asker.name, name), hardware.link(name, asker.name)];
  const isBlocked = hardware.blocked(asker.name, name, MANAGER_PORT, 'tcp') !== null || inbound.cut;
  if (isBlocked || [outbound, inbound].some(({ clogged, loss }) => clogged || loss >= 1)) return failure(DEADLINE);
  return { result: api.read(request), takes: outbound.delay + inbound.delay };
}
