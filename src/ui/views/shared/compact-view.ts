/** Decides when the Raft, Network and Scheduler views are compact. Their CSS follows with `in-data-compact:`. */
import type { Size } from './element-size.ts';

const COMPACT_BELOW = 330;

/** Returns true if a view of this size must save height. A view that is not measured yet is not compact. */
export const isCompactView = ({ height }: Size): boolean => height > 0 && height < COMPACT_BELOW;
