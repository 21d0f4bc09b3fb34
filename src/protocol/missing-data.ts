/** The data that a task's container starts without, although its predecessor in the slot held it. */

/** `queued` and `item` are elements of lists, as in `HeldData`. */
export type DataUnit = 'row' | 'table' | 'queued' | 'item' | 'key' | 'file';

/** Why the data has not reached the new container. `source` is the name of a volume, or a bind mount's host path. */
export type MissingReason =
  /** The server had not saved it, or its file was in the container's own layer or in a tmpfs mount. */
  | { is: 'memory' | 'layer' | 'tmpfs' }
  /** The new Redis has `appendonly`, and so does not read the snapshot. */
  | { is: 'ignored' }
  /** `hides` is the named volume or host path that was mounted above the anonymous volume. */
  | { is: 'anonymous'; hides?: string }
  /** With `hasOther`, the new container has found other data in that place on its own node. */
  | { is: 'stayed'; source: string; hasOther?: true }
  /** The node has lost its disk, the volume was removed, or the new container does not mount it there. */
  | { is: 'wiped' | 'removed' | 'unmounted'; source: string };

export interface MissingData {
  /** The id of the predecessor's container, and its host. */
  container: string;
  from: string;
  unit: DataUnit;
  count: number;
  /** The predecessor held more than `count`. The new container has the rest, or its init scripts create it. */
  isPart?: true;
  /** The path in the container, if one file is missing. */
  path?: string;
  reason: MissingReason;
}
