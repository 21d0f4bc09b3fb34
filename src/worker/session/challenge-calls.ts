/** Answers the page's calls about graded challenges. */

import { Challenges } from '../../course/challenges/challenges.ts';
import { recordChallenge } from '../../course/challenges/record-challenge.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import { cached } from '../../lib/cached.ts';
import { CallError } from '../../protocol/call-error.ts';
import { InvalidSessionError } from '../../sandbox/saved/saved-session.ts';
import type { SessionPlatform } from '../platform.ts';
import { reviewRecording } from '../sharing/masked-recording.ts';
import type { Handler } from './session-context.ts';

export { listRecording } from '../sharing/masked-recording.ts';

const byPlatform = new WeakMap<SessionPlatform, Challenges>();

const challengesOf = (platform: SessionPlatform): Challenges =>
  cached(byPlatform, platform, () => new Challenges(platform));

export const record: Handler<'record-challenge'> = async ({ current, exclusive }, { hints, metAt }) => ({
  recording: await exclusive(() => recordChallenge(current().loaded, hints, metAt)),
});

export const review: Handler<'review-recording'> = ({ platform }, call) =>
  reviewRecording(call, challengesOf(platform));

export const replay: Handler<'replay-challenge'> = ({ platform, replays }, { challenge, recording, withSession }) =>
  replays.watch('recording', async (onProgress) => ({
    replay: await challengesOf(platform).replay(challenge as Challenge, recording, { withSession, onProgress }),
  }));

export const prepare: Handler<'prepare-challenge'> = async ({ platform, replays }, { challenge, seed }) => {
  const session = await replays
    .watch('session', (onProgress) => challengesOf(platform).begin(challenge as Challenge, seed, onProgress))
    .catch((error: unknown) => {
      throw error instanceof InvalidSessionError ? new CallError(error.message) : error;
    });
  return { file: JSON.stringify(session) };
};
