/**
 * I16, I17: compares API responses with the committed history. An update accepted for version v is the object's very
 * next change after v. A read that begins after an acknowledged write or another read returns that version or a newer
 * one. Created objects are found and deleted ones are not.
 * Source: `docker service update` (version out of sequence), `design/store.md`.
 *
 * SwarmKit's leader serves reads from memory without consulting a quorum, so a deposed leader may return stale data
 * until CheckQuorum makes it step down. Reads are not checked while such a leader exists, which must end within two
 * election timeouts.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Node, StoreObject } from '../../engine/store/objects.ts';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import type { TimerClocks } from './raft/timer-clocks.ts';
import type { RunningManagers } from './running-managers.ts';
import { Violation } from './violation.ts';

/** Two election timeouts of ten ticks, plus one tick for each. */
const DEPOSED_TICKS = 22;

interface PendingRequest {
  readonly request: ApiRequest;
  readonly host: string;
  /** The request's position in the sequence of API requests and responses. */
  readonly order: number;
  readonly at: number;
}

/** One version of an object. */
interface Version {
  readonly version: number;
  /** The version that this one replaced; null for the first. */
  readonly after: number | null;
  readonly writer: string;
}

/** A version that clients have seen, and the point from which they knew it. */
interface KnownVersion {
  readonly order: number;
  readonly version: number;
}

export class ApiResponseChecker implements HistoryListener {
  reads = 0;
  writes = 0;
  private readonly cluster: Cluster;
  private readonly clocks: TimerClocks;
  private readonly runningManagers: RunningManagers;
  private readonly history: CommittedHistory;
  private readonly open = new Map<number, PendingRequest>();
  /** Nodes that were ready when they were removed. */
  private readonly removedReady = new Set<string>();
  /** The role that each joining host's token grants. */
  private readonly joins = new Map<string, string>();
  /** The role that the CA issued, by node ID. */
  private readonly admitted = new Map<string, string>();
  private order = 0;
  private readonly versions = new Map<string, Version[]>();
  private readonly known = new Map<string, KnownVersion[]>();
  private readonly deleted = new Map<string, number>();
  /** Deposed leaders that still act as leader, and since when. Null while the daemon is frozen. */
  private readonly deposed = new Map<string, number | null>();
  private lastDeposed = Number.NEGATIVE_INFINITY;
  /** The highest term that has ever had a leader. */
  private newest = 0;

  constructor(cluster: Cluster, runningManagers: RunningManagers, history: CommittedHistory, clocks: TimerClocks) {
    this.clocks = clocks;
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    this.history = history;
    cluster.kernel.onEventOf('swarm.join', ({ machine = '' }) => this.noteJoin(machine));
  }

  after({ changes, writer }: CommittedEntry): void {
    for (const { kind, action, object, old } of changes) {
      if (kind === 'task') continue;
      if (kind === 'node' && action === 'create') this.admitted.set(object.id, (object as Node).spec.desiredRole);
      if (kind === 'node' && (old as Node | undefined)?.description === null && (object as Node).description)
        this.checkRole(object as Node);
      if (action === 'remove') {
        if (object.kind === 'node' && object.status.state === 'ready') this.removedReady.add(object.id);
        continue;
      }
      let versions = this.versions.get(object.id);
      if (!versions) this.versions.set(object.id, (versions = []));
      versions.push({ version: object.meta.version, after: old?.meta.version ?? null, writer });
    }
  }

  /** Tracks the leaders. Call after every event. */
  observe(): void {
    let leaders = 0;
    let oldest = Number.POSITIVE_INFINITY;
    for (const { manager } of this.runningManagers.running) {
      const { leading } = manager.state;
      if (!leading) continue;
      leaders++;
      if (leading.term > this.newest) this.newest = leading.term;
      if (leading.term < oldest) oldest = leading.term;
    }
    if (this.deposed.size === 0 && (leaders === 0 || oldest === this.newest)) return;
    for (const { name, swarm } of this.cluster.machines) {
      const leading = swarm.state.manager?.leading;
      if (leading && leading.term < this.newest) this.noteDeposed(name, swarm.manager!.raftNode.tickLength);
      else this.deposed.delete(name);
    }
  }

  private noteDeposed(name: string, tick: number): void {
    const { kernel } = this.cluster;
    const now = this.clocks.now(name);
    // A frozen daemon cannot notice and answers nobody, so its time starts when it resumes.
    const since = kernel.isFrozen(name) ? null : (this.deposed.get(name) ?? now);
    this.deposed.set(name, since);
    this.lastDeposed = kernel.now;
    if (since !== null && now - since > DEPOSED_TICKS * tick)
      throw new Violation(
        'I16 a deposed leader steps down',
        `${name} still leads ${(now - since) / 1e6} s after another was elected`,
      );
  }

  // ---- the door

  asked(id: number, host: string, request: ApiRequest): void {
    this.open.set(id, { request, host, order: ++this.order, at: this.cluster.now });
  }

  /**
   * Records that a daemon has begun to join. The request is not enough: a daemon that is joining or has joined refuses
   * it.
   */
  private noteJoin(host: string): void {
    const [cluster] = this.history.tables.cluster.values();
    const token = this.cluster.machine(host)?.swarm.state.joining?.token;
    this.joins.set(host, token === cluster?.joinTokens.manager ? 'manager' : 'worker');
  }

  /**
   * Checks that a node that registers for the first time was admitted in its token's role. Its role may have changed
   * since: users can promote or demote a node before its agent connects, because the API only checks which managers
   * would remain. `swarmkit: controlapi/node.go UpdateNode`
   */
  private checkRole({ id, description }: Node): void {
    const role = this.joins.get(description?.hostname ?? '');
    const admitted = this.admitted.get(id);
    this.admitted.delete(id);
    if (role !== undefined && role !== admitted)
      throw new Violation('N8 roles', `${description?.hostname} joined as a ${role}, and was let in as a ${admitted}`);
  }

  answered(id: number, response: ApiResponse | null): void {
    const asked = this.open.get(id);
    this.open.delete(id);
    this.order++;
    if (!asked || !response || response.streaming) return;
    const { method, path } = asked.request;
    // Containers and images are local to a machine and not in the store.
    if (/^\/(containers|images)\//.test(path)) return;
    if (method === 'GET') this.readAnswered(asked, response);
    else if (response.status >= 400) return;
    else if (method === 'DELETE') this.deletionAnswered(asked.request);
    else if (path.endsWith('/update') && path !== '/swarm/update') this.updateAnswered(asked);
    else if (path.endsWith('/create')) this.creationAnswered(response.body as { ID?: string; Id?: string });
  }

  private updateAnswered({ request }: PendingRequest): void {
    this.writes++;
    const id = request.path.split('/')[2]!;
    const given = Number(request.query?.version);
    const made = this.versions.get(id)?.find(({ after, writer }) => after === given && writer === 'controlapi');
    if (!made)
      throw new Violation(
        'I17 versions',
        `an update of ${id} was accepted for version ${given}, after which nobody has changed it`,
      );
    this.learn(id, made.version);
  }

  private creationAnswered({ ID, Id }: { ID?: string; Id?: string }): void {
    this.writes++;
    const id = ID ?? Id ?? '';
    const first = this.versions.get(id)?.[0];
    if (!first)
      throw new Violation(
        'I16 acknowledged writes are decided',
        `${id} was created, as its user was told, and is nowhere`,
      );
    this.learn(id, first.version);
  }

  private deletionAnswered({ path, query }: ApiRequest): void {
    this.writes++;
    const [, kind, ref = ''] = path.split('/');
    if (kind === 'nodes' && query?.force !== '1' && this.removedReady.has(ref))
      throw new Violation('A3 nodes are down first', `node ${ref} was removed while it was ready, without force`);
    // A name does not identify which object was deleted. An id does.
    if (this.versions.has(ref)) {
      this.deleted.set(ref, this.order);
      if (this.find(ref))
        throw new Violation(
          'I16 acknowledged writes are decided',
          `${kind} ${ref} was deleted, as its user was told, and is still there`,
        );
    }
  }

  private learn(id: string, version: number): void {
    const known = this.known.get(id);
    const newest = known?.at(-1);
    if (newest && newest.version >= version) return;
    if (known) known.push({ order: this.order, version });
    else this.known.set(id, [{ order: this.order, version }]);
  }

  private readAnswered(asked: PendingRequest, { status, body }: ApiResponse): void {
    const [, kind, ref] = asked.request.path.split('/');
    if (ref === undefined || !['services', 'nodes', 'secrets', 'configs'].includes(kind!)) return;
    if (status === 404) return this.notFound(asked, ref);
    if (status !== 200) return;
    this.reads++;
    const { ID, Version: version, Spec } = body as { ID: string; Version: { Index: number }; Spec?: { Data?: string } };
    if (kind === 'secrets' && Spec?.Data)
      throw new Violation('A6 secrets are not told', `${asked.host} was told what is in secret ${ref}`);
    const shown = version.Index;
    if (!this.versions.get(ID)?.some((one) => one.version === shown))
      throw new Violation(
        'I16 reads show what was decided',
        `${ref} was read at version ${shown}, which was never decided`,
      );
    if (this.mayBeStale(asked)) return;
    const floor = this.known.get(ID)?.findLast(({ order }) => order < asked.order)?.version ?? 0;
    if (shown < floor)
      throw new Violation(
        'I16 linearizable reads',
        `${asked.host} read ${ref} at version ${shown}, its users knew version ${floor} before they asked`,
      );
    if ((this.deleted.get(ID) ?? Number.POSITIVE_INFINITY) < asked.order)
      throw new Violation('I16 linearizable reads', `${asked.host} read ${ref}, which was deleted before it asked`);
    this.learn(ID, shown);
  }

  /** An object that clients know to exist must be found by its id. */
  private notFound(asked: PendingRequest, ref: string): void {
    const wasKnown = this.known.get(ref)?.some(({ order }) => order < asked.order) ?? false;
    if (wasKnown && this.find(ref) && !this.mayBeStale(asked))
      throw new Violation(
        'I16 linearizable reads',
        `${asked.host} did not find ${ref}, which its users knew to be there`,
      );
  }

  /** Returns true if a deposed leader existed at any time while the request was pending. */
  private mayBeStale({ at }: PendingRequest): boolean {
    return this.deposed.size > 0 || this.lastDeposed >= at;
  }

  private find(id: string): StoreObject | undefined {
    const { service, node, secret, config, network } = this.history.tables;
    return service.get(id) ?? node.get(id) ?? secret.get(id) ?? config.get(id) ?? network.get(id);
  }
}
