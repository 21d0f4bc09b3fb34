/**
 * Why a watched swarm cannot be read.
 * - `lost-quorum`: the leader has reported that it reaches no majority of the managers.
 * - `no-leader`: a manager reports that it knows of no leader. A slow election and a lost quorum both cause this.
 * - `stalled`: the daemon answers, but requests about the swarm hang. An election and a lost quorum both begin so.
 * - `unreachable`: no daemon answers.
 * - `refused`: the daemon answers with another error, or belongs to another swarm. `reason` says which.
 */
export type StaleCause = 'lost-quorum' | 'no-leader' | 'stalled' | 'unreachable' | 'refused';
