/** The part of the automatic layers that the caption is about. A layer that is switched on is shown whole. */
export interface LayerFocus {
  /** The names of the networks. Absent: all. */
  networks?: readonly string[] | undefined;
  /** The published port. Absent: all. */
  port?: number | undefined;
  /** Only the Raft group, or only the leader's sessions with these nodes. Absent: both, whole. */
  managers?: 'raft' | readonly string[] | undefined;
}
