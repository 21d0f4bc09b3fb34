/** The times that the time bar's track is drawn from (the playhead and the end), and constants that its parts share. */
import type { Micros } from '../../../protocol/events.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import { virtualNow } from '../../state/virtual-now.ts';

export const playheadTime = ({ snapshot, time }: ClusterState): Micros =>
  time.playing ? virtualNow() : (snapshot?.now ?? 0);
export const newestTime = (state: ClusterState): Micros => Math.max(1, state.time.newest ?? playheadTime(state));
/** Like `newestTime`, but constant between two snapshots, as a React render requires. */
export const newestReportedTime = ({ time, snapshot }: ClusterState): Micros =>
  Math.max(1, time.newest ?? snapshot?.now ?? 0);

/** A pointer that moves less than this many pixels has clicked, not dragged. */
export const DRAG_THRESHOLD = 4;

/** The font of the labels in `track.css`, and the pixels that stay free after each. */
export const LABEL_FONT = { size: 13, regular: 400, bold: 700, gap: 8 } as const;
