/** Shares one snapshot among the parts of a frame that read the same moment: the stories, the pacer and the pages. */
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { World } from '../../sandbox/simulation/world.ts';

type Source = Pick<World, 'now' | 'executed' | 'lastEventId' | 'snapshot'>;

export class FrameSnapshot {
  #kept: { world: Source; moment: string; snapshot: Snapshot } | null = null;

  of(world: Source): Snapshot {
    const moment = `${world.now} ${world.executed} ${world.lastEventId}`;
    if (this.#kept?.world !== world || this.#kept.moment !== moment)
      this.#kept = { world, moment, snapshot: world.snapshot() };
    return this.#kept.snapshot;
  }

  /** An input can change the state without an event, so no snapshot is kept from one frame to the next. */
  clear(): void {
    this.#kept = null;
  }
}
