/**
 * H1: a container's health follows its probes. One success makes it healthy, and exactly `retries` consecutive failures
 * make it unhealthy. Failures in the start period do not count, and probes are one interval apart. Each health change
 * is checked against the daemon's probe log.
 * Source: `docker service create --help` (health-interval, health-retries, health-start-period).
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Container, Probe } from '../../engine/runtime/container.ts';
import type { EventOf, Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
/** Docker's defaults. */
const INTERVAL = 30 * SECOND;
const START_INTERVAL = 5 * SECOND;
const RETRIES = 3;
/** The length of the daemon's probe log. Longer failure streaks cannot be counted. */
const KEPT = 5;

export class HealthChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  /** When each daemon last resumed after a freeze. Its probes were late until then. */
  private readonly resumed = new Map<string, Micros>();
  private violation: Violation | null = null;

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
    cluster.kernel.onEventOf('daemon.resumed', ({ machine }) => this.resumed.set(machine!, cluster.now));
    // Record the violation now and throw it after the event, so that it does not unwind through the engine.
    cluster.kernel.onEventOf('container.health', (event) => (this.violation ??= this.changed(event)));
  }

  /** Call after every event. */
  observe(): void {
    if (this.violation) throw this.violation;
  }

  private changed({ machine = '', data }: EventOf<'container.health'>): Violation | null {
    const { containers } = this.cluster.machine(machine)!.runtime.state;
    const container = [...containers.values()].find(({ config }) => config.name === data.name)!;
    const probes = (container.health.log ?? []).filter(({ startedAt }) => startedAt >= container.startedAt!);
    const isPunctual = this.history.hasCorrectClocks && (this.resumed.get(machine) ?? -1) < container.startedAt!;
    const wrong = checkStatus(container, probes) ?? (isPunctual ? checkInterval(container, probes) : null);
    return wrong ? new Violation('H1 health is what probes say', `${container.config.name} ${wrong}`) : null;
  }
}

function checkStatus({ config, health, startedAt }: Container, probes: readonly Probe[]): string | null {
  const success = probes.findLastIndex(({ exitCode }) => exitCode === 0);
  const failed = probes.slice(success + 1);
  if (health.status === 'healthy') return failed.length === 0 ? null : 'is healthy, and its last probe has failed';
  const { retries, startPeriod } = config.health!;
  // A success ends the start period.
  const counted = failed.filter(({ endedAt }) => success >= 0 || endedAt - startedAt! >= startPeriod).length;
  const wanted = retries || RETRIES;
  return counted === Math.min(wanted, KEPT) ? null : `is unhealthy after ${counted} failures in a row, not ${wanted}`;
}

function checkInterval({ config, startedAt }: Container, probes: readonly Probe[]): string | null {
  const { interval, startInterval, startPeriod } = config.health!;
  for (const [i, probe] of probes.entries()) {
    const before = probes[i - 1]?.endedAt ?? (probes.length < KEPT ? startedAt! : null);
    if (before === null) continue;
    const pause = probe.startedAt - before;
    const mayBeStarting = before - startedAt! < startPeriod;
    if (pause !== (interval || INTERVAL) && !(mayBeStarting && pause === (startInterval || START_INTERVAL)))
      return `is probed after ${pause / SECOND} s, its interval is ${(interval || INTERVAL) / SECOND} s`;
  }
  return null;
}
