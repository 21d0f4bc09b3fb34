/**
 * Runs a container's health check periodically and derives its health status from the results. `moby: daemon/health.go`
 */

import { formatDuration } from '../../lib/go-template/go-duration.ts';
import { ASSUMED_CHECK } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import { hexId } from '../kernel/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { seconds } from '../kernel/time.ts';
import { type Container, type ContainerConfig, execAction, isUp, type Probe } from './container.ts';
import { failingProbe } from './defined-health.ts';
import type { ImageLibrary } from './image-library.ts';
import type { Processes } from './processes.ts';

/** The prefix of health check tokens and timers. */
export const PROBE = 'probe/';
export const DEFAULT_INTERVAL: Micros = seconds(30);
/** Limits on the stored results and on the output of each. */
const MAX_PROBES = 5;
const PROBE_OUTPUT = 4096;

/** The runtime operations that health checks need. */
interface HealthOwner {
  readonly library: ImageLibrary;
  find(id: string): Container | undefined;
  schedule(delay: Micros, kind: string, data: Readonly<Record<string, unknown>>): void;
  clockRate(): number;
  /** For `docker events`. */
  event(container: Container, action: string, more: Readonly<Record<string, string>>): void;
  /** The container has become healthy or unhealthy. */
  changed(container: Container): void;
}

export class HealthChecks {
  private readonly kernel: Kernel;
  private readonly processes: Processes;
  private readonly owner: HealthOwner;

  constructor(kernel: Kernel, processes: Processes, owner: HealthOwner) {
    this.kernel = kernel;
    this.processes = processes;
    this.owner = owner;
  }

  /** Schedules a check after the container has started or its last check has finished. */
  scheduleNext(container: Container): void {
    const { health } = container.config;
    if (!health) return;
    const { interval, startInterval, startPeriod } = withDefaults(health);
    const starting =
      container.health.status === 'starting' &&
      startPeriod > 0 &&
      this.kernel.now - (container.startedAt ?? 0) < startPeriod;
    const delay = starting ? startInterval : interval;
    container.nextCheck = this.kernel.now + Math.round(delay / this.owner.clockRate());
    this.owner.schedule(delay, 'runtime.probe', { id: container.id, run: container.run });
  }

  /**
   * A paused container becomes unhealthy without notification, so its task keeps running. `container/health.go
   * CloseMonitorChannel`
   */
  paused(container: Container): void {
    if (container.config.health) container.health = { ...container.health, status: 'unhealthy' };
  }

  /** Starts a check that is due. */
  probe(id: string, run: number): void {
    const container = this.owner.find(id);
    if (!container || container.run !== run || !isUp(container) || !container.config.health) return;
    if (container.state === 'paused') return this.scheduleNext(container);
    const { test, timeout } = withDefaults(container.config.health);
    const execID = hexId(this.kernel.random('health-checks'));
    container.probing = { execID, startedAt: this.kernel.now, output: '' };
    const argv = test[0] === 'CMD-SHELL' ? ['/bin/sh', '-c', test[1] ?? ''] : test.slice(1);
    const words = failingProbe(container, this.kernel.now) ?? argv;
    const token = `${PROBE}${id}/${run}/${container.nextProcess}`;
    this.owner.schedule(timeout, 'runtime.timer', { id, run, kind: token });
    for (const step of ['exec_create', 'exec_start'] as const)
      this.owner.event(container, execAction(step, argv), { execID });
    this.processes.start(container, this.owner.library.commandProgram, words, token);
  }

  /** Fails a check that exceeded its timeout. */
  timedOut(token: string): void {
    const container = this.owner.find(token.split('/')[1]!);
    const process = container?.processes.find((one) => one.token === token);
    if (!container || !process) return;
    const { timeout } = withDefaults(container.config.health!);
    if (container.probing)
      container.probing.output = `Health check exceeded timeout (${formatDuration(timeout * 1000)})`;
    this.processes.end(container, process, -1);
  }

  /** Records the result of a check. */
  probed(container: Container, ownCode: number): void {
    const { output = '', lastGap } = container.probing ?? {};
    // A command that is only assumed to succeed cannot do so if it calls a port on which nothing listens.
    const isAssumed = ownCode === 0 && lastGap !== 'stand-in' && whyAssumed(output, lastGap, 0) !== null;
    const code = isAssumed && this.owner.library.noteOnCheck(container, this.kernel.earlier) ? 1 : ownCode;
    const exitCode =
      code > 0 &&
      this.owner.library.excusesCheck(container, this.kernel.earlier) &&
      !failingProbe(container, this.kernel.now)
        ? 0
        : code;
    if (container.state === 'paused') return this.scheduleNext(container);
    if (container.state !== 'running' || !container.config.health) return;
    const execID = container.probing?.execID ?? '';
    this.owner.event(container, 'exec_die', { execID, exitCode: String(exitCode < 0 ? 137 : exitCode) });
    const { retries, startPeriod } = withDefaults(container.config.health);
    const was = container.health.status;
    const log = [...(container.health.log ?? []), this.probeResult(container, exitCode, code)].slice(-MAX_PROBES);
    container.health = { ...container.health, log };
    if (exitCode === 0) container.health = { status: 'healthy', failingStreak: 0, log };
    else if (was !== 'starting' || this.kernel.now - (container.startedAt ?? 0) >= startPeriod) {
      const failingStreak = container.health.failingStreak + 1;
      const { failingSince = this.kernel.now } = container.health;
      container.health = { status: failingStreak >= retries ? 'unhealthy' : was, failingStreak, failingSince, log };
    }
    if (container.health.status !== was) this.owner.changed(container);
    this.scheduleNext(container);
  }

  /** `ownCode` is the command's exit code. It differs from `exitCode` if the check was excused. */
  private probeResult(container: Container, exitCode: number, ownCode: number): Probe {
    const { startedAt = this.kernel.now, output: whole = '', lastGap } = container.probing ?? {};
    const text = whole.slice(0, PROBE_OUTPUT);
    const isExplained = exitCode !== 0 || this.kernel.earlier.includes('lenientPrograms');
    const reason = isExplained ? null : whyAssumed(whole, lastGap, ownCode);
    // A check whose tool is missing has not called anything.
    const hasCalled = exitCode > 0 && lastGap !== 'no-program' && !/not found|^OCI runtime/.test(text);
    const missed = hasCalled ? this.owner.library.noteOnCheck(container, this.kernel.earlier) : null;
    const note = reason === null ? missed : `${ASSUMED_CHECK}, because ${reason}.`;
    const output = note === null ? text : `${text.replace(/[^\n]$/, '$&\n')}${note}\n`;
    return { startedAt, endedAt: this.kernel.now, exitCode, output };
  }
}

/** Returns why a check that has passed proves nothing about the real image, or null if all of it was simulated. */
function whyAssumed(output: string, lastGap: string | undefined, ownCode: number): string | null {
  if (ownCode !== 0) return `its exit code ${ownCode} comes from something that is not simulated`;
  if (lastGap === 'stand-in') return 'a stand-in has answered it';
  return lastGap === 'skipped' || /^swarmscope: /m.test(output) ? 'a part of it is not simulated' : null;
}

/** Replaces zero values with Docker's defaults. */
export function withDefaults(health: NonNullable<ContainerConfig['health']>): NonNullable<ContainerConfig['health']> {
  return {
    ...health,
    interval: health.interval || DEFAULT_INTERVAL,
    timeout: health.timeout || seconds(30),
    startInterval: health.startInterval || seconds(5),
    retries: health.retries || 3,
  };
}
