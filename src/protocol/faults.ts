/**
 * Faults and their repairs, which enter the simulation beside Engine API requests. A machine is named by its host name
 * (`node1`).
 */
import {
  type ArgumentsOf,
  defaulted,
  type Field,
  field,
  internal,
  number,
  type ObjectOf,
  optional,
  setting,
  text,
  texts,
  whole,
  word,
} from './fault-fields.ts';

/** The settings in a host's `/etc/docker/daemon.json`. */
export interface EngineSettings {
  /** Matched by constraints as `engine.labels.KEY`. */
  labels: Readonly<Record<string, string>>;
  /** Generic resources: a count of one kind, or one named item. */
  resources: readonly { readonly kind: string; readonly value: number | string }[];
  /** Rules out swarm mode. Simplified: containers still stop with the daemon. */
  liveRestore?: boolean;
}

/** `moby: daemon/config/config_linux.go IsSwarmCompatible` */
export const LIVE_RESTORE_CONFLICT = '--live-restore daemon configuration is incompatible with swarm mode';

function isEngineSettings(value: unknown): value is EngineSettings {
  const { labels, resources } = Object(value) as Partial<EngineSettings>;
  const isAmount = (amount: unknown): boolean =>
    typeof amount === 'string' || (Number.isSafeInteger(amount) && Number(amount) >= 0);
  return (
    typeof labels === 'object' &&
    labels !== null &&
    Object.values(labels).every((label) => typeof label === 'string') &&
    Array.isArray(resources) &&
    resources.every((one) => typeof one?.kind === 'string' && isAmount(one.value))
  );
}

/** An address that a host has besides its main one. */
export interface ExtraAddress {
  /** With its prefix length. */
  readonly address: string;
  /** `eth0`, `lo`, or a further network card, which exists while it has an address. */
  readonly device: string;
}

const hostName = <Name extends string>(name: Name) => text(name, 'a host name');
const machine = hostName('machine');
const machines = texts('machines', 'a list of host names');
const link = [
  { ...hostName('from'), label: 'the host' },
  { ...hostName('to'), label: 'the other host' },
] as const;
const port = [
  whole('port', 0, 65_535),
  { ...defaulted(word('protocol', 'tcp', 'udp'), 'tcp'), separator: '/' },
] as const;
const extraAddress = [
  text('address', 'an address such as 10.0.2.15/24'),
  defaulted(text('device', 'a device such as eth1'), 'eth0'),
] as const;
const engine = internal(field('engine', "a daemon's labels and resources", isEngineSettings));

/**
 * Every kind of fault, with its fields in the order in which scripts and lessons give them. The types, the validation
 * and both syntaxes follow from this table. "Add a fault" in src/README.md has the recipe.
 */
export const FAULTS = {
  /** Everything on the machine stops at once; what was not synced to disk is gone. */
  'power-off': [machine],
  /** Power on: disk as it was synced, daemon starts, containers are started again by swarm only. */
  'power-on': [machine],
  /** Clean stop of the daemon: containers get their signals, sessions end. */
  'daemon-stop': [machine],
  /** `engine` replaces the daemon's settings. Without it, they stay as they were. */
  'daemon-start': [machine, engine],
  /** Clean stop and start in one. */
  'daemon-restart': [machine, engine],
  /** The daemon is frozen (SIGSTOP). Containers keep running, and its peers get neither replies nor errors. */
  'daemon-pause': [machine],
  /** The daemon resumes (SIGCONT) and handles whatever arrived in the meantime. */
  'daemon-resume': [machine],
  /** The clock and the daemon's timers run at this rate (faster above 1). Pending timers are moved too. */
  'clock-rate': [machine, number('rate', 0.1, 10)],
  /** The clock jumps by this many seconds. The machine's timestamps change, and its timers do not. */
  'clock-jump': [machine, number('seconds', -1e9, 1e9)],
  /** The clock returns to the true time and rate. */
  'clock-mend': [machine],
  /** Every disk sync takes this long. */
  'disk-slow': [machine, number('syncMs', 0, 60_000)],
  /** The disk is full. A manager stops, images and containers cannot be created, and running containers continue. */
  'disk-full': [machine],
  /** Restores the disk's space and speed. */
  'disk-mend': [machine],
  /**
   * The machine goes off and comes back, when it has power, with another disk: an empty one, or the old one without what Raft
   * keeps there (`/var/lib/docker/swarm/raft`).
   */
  'disk-lost': [machine, { ...defaulted(word('what', 'everything', 'raft'), 'everything'), label: 'the lost part' }],
  /** Network cable out: nothing leaves or reaches the machine. */
  'cable-cut': [machine],
  'cable-mend': [machine],
  /** One direction of one pair of machines. */
  'link-cut': link,
  'link-mend': link,
  /** All links between these machines and all others, in both directions. */
  partition: [machines],
  /** Restores all links of these machines: not cut, not clogged, of default quality. */
  'links-mend': [machines],
  /**
   * Changes the quality of the link in both directions, or with `oneWay` in one; absent fields stay. Datagrams can be doubled
   * and overtaken, raft messages (calls of their own) overtaken, other TCP neither.
   */
  'link-quality': [
    ...link,
    setting(number('delayMs', 0, 600_000)),
    setting(number('jitterMs', 0, 600_000)),
    setting(number('loss', 0, 1)),
    setting(number('duplication', 0, 1)),
    setting(number('reordering', 0, 1)),
    internal(field('oneWay', 'true', (value) => value === true)),
  ],
  /** One direction is clogged: what is sent waits, and all of it arrives at once when the link is free again. */
  'link-clog': link,
  'link-unclog': link,
  /** Packets to this port of the machine vanish. With `exceptIpsec`, those of encrypted overlay networks get through. */
  'port-close': [machine, ...port, internal(field('exceptIpsec', 'true', (value) => value === true))],
  'port-open': [machine, ...port],
  /** Gives the host a further address, or takes it away. See `ExtraAddress`. */
  'address-add': [machine, ...extraAddress],
  'address-remove': [machine, ...extraAddress],
  /**
   * Sets the size of the largest packet that the host's `eth0` sends or receives, from the smallest that every IPv4 host
   * must handle to the usual size of jumbo frames. The default is 1500.
   */
  mtu: [machine, { ...whole('bytes', 576, 9000), label: 'the MTU' }],
  /** Not a fault, but the same kind of input: creates and powers on a machine with an empty disk, in no swarm. */
  'machine-create': [
    machine,
    text('address', 'an IPv4 address'),
    // As `uname -m` prints it. Absent: `x86_64`.
    optional(word('architecture', 'x86_64', 'aarch64', 'armv7l', 'ppc64le', 's390x', 'riscv64')),
    internal({ ...number('cpus', 1, 256), label: 'the CPU count' }),
    internal({ ...number('memoryBytes', 2 ** 26, 2 ** 45), label: 'the memory', expected: '64 MiB to 32 TiB' }),
    engine,
    // Defaults to true. The first release did not make a new machine known to the network once a packet had been sent. Its
    // recordings get false when they are read, so that they reach the state that was saved.
    internal(field('reachable', 'true or false', (value) => typeof value === 'boolean')),
  ],
  /** Removes a machine and its disk for good. The swarm's record of it stays. */
  'machine-remove': [machine],
  /** The main process of a container ends with this exit code (137 = SIGKILL by hand). */
  'container-crash': [
    machine,
    text('container', "a container's name or id"),
    defaulted(whole('exitCode', 0, 255), 137),
  ],
  /**
   * Managers draw their election timeouts from this many values, one tick apart. Swarm has 10, and 1 leaves no
   * randomness. Simplified: Docker has no such setting.
   */
  'election-spread': [whole('values', 1, 100)],
  /** The election timer of a follower or candidate runs out now. */
  'raft-timeout': [machine],
  /** A leader gets `docker node update --label-add x=N` for its own node, which makes one entry. N counts up. */
  'raft-write': [machine],
  /** Raft messages wait on their links, and the managers' Raft timers stand still, until `raft-release`. */
  'raft-hold': [],
  'raft-release': [],
  /** Delivers the oldest waiting message of this direction. */
  'raft-deliver': link,
  /** Loses the oldest Raft message of this direction, or the one at `position`. It need not be held. */
  'raft-drop': [...link, optional(whole('position', 1, 10_000))],
  /** One round: the messages that wait now, and not their replies. */
  'raft-deliver-all': [],
  'raft-drop-all': [],
  /** While messages are held, advances every Raft timer. An election timer stops at zero and waits for `raft-timeout`. */
  'raft-tick': [whole('ticks', 1, 100)],
  /** Off: until the hold ends, an AppendEntries carries at most one entry. Raft stays safe. */
  'raft-batching': [word('state', 'on', 'off')],
  /** Off: until the hold ends, leaders also commit entries of earlier terms by counting copies. This breaks Raft (5.4.2). */
  'raft-commit-rule': [word('state', 'on', 'off')],
} as const satisfies Record<string, readonly Field[]>;

export type FaultKind = keyof typeof FAULTS;

type Flat<Fields> = { [Name in keyof Fields]: Fields[Name] };

export type FaultOf<Kind extends FaultKind> = {
  [One in Kind]: Flat<{ kind: One } & ObjectOf<(typeof FAULTS)[One]>>;
}[Kind];

export type Fault = FaultOf<FaultKind>;

/** The faults that play Raft by hand. */
export type RaftMove = Extract<Fault, { kind: `raft-${string}` }>;

export const isRaftMove = (fault: Fault): fault is RaftMove => fault.kind.startsWith('raft-');

/** The moves that change how the managers behave. */
export type RaftSwitch = FaultOf<'raft-batching' | 'raft-commit-rule'>;

export const isRaftSwitch = (fault: Fault): fault is RaftSwitch =>
  fault.kind === 'raft-batching' || fault.kind === 'raft-commit-rule';

/** The node label that `raft-write` sets. */
export const WRITTEN_LABEL = 'x';

/** Returns a value that no earlier `raft-write` had, and that changes these labels. */
export const nextWrittenValue = (last = 0, labels: Readonly<Record<string, string>> = {}): number =>
  last + (labels[WRITTEN_LABEL] === String(last + 1) ? 2 : 1);

/** Lists the hosts that a fault names. */
export function hostsOfFault(fault: Fault): readonly string[] {
  if ('machines' in fault) return fault.machines;
  if ('machine' in fault) return [fault.machine];
  return 'from' in fault ? [fault.from, fault.to] : [];
}

/** The arguments of a script's `fault(kind, ...)` after the kind. */
export type FaultArguments<Kind extends FaultKind> = ArgumentsOf<(typeof FAULTS)[Kind]>;

/** The specification of a new machine. */
export type NewMachine = Omit<FaultOf<'machine-create'>, 'kind'>;

/** Whether a fault was applied, or why not (unknown machine, already off, ...). */
export type FaultResult = { ok: true } | { ok: false; error: { kind: 'not-found' | 'invalid'; message: string } };
