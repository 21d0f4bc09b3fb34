/** Makes simulations that run these images. */
import type { Checkpoint } from '../engine/checkpoint.ts';
import { Cluster } from '../engine/cluster.ts';
import type { Progress } from '../engine/progress.ts';
import type { Formation } from '../protocol/earlier-rules.ts';
import { imageLibrary } from './library.ts';

export const createCluster = (start: Formation): Cluster => Cluster.create(start, imageLibrary);

export const formingCluster = (start: Formation): Progress<Cluster> => Cluster.forming(start, imageLibrary);

export const restoreCluster = (checkpoint: Checkpoint | { start: Formation }): Cluster =>
  Cluster.restore(checkpoint, imageLibrary);
