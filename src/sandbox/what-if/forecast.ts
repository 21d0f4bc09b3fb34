/** Follows a copy of the simulation, and counts the tasks whose containers really run, whatever the managers believe. */
import { confirmedCounts, isAlive } from '../../protocol/really-running.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Sandbox } from '../copy/sandbox.ts';

/** The interval at which running tasks are counted. */
const SAMPLE = 250_000;

/** The fewest tasks of a service that ran at once, and for how many seconds none did. */
export interface Low {
  running: number;
  noneFor: number;
}

export class Forecast {
  /** By the id of the service. */
  readonly lows = new Map<string, Low>();
  /** The ids of the services whose update Swarm has begun to roll back by itself. */
  readonly failedUpdates = new Set<string>();
  readonly before: Snapshot;
  readonly copy: Sandbox;
  after: Snapshot;

  constructor(before: Snapshot, copy: Sandbox) {
    this.before = before;
    this.after = before;
    this.copy = copy;
    const counts = confirmedCounts(before, isAlive);
    for (const { id } of before.services) this.lows.set(id, { running: counts.get(id) ?? 0, noneFor: 0 });
  }

  get seconds(): number {
    return Math.round((this.after.now - this.before.now) / 1e6);
  }

  async step(): Promise<void> {
    await this.copy.runner.driver.advance(this.copy.world.now + SAMPLE);
    this.after = this.copy.world.snapshot();
    const counts = confirmedCounts(this.after, isAlive);
    for (const { id, updateStatus } of this.after.services) {
      if (updateStatus?.message.startsWith('update rolled back')) this.failedUpdates.add(id);
      const [low, running] = [this.lows.get(id), counts.get(id) ?? 0];
      if (!low) continue;
      low.running = Math.min(low.running, running);
      if (running === 0) low.noneFor += SAMPLE / 1e6;
    }
  }
}
