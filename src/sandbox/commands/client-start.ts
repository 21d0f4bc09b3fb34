/**
 * The time that a `docker` client takes to start. The managers use it to finish the previous command's work: without it,
 * `service create -d && service scale` would read a version that the allocator is about to replace.
 *
 * Simplified: a start counts from the last write to the swarm, so that `docker ps` still answers while time is paused.
 */
import type { ApiRequest, ApiResponse, CancelSignal } from '../../protocol/api.ts';
import { onlyReads } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { World } from '../simulation/world.ts';
import { isRead, type WorldDriver } from '../simulation/world-driver.ts';

/** Measured: `docker --version` of client 28.2.2 takes 30 to 50 ms. */
const START_TIME: Micros = 50_000;
const SWARM_PATH = /^\/(services|nodes|networks|secrets|configs|swarm)\//;
const SWARM_COMMAND = /^docker (service|stack|node|network|secret|config|swarm) /;

/** `command` has no arguments, as in `docker service ls`. */
export const writesSwarm = (command: string): boolean => SWARM_COMMAND.test(command) && !onlyReads(command);

export const readsSwarm = (command: string): boolean => SWARM_COMMAND.test(command) && onlyReads(command);

export class ClientStart {
  readonly #driver: WorldDriver;
  /** When each branch's last write was answered. */
  readonly #writtenAt = new WeakMap<World, Micros>();
  #isTypedSince = false;
  #waiting = 0;

  constructor(driver: WorldDriver) {
    this.#driver = driver;
  }

  noteAnswer(request: ApiRequest, { status }: ApiResponse): void {
    if (isRead(request) || status >= 400 || !SWARM_PATH.test(request.path)) return;
    const { world } = this.#driver;
    this.#writtenAt.set(world, world.now);
    this.#isTypedSince = false;
  }

  /** Whoever types this soon after a write has paused or slowed time to look at it. Then only a further write waits. */
  noteTyping(): void {
    this.#isTypedSince = true;
  }

  get isWaiting(): boolean {
    return this.#waiting > 0;
  }

  /** Returns null if the client can begin at once. `command` has no arguments, as in `docker service ls`. */
  wait(command: string, signal: CancelSignal): Promise<void> | null {
    const ms = this.#remainingMs(command);
    if (ms === 0) return null;
    this.#waiting++;
    return this.#driver.clock.sleep(ms, signal).finally(() => this.#waiting--);
  }

  #remainingMs(command: string): number {
    const { world } = this.#driver;
    const writtenAt = this.#writtenAt.get(world);
    if (world.earlier.includes('instantClients') || writtenAt === undefined) return 0;
    return this.#isTypedSince && !writesSwarm(command) ? 0 : Math.max(0, writtenAt + START_TIME - world.now) / 1000;
  }
}
