/** Keeps the two sides of a comparison at the same virtual time. The leader owns the clock, and the follower is moved to its time. */
import type { Micros } from '../../protocol/events.ts';
import type { SessionContext } from './session-context.ts';

/** Moves the follower, if there is one, to the time that the leader shows. */
export async function syncFollower(leader: SessionContext): Promise<void> {
  const follower = leader.follower();
  if (!follower || !leader.hasWorld()) return;
  const { now } = leader.current().loaded.travel.shown;
  await follower.exclusive(() => seekTo(follower, now + leader.followerLead()));
}

/** Lets the side that is behind catch up, after a call that took time on one side only. */
export async function alignSides(leader: SessionContext): Promise<void> {
  const follower = leader.follower();
  if (!follower || !leader.hasWorld()) return;
  const { travel } = follower.current().loaded;
  const ahead = travel.isPast ? 0 : travel.shown.now - leader.followerLead();
  const { travel: leading } = leader.current().loaded;
  if (!leading.isPast && ahead > leading.shown.now) await leader.exclusive(() => seekTo(leader, ahead));
  await leader.exclusive(() => syncFollower(leader));
}

async function seekTo(side: SessionContext, at: Micros): Promise<void> {
  if (side.hasWorld() && !side.hasCrashed()) await side.current().seekTo(at);
}
