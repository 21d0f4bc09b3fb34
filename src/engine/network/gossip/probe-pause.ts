/**
 * Pauses the probe timers of a large cluster while every probe is certain to succeed. Whatever could make one fail (a
 * fault, a stopping daemon, a new key) emits a trace event, and any trace event resumes all timers at once, in phase.
 */
import type { EventId } from '../../../protocol/events.ts';
import type { Hardware } from '../../hardware/hardware.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { seconds } from '../../kernel/time.ts';
import type { NetworkDb } from './network-db.ts';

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
    for (const node of running) node.pauseProbes();
  }

  private resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    for (const node of this.nodes()) node.resumeProbes();
    this.watch();
  }

  /** True if all running nodes reach each other, and each believes exactly those to be present. */
  private isSettled(running: readonly NetworkDb[]): boolean {
    const [first] = running;
    if (!first || this.hardware.state.links.size > 0 || !running.every((node) => node.isIdleLike(first))) return false;
    const names = new Set(running.map(({ name }) => name));
    const machines = new Set(running.map(({ self }) => self.machine));
    const roster = running.find(({ roster }) => roster)?.roster;
    const gone = roster?.members.filter(({ name }) => !names.has(name)) ?? [];
    return running.every((node) => node.agreesWith(names, machines, gone));
  }
}
