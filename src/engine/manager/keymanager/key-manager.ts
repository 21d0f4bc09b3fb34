/**
 * The keys for gossip and encrypted overlays. The leader creates them and stores them in the cluster object, and every
 * node receives them on its session. Source: `swarmkit: manager/keymanager/keymanager.go`.
 *
 * Each subsystem has three keys, ordered by one Lamport clock. The middle one encrypts (`moby:
 * daemon/libnetwork/agent.go getPrimaryKeyTag`) and all three decrypt. Every 12 hours of its leadership, a leader drops
 * the oldest and adds a new one, so a node that is one rotation behind can still communicate with the others.
 *
 * Simplified: a key is a random number and nothing is encrypted; a node that lacks the key is treated as unable to
 * decrypt.
 */
import type { Micros } from '../../../protocol/events.ts';
import { hexId } from '../../kernel/ids.ts';
import { seconds } from '../../kernel/time.ts';
import type { NetworkKey } from '../../store/objects.ts';
import { type Transaction, theCluster } from '../../store/store.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';

/** `DefaultKeyRotationInterval` */
const KEY_ROTATION_INTERVAL: Micros = seconds(12 * 3600);
const KEYRING_SIZE = 3;
const KEY_LENGTH = 16;
const SUBSYSTEMS: readonly NetworkKey['subsystem'][] = ['networking:gossip', 'networking:ipsec'];
/** A new swarm's Lamport clock starts at a random value below this. */
const SKEW = 65_536;

export class KeyManager implements Subsystem<object> {
  readonly name = 'keymanager';
  /** The key manager keeps all its state in the cluster object. */
  readonly state = {};
  private readonly context: LeaderContext;

  constructor(context: LeaderContext) {
    this.context = context;
  }

  start(): void {
    if (!theCluster(this.context.store)?.networkBootstrapKeys?.length) this.context.requestWrite(this.name);
    this.context.schedule(this.name, KEY_ROTATION_INTERVAL, 'rotate');
  }

  timer(): void {
    this.context.schedule(this.name, KEY_ROTATION_INTERVAL, 'rotate');
    this.context.requestWrite(this.name);
  }

  write(transaction: Transaction): void {
    const cluster = theCluster(transaction);
    if (!cluster) return;
    const old = cluster.networkBootstrapKeys ?? [];
    let clock = cluster.encryptionKeyLamportClock ?? this.context.random('keys').int(SKEW);
    const keys: NetworkKey[] = [];
    for (const subsystem of SUBSYSTEMS) {
      const ring = old.filter((key) => key.subsystem === subsystem);
      const kept = ring.length === KEYRING_SIZE ? ring.slice(1) : ring;
      const missing = KEYRING_SIZE - kept.length;
      keys.push(...kept, ...Array.from({ length: missing }, () => this.newKey(subsystem, ++clock)));
    }
    transaction.update({ ...cluster, networkBootstrapKeys: keys, encryptionKeyLamportClock: clock });
    this.context.begin(old.length === 0 ? 'keys.created' : 'keys.rotated', [`cluster:${cluster.id}`], {
      keys: keys.map(({ subsystem, lamportTime }) => `${subsystem} ${lamportTime}`),
      dropped: old.filter((key) => !keys.includes(key)).map(({ lamportTime }) => lamportTime),
      primary: SUBSYSTEMS.map((subsystem) => `${subsystem} ${primaryOf(keys, subsystem)?.lamportTime ?? ''}`),
    });
  }

  private newKey(subsystem: NetworkKey['subsystem'], lamportTime: number): NetworkKey {
    return { subsystem, lamportTime, key: hexId(this.context.random('keys'), KEY_LENGTH * 2) };
  }
}

/** Returns the key that a node encrypts with: the second oldest. */
export function primaryOf(keys: readonly NetworkKey[], subsystem: NetworkKey['subsystem']): NetworkKey | undefined {
  return keys
    .filter((key) => key.subsystem === subsystem)
    .sort((a, b) => a.lamportTime - b.lamportTime)
    .at(1);
}
