/** The time axis that the scrubber's track and the strip of requests share. It begins at 0. */
import type { Micros } from '../../../protocol/events.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import { virtualNow } from '../../state/virtual-now.ts';

export const shownOf = ({ snapshot, time }: ClusterState): Micros =>
  time.playing ? virtualNow() : (snapshot?.now ?? 0);
export const endOf = (state: ClusterState): Micros => Math.max(1, state.time.newest ?? shownOf(state));
/** Stands still between two snapshots, as a render requires. */
export const reportedEndOf = ({ time, snapshot }: ClusterState): Micros =>
  Math.max(1, time.newest ?? snapshot?.now ?? 0);

/** Changes when the marks or the playhead have moved by about a pixel, which spares most ticks their work. */
export const axisKey = (state: ClusterState): string =>
  `${Math.round(Math.log(endOf(state)) * 400)} ${(shownOf(state) / endOf(state)).toFixed(3)}`;
