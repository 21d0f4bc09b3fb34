/**
 * Pauses the probe timers of a large cluster while every probe is certain to succeed. Whatever could make one fail (a
 * fault, a stopping daemon, a new key) emits a trace event, and any trace event resumes all timers at once, in phase.
 */
import type { EventId } from '../../../protocol/events.ts';
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import type { Hardware } from '../../hardware/hardware.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { seconds } from '../../kernel/time.ts';
import { changedMembers } from './member-table.ts';
import { GOSSIP, type Member } from './messages.ts';
import type { NetworkDb } from './network-db.ts';
import { canDecrypt } from './transport.ts';

/** Probes pause only after this long without a trace event, so that a busy cluster does not keep stopping them. */
const QUIET_TIME = seconds(3);

export class ProbePause {
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly nodes: () => readonly NetworkDb[];
  private isPaused: boolean;

  constructor(kernel: Kernel, hardware: Hardware, nodes: () => readonly NetworkDb[]) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.nodes = nodes;
    this.isPaused = nodes().some(({ state }) => state.probePause !== null);
    kernel.on<EventId>('gossip.quiet-check', (lastEvent) => this.check(lastEvent));
    kernel.onEvent(() => this.resume());
  }

  /** Starts to watch for quiet periods. Without this call, probes never pause. */
  watch(): void {
    this.kernel.schedule(QUIET_TIME, 'gossip.quiet-check', 'world', this.kernel.state.trace.lastId, 0);
  }

  private check(lastEvent: EventId): void {
    if (lastEvent !== this.kernel.state.trace.lastId) return this.watch();
    const running = this.nodes().filter((node) => node.isRunning);
    if (!this.isSettled(running)) return this.watch();
    this.isPaused = true;
    for (const node of running) pauseProbes(node);
  }

  private resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    for (const node of this.nodes()) resumeProbes(node);
    this.watch();
  }

  /** True if all running nodes reach each other, and each believes exactly those to be present. */
  private isSettled(running: readonly NetworkDb[]): boolean {
    const [first] = running;
    if (!first || this.hardware.state.links.size > 0 || !running.every((node) => isIdleLike(node, first))) return false;
    const names = new Set(running.map(({ name }) => name));
    const machines = new Set(running.map(({ self }) => self.machine));
    const roster = running.find(({ roster }) => roster)?.roster;
    const gone = roster?.members.filter(({ name }) => !names.has(name)) ?? [];
    return running.every((node) => agreesWith(node, names, machines, gone));
  }
}

/** Stops the probe timer when it next fires. */
function pauseProbes(db: NetworkDb): void {
  db.state.probePause = { since: null };
}

/** Restarts the probe timer at the time and position that it would have reached. */
function resumeProbes(db: NetworkDb): void {
  const since = db.state.probePause?.since ?? null;
  db.state.probePause = null;
  if (since === null) return;
  const { probeInterval } = GOSSIP;
  const missed = Math.floor((db.kernel.now - since) / probeInterval) + 1;
  db.state.membership.roundAt += missed;
  db.kernel.because(0, () => db.schedule(since + missed * probeInterval - db.kernel.now, 'gossip.probe', {}));
}

/** True if this node has nothing to send or await, and reaches `other` with the same key. */
function isIdleLike(db: NetworkDb, other: NetworkDb): boolean {
  const { probe, primaryKey } = db.state;
  return (
    probe === null &&
    db.hasNoBroadcasts &&
    primaryKey === other.state.primaryKey &&
    canDecrypt(db, primaryKey) &&
    db.hardware.isHealthyPath(db.ownHardware, other.ownHardware, GOSSIP_PORT, 'udp') &&
    !db.kernel.isFrozen(db.machine)
  );
}

/**
 * True if this node has no member left to suspect, clear or reconnect to. `names` and `machines` are those of the
 * running nodes, and `gone` are the roster's other members.
 */
function agreesWith(
  db: NetworkDb,
  names: ReadonlySet<string>,
  machines: ReadonlySet<string>,
  gone: readonly Member[],
): boolean {
  const { members } = db.state.membership;
  if (members.roster && !gone.every(({ name }) => members.changes.has(name))) return false;
  return changedMembers(members).every(({ name, machine, state }) =>
    state === 'alive' ? names.has(name) : state === 'left' || (state === 'failed' && !machines.has(machine)),
  );
}
