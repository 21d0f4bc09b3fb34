/** A simulation as its drivers see it. */

import type { Checkpoint } from '../../engine/checkpoint.ts';
import { Cluster } from '../../engine/cluster.ts';
import { imageLibrary } from '../../images/partial-library.ts';
import type { Start } from '../../protocol/start.ts';

/** The engine's parts are hidden, because a change that bypasses the inputs could not be replayed. */
export type World = Omit<
  Cluster,
  'library' | 'kernel' | 'hardware' | 'machines' | 'machine' | 'addMachine' | 'fabric' | 'probePause' | 'inference'
>;

/** A saved simulation state. Its content is private to the engine. */
export interface WorldCheckpoint {
  /** Later checkpoints have greater numbers. */
  readonly serial: number;
  /** The estimated bytes that it holds on to, by the serial number of the checkpoint that first held them. */
  readonly bytes: ReadonlyMap<number, number>;
  /** Set if it holds no state, because the simulation is formed again from this scenario. */
  readonly start?: Start;
}

export const formWorld = (start: Start): World => Cluster.create(start, imageLibrary);

export const restoreWorld = (checkpoint: WorldCheckpoint): World =>
  Cluster.restore(checkpoint as Checkpoint, imageLibrary);
