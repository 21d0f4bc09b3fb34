/** Follows a copy of the simulation, and counts the tasks whose containers really run, whatever the managers believe. */

import { assess, countsOf } from '../../diagnosis/assessment/assess.ts';
import type { ServiceAssessment } from '../../diagnosis/assessment/services.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Sandbox } from '../copy/sandbox.ts';

/** The interval at which running tasks are counted. */
const SAMPLE = 250_000;

/** The fewest tasks of a service that ran at once, and for how many seconds none did. */
export interface Low {
  running: number;
  noneFor: number;
}

/** A preview reports a pause separately, so a paused task is not missing. */
export const aliveCount = ({ confirmed, paused }: ServiceAssessment): number => confirmed + paused;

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
    for (const [id, counts] of assess(before).services) this.lows.set(id, { running: aliveCount(counts), noneFor: 0 });
  }

  get seconds(): number {
    return Math.round((this.after.now - this.before.now) / 1e6);
  }

  async step(): Promise<void> {
    await this.copy.runner.driver.advance(this.copy.world.now + SAMPLE);
    this.after = this.copy.world.snapshot();
    for (const service of this.after.services) {
      const { id, updateStatus } = service;
      if (updateStatus?.message.startsWith('update rolled back')) this.failedUpdates.add(id);
      const [low, running] = [this.lows.get(id), aliveCount(countsOf(this.after, service))];
      if (!low) continue;
      low.running = Math.min(low.running, running);
      if (running === 0) low.noneFor += SAMPLE / 1e6;
    }
  }
}
