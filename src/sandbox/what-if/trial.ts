/** Runs a copy of the simulation, and counts the tasks whose containers really run, whatever the managers believe. */
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { World } from '../simulation/world.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';

/** The interval at which running tasks are counted. */
const SAMPLE = 250_000;

/** The fewest tasks of a service that ran at once, and for how many seconds none did. */
export interface Low {
  running: number;
  noneFor: number;
}

export class Trial {
  /** By the id of the service. */
  readonly lows = new Map<string, Low>();
  /** The ids of the services whose update Swarm has begun to roll back by itself. */
  readonly failedUpdates = new Set<string>();
  readonly before: Snapshot;
  readonly driver: WorldDriver;
  after: Snapshot;
  readonly #copy: World;

  constructor(before: Snapshot, copy: World, driver: WorldDriver) {
    this.before = before;
    this.after = before;
    this.#copy = copy;
    this.driver = driver;
    const counts = runningByService(before);
    for (const { id } of before.services) this.lows.set(id, { running: counts.get(id) ?? 0, noneFor: 0 });
  }

  get seconds(): number {
    return Math.round((this.after.now - this.before.now) / 1e6);
  }

  async step(): Promise<void> {
    await this.driver.advance(this.#copy.now + SAMPLE);
    this.after = this.#copy.snapshot();
    const counts = runningByService(this.after);
    for (const { id, updateStatus } of this.after.services) {
      if (updateStatus?.message.startsWith('update rolled back')) this.failedUpdates.add(id);
      const [low, running] = [this.lows.get(id), counts.get(id) ?? 0];
      if (!low) continue;
      low.running = Math.min(low.running, running);
      if (running === 0) low.noneFor += SAMPLE / 1e6;
    }
  }
}

/** The ids of the tasks whose container runs or is paused. */
export function tasksWithContainer({ machines }: Snapshot): Set<string> {
  const ids = new Set<string>();
  for (const { power, containers } of machines)
    for (const { taskId, state } of power ? containers : [])
      if (taskId !== null && (state === 'running' || state === 'paused')) ids.add(taskId);
  return ids;
}

export function runningByService(snapshot: Snapshot): Map<string | null, number> {
  const [real, counts] = [tasksWithContainer(snapshot), new Map<string | null, number>()];
  for (const { id, serviceId, state, desiredState } of snapshot.tasks)
    if (state === 'running' && desiredState === 'running' && real.has(id))
      counts.set(serviceId, (counts.get(serviceId) ?? 0) + 1);
  return counts;
}
