/**
 * Why a watched swarm cannot be read.
 * - `lost-quorum`: a manager reports that the swarm has no leader.
 * - `stalled`: the daemon answers, but requests about the swarm hang. An election and a lost quorum both begin so.
 * - `unreachable`: no daemon answers.
 * - `refused`: the daemon answers with another error, or belongs to another swarm. `reason` says which.
 */
export type StaleCause = 'lost-quorum' | 'stalled' | 'unreachable' | 'refused';
