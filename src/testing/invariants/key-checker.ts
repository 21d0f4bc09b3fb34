/**
 * Checks autolock keys and join tokens. K1: a locked daemon runs no swarm component until it gets the right key. K2: a
 * manager's disk is locked with the key that it knows, and a worker's is never locked. K3: the swarm has a key while
 * autolock is on, and the key and tokens change exactly when requested.
 * Source: `docker swarm unlock --help`, `unlock-key --help`, `join-token --help`.
 */
import type { Cluster as World } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Cluster } from '../../engine/store/objects.ts';
import type { Identity } from '../../engine/swarm-node/swarm-node-state.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, HistoryListener } from './committed-history.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;

/** The values that can be rotated, by the query parameter that requests the rotation. */
const ROTATED: Readonly<Record<string, (cluster: Cluster) => string>> = {
  rotateWorkerToken: ({ joinTokens }) => joinTokens.worker,
  rotateManagerToken: ({ joinTokens }) => joinTokens.manager,
  rotateManagerUnlockKey: ({ unlockKey }) => unlockKey,
};

export class KeyChecker implements HistoryListener {
  private readonly world: World;
  /** The unlock key of each daemon that started locked and has not been given the key yet. */
  private readonly locked = new Map<Machine, string>();
  /** The query parameters of every swarm update request. */
  private readonly updates: Readonly<Record<string, string>>[] = [];
  /** The last committed version of the cluster object. */
  private version = 0;
  private nextCheck: Micros = 0;

  constructor(world: World) {
    this.world = world;
    world.kernel.onEventOf('daemon.started', ({ machine }) => this.started(world.machine(machine!)!));
  }

  /** Call with every API request. */
  asked(host: string, { path, query = {}, body }: ApiRequest): void {
    const machine = this.world.machine(host)!;
    if (path === '/swarm/update') this.updates.push(query);
    // Forcing a new cluster overwrites the settings and rotates nothing.
    if (path === '/swarm/init') this.updates.push({ version: String(this.version) });
    if (path === '/swarm/unlock' && (body as { UnlockKey: string }).UnlockKey === this.locked.get(machine))
      this.locked.delete(machine);
  }

  private started(machine: Machine): void {
    const key = (machine.hardwareState.disk.durable['swarm.identity'] as Identity | undefined)?.unlockKey;
    if (key) this.locked.set(machine, key);
    else this.locked.delete(machine);
  }

  /** Call after every event. */
  observe(): void {
    if (this.locked.size > 0) this.checkLocked();
    if (this.world.now < this.nextCheck) return;
    this.nextCheck = this.world.now + SECOND;
    for (const machine of this.world.machines) checkDisk(machine);
  }

  private checkLocked(): void {
    for (const machine of this.locked.keys()) {
      const { identity, manager, agent } = machine.swarm.state;
      if (!identity) this.locked.delete(machine);
      else if (manager || agent)
        throw new Violation('K1 locked until the key is shown', `${machine.name} runs without its key`);
    }
  }

  before({ changes }: CommittedEntry): void {
    for (const { object, old } of changes) {
      if (object.kind !== 'cluster') continue;
      this.version = object.meta.version;
      if (old?.kind === 'cluster') this.checkRotation(object, old);
    }
  }

  private checkRotation(cluster: Cluster, old: Cluster): void {
    const wrong = (what: string): Violation => new Violation('K3 keys change when asked', what);
    if (cluster.spec.autoLock !== (cluster.unlockKey !== ''))
      throw wrong(`autolock is ${cluster.spec.autoLock}, the key is "${cluster.unlockKey}"`);
    // A root rotation replaces the tokens.
    if (cluster.rootCa.digest !== old.rootCa.digest) return;
    // One of the requests for this version has won. The managers' own writes leave the spec alone.
    const asked =
      cluster.spec === old.spec ? [{}] : this.updates.filter(({ version }) => Number(version) === old.meta.version);
    for (const [parameter, read] of Object.entries(ROTATED)) {
      if (asked.length === 0 || read(cluster) === '' || read(old) === '') continue;
      const isChanged = read(cluster) !== read(old);
      if (!asked.some((query) => parameter in query === isChanged))
        throw wrong(`${parameter} was ${isChanged ? 'done unasked' : 'asked for in vain'}`);
    }
  }
}

function checkDisk({ name, swarm }: Machine): void {
  const { identity, manager } = swarm.state;
  const known = identity?.role === 'worker' ? '' : manager?.store.tables.cluster.values().next().value?.unlockKey;
  if (identity && known !== undefined && identity.unlockKey !== known)
    throw new Violation(
      'K2 disks have the newest key',
      `${name}, a ${identity.role}, is locked with "${identity.unlockKey}", not "${known}"`,
    );
}
