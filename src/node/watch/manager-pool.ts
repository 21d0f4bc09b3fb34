/**
 * Chooses which manager of a real swarm the watcher (`npm run watch`) talks to. During an outage it keeps probing all
 * of them, and takes the first that has a leader and belongs to the same swarm.
 */

import { parseJson } from '../../lib/parse-json.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { idOf, inner, text } from '../../protocol/untrusted.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import { lostQuorumIn, type Outage, outageOf } from './outage.ts';
import type { WallClock } from './wall-clock.ts';

export interface ManagerClient {
  address: string;
  client: DaemonClient;
}

export interface SearchCallbacks {
  /** Tells whether a node is a manager of the watched swarm, as far as is known. */
  isManager(nodeId: string): boolean;
  /** Called with the most informative outage whenever a probe has failed. */
  onOutage(outage: Outage, address: string): void;
  /** Called at most once, with the node of the manager that is now in use. */
  onFound(nodeId: string | null): void;
}

/** A small request counts as hanging after this long, or after three times its usual time on a slow link. */
const HANG_TIMEOUT_MS = 2000;
/** The first request also pays for a TLS or SSH handshake, on a link of unknown speed. */
const FIRST_HANG_TIMEOUT_MS = 5000;
const MAX_HANG_TIMEOUT_MS = 10_000;
/** A manager that has answered within this time is not called unreachable merely because its next answer is late. */
const SILENCE_MS = 20_000;
/** A probe outlasts the daemon's own limit of 20 s, so that the daemon's error arrives. */
const PROBE_MS = 25_000;
const MAX_PROBE_BYTES = 16 * 1024 * 1024;
/** Probes overlap, because only a new request reveals that the manager has given up waiting for a leader. */
const PROBE_PAUSE_MS = 2500;
/** Probes of a daemon that is unreachable or refuses back off to this interval. */
const MAX_PROBE_PAUSE_MS = 10_000;
/** The most informative cause first: a manager that answers knows more about the swarm than one that does not. */
const CAUSES: readonly Outage['cause'][] = ['lost-quorum', 'no-leader', 'stalled', 'unreachable', 'refused'];
const OTHER_SWARM: Outage = { cause: 'refused', reason: 'this manager belongs to another swarm' };
const STALLED: Outage = { cause: 'stalled', reason: 'the daemon answers, but requests about the swarm hang' };

type Cancel = () => void;

export class ManagerPool {
  readonly #managers: readonly ManagerClient[];
  readonly #wall: WallClock;
  #current: ManagerClient;
  /** The id of the swarm that was found first. */
  #clusterId: string | null = null;
  /** Managers that turned out to belong to another swarm. */
  readonly #foreign = new Set<ManagerClient>();
  /** Managers that have named the watched swarm as theirs. */
  readonly #verified = new Set<ManagerClient>();
  /** When each manager last answered a probe or a ping (Unix ms). */
  readonly #answeredAt = new Map<ManagerClient, number>();
  #hangTimeoutMs = FIRST_HANG_TIMEOUT_MS;

  /** Sends each request to the manager in use. A failed one is never repeated, because it may have had an effect. */
  readonly client: DaemonClient = {
    get: async (path, query) => this.#usable().get(path, query),
    request: async (request) => this.#usable().request(request),
    stream: (request, read) => this.#usable().stream(request, read),
    events: (query, onEvent) => this.#usable().events(query, onEvent),
    close: () => {
      for (const { client } of this.#managers) client.close();
    },
  };

  /** `managers` is in order of preference. */
  constructor(managers: readonly ManagerClient[], wall: WallClock) {
    const [first] = managers;
    if (!first) throw new Error('no manager to watch');
    this.#managers = managers;
    this.#current = first;
    this.#wall = wall;
  }

  /** The address of the manager in use. */
  get address(): string {
    return this.#current.address;
  }

  /** Times a small request to the manager in use. Call the result when it has ended. */
  timeRequest(onHang: (outage: Outage) => void): Cancel {
    const startedAt = this.#wall.now();
    // An answer from before this request does not show that the daemon is still there.
    this.#answeredAt.delete(this.#current);
    const cancel = this.#whenHanging(this.#current, onHang);
    return () => {
      cancel();
      this.#noteLatency(startedAt);
    };
  }

  /**
   * Probes the managers until one can be used. Each starts when the one before it has failed, and then retries by
   * itself. `lost` is what went wrong with the one in use, which is tried last. It is null at the start.
   */
  search(lost: Outage | null, { isManager, onOutage, onFound }: SearchCallbacks): Cancel {
    const first = lost ? this.#managers.indexOf(this.#current) + 1 : 0;
    const waiting = [...this.#managers.slice(first), ...this.#managers.slice(0, first)];
    const outages = new Map<ManagerClient, Outage>(lost ? [[this.#current, lost]] : []);
    /** Identifies each manager's newest probe, by that probe's `fail` function. */
    const latest = new Map<ManagerClient, unknown>();
    const running = new Set<Cancel>();
    let isOver = false;
    const stop = () => {
      isOver = true;
      for (const cancel of running) cancel();
    };

    /** Notes a manager's outage, and passes on the most informative one of all managers. */
    const report = (manager: ManagerClient, outage: Outage) => {
      // A vaguer answer does not replace a precise one, since requests hang again after a leader has stepped down.
      const known = outages.get(manager);
      if (!known || !isAnswering(outage) || rankOf(outage) <= rankOf(known)) outages.set(manager, outage);
      // At the start, nothing is wrong until every manager has been tried.
      if (!lost && outages.size < this.#managers.length) return;
      const [source, clearestOutage] = [...outages].reduce((a, b) => (rankOf(b[1]) < rankOf(a[1]) ? b : a));
      onOutage(clearestOutage, source.address);
    };

    /** Lists the managers to see whether this one has a quorum, and then reads `/info` to see whose swarm it is in. */
    const probe = (manager: ManagerClient, pause: number, isFirst: boolean) => {
      let hasFailed = false;
      /** It can be called twice, when the probe hangs and when it ends. Only the first call schedules the retry. */
      const fail = (outage: Outage) => {
        if (isOver) return;
        // The end of a probe that newer ones have overtaken matters only if it reveals something new.
        const revealsLoss = lacksLeader(outage) && outages.get(manager)?.cause !== outage.cause;
        const isWrongSwarm = outage === OTHER_SWARM || this.#foreign.has(manager);
        const isLatest = latest.get(manager) === fail;
        if (isLatest || revealsLoss || isWrongSwarm) report(manager, isWrongSwarm ? OTHER_SWARM : outage);
        if (hasFailed) return;
        hasFailed = true;
        const wait = isAnswering(outage) ? PROBE_PAUSE_MS : pause;
        const cancelRetry = this.#wall.later(() => {
          running.delete(cancelRetry);
          probe(manager, Math.min(MAX_PROBE_PAUSE_MS, wait * 2), false);
        }, wait);
        running.add(cancelRetry);
        if (isFirst) probeNext();
      };
      latest.set(manager, fail);
      const cancelTimer = this.#whenHanging(manager, fail);
      const nodes = this.#ask(manager, '/nodes', { filters: JSON.stringify({ role: ['manager'] }) });
      const cancel = () => {
        running.delete(cancel);
        cancelTimer();
        nodes.cancel();
      };
      running.add(cancel);
      void nodes.body
        .then((body) => lostQuorumIn(parseJson(body)), outageOf)
        .then(async (outage) => {
          if (isOver) return;
          // Without a leader, a manager does not name its swarm, but it still names its node.
          const needsIdentity = !outage || (lacksLeader(outage) && this.#isUnverified(manager));
          if (!needsIdentity) return fail(outage);
          const startedAt = this.#wall.now();
          const info = inner(fieldsOf(await manager.client.get('/info')), 'Swarm');
          if (isOver) return;
          const nodeId = idOf(info, 'NodeID');
          if (outage) return fail(nodeId !== null && isManager(nodeId) ? outage : OTHER_SWARM);
          const error = text(info, 'Error');
          const clusterId = idOf(inner(info, 'Cluster'));
          if (clusterId === null && error !== '') return fail({ cause: 'stalled', reason: error });
          if (!this.#admit(manager, clusterId)) return fail(OTHER_SWARM);
          this.#noteLatency(startedAt);
          stop();
          onFound(nodeId);
        })
        .catch((error: unknown) => fail(outageOf(error)))
        .finally(cancel);
    };

    const probeNext = () => {
      const manager = waiting.shift();
      if (manager) probe(manager, PROBE_PAUSE_MS / 4, true);
    };
    probeNext();
    return stop;
  }

  /** Returns true if the watched swarm is known, and this manager has not yet been seen to belong to it. */
  #isUnverified(manager: ManagerClient): boolean {
    return this.#managers.length > 1 && this.#verified.size > 0 && !this.#verified.has(manager);
  }

  /** Puts a manager in use unless it belongs to another swarm. A single address stands for whichever swarm is there. */
  #admit(manager: ManagerClient, clusterId: string | null): boolean {
    const acceptsAnySwarm = this.#verified.size === 0 || this.#managers.length === 1;
    const isSameSwarm = clusterId === this.#clusterId && (clusterId !== null || manager === this.#current);
    if (!acceptsAnySwarm && !isSameSwarm) {
      this.#foreign.add(manager);
      return false;
    }
    this.#foreign.delete(manager);
    this.#verified.add(manager);
    this.#clusterId = clusterId;
    this.#current = manager;
    return true;
  }

  #usable(): DaemonClient {
    if (this.#foreign.has(this.#current)) throw new DaemonError(OTHER_SWARM.reason);
    return this.#current.client;
  }

  #noteLatency(startedAt: number): void {
    this.#hangTimeoutMs = Math.min(MAX_HANG_TIMEOUT_MS, Math.max(HANG_TIMEOUT_MS, 3 * (this.#wall.now() - startedAt)));
  }

  /** Calls back unless cancelled in time. A ping at half time tells a stalled swarm from an unreachable daemon. */
  #whenHanging(manager: ManagerClient, onHang: (outage: Outage) => void): Cancel {
    // A manager that has not been used yet probably takes as long to log in as the others.
    const timeoutMs = this.#hangTimeoutMs + Math.max(...this.#managers.map(({ client }) => client.loginMs?.() ?? 0));
    let failure: Outage | null = null;
    const cancelHalf = this.#wall.later(() => {
      // The ping is never cancelled: that would end a login whose connection the next request can use.
      this.#ask(manager, '/_ping', {}).body.catch((error: unknown) => {
        failure = outageOf(error);
      });
    }, this.#hangTimeoutMs / 2);
    const cancelEnd = this.#wall.later(() => {
      const silentMs = this.#wall.now() - (this.#answeredAt.get(manager) ?? Number.NEGATIVE_INFINITY);
      const silence: Outage = { cause: 'unreachable', reason: `no answer for ${Math.round(timeoutMs / 1000)} s` };
      onHang(failure ?? (silentMs < SILENCE_MS ? STALLED : silence));
    }, timeoutMs);
    return () => {
      cancelHalf();
      cancelEnd();
    };
  }

  /** Sends a GET as a stream, so that it never queues behind requests that hang. */
  #ask(manager: ManagerClient, path: string, query: Record<string, string>): { body: Promise<string>; cancel: Cancel } {
    const parts: Uint8Array[] = [];
    let bytes = 0;
    const stream = manager.client.stream({ method: 'GET', path, query }, (part) => {
      bytes += part.length;
      if (bytes > MAX_PROBE_BYTES) throw new Error('the answer is too long');
      parts.push(part);
    });
    let isLate = false;
    const cancelTimer = this.#wall.later(() => {
      isLate = true;
      stream.close();
    }, PROBE_MS);
    const body = Promise.all([stream.response, stream.done])
      .catch((error: Error) => {
        throw new DaemonError(isLate ? `no answer for ${PROBE_MS / 1000} s` : error.message);
      })
      .then(([{ status, body }]) => {
        if (isLate) throw new DaemonError(`no answer for ${PROBE_MS / 1000} s`);
        this.#answeredAt.set(manager, this.#wall.now());
        if (status !== 200) throw new DaemonError(text(fieldsOf(body), 'message') || `${path}: ${status}`, status);
        return Buffer.concat(parts).toString();
      })
      .finally(cancelTimer);
    return {
      body,
      cancel() {
        cancelTimer();
        stream.close();
      },
    };
  }
}

const rankOf = ({ cause }: Outage): number => CAUSES.indexOf(cause);
const lacksLeader = ({ cause }: Outage): boolean => cause === 'lost-quorum' || cause === 'no-leader';
/** Returns true if the daemon itself responds, and only the swarm behind it is in trouble. */
const isAnswering = (outage: Outage): boolean => lacksLeader(outage) || outage.cause === 'stalled';
