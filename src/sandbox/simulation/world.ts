/** A simulation as its drivers see it. */

import type { Checkpoint } from '../../engine/checkpoint.ts';
import { Cluster } from '../../engine/cluster.ts';
import { imageLibrary } from '../../images/partial-library.ts';
import type { Formation } from '../../protocol/earlier-rules.ts';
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
  readonly start?: Formation;
}

export const formWorld = (start: Start): World => Cluster.create(start, imageLibrary);

/** Returns the field with which a saved session or a `Formation` forms this simulation again. */
export const formedWithOf = ({ formedWith }: World): Pick<Formation, 'earlier'> =>
  formedWith.length > 0 ? { earlier: formedWith } : {};

export const restoreWorld = (checkpoint: WorldCheckpoint): World =>
  Cluster.restore(checkpoint as Checkpoint, imageLibrary);
