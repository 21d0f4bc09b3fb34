/** Answers the page's calls about graded challenges. */

import { Challenges } from '../../course/challenges/challenges.ts';
import { recordChallenge } from '../../course/challenges/record-challenge.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { PageCall, PageCallResult } from '../../protocol/worker-messages.ts';
import { InvalidSessionError } from '../../sandbox/saved/saved-session.ts';
import type { SessionPlatform } from '../platform.ts';
import type { ReplayMonitor } from './replay-monitor.ts';
import type { SessionContext } from './session-context.ts';

type ChallengeCall = Extract<PageCall, { call: `${string}-challenge` }>;

const known = new WeakMap<SessionPlatform, Challenges>();

export async function answerChallengeCall(
  call: ChallengeCall,
  { platform, current, exclusive }: Pick<SessionContext, 'platform' | 'current' | 'exclusive'>,
  replays: ReplayMonitor,
): Promise<PageCallResult> {
  if (call.call === 'record-challenge') {
    const recording = await exclusive(() => recordChallenge(current().loaded, call.hints, call.metAt));
    return { call: call.call, recording };
  }
  const challenges = known.get(platform) ?? new Challenges(platform);
  known.set(platform, challenges);
  const challenge = call.challenge as Challenge;
  if (call.call === 'replay-challenge') {
    const { recording, withSession } = call;
    const replay = await replays.watch('recording', (onProgress) =>
      challenges.replay(challenge, recording, { withSession, onProgress }),
    );
    return { call: call.call, replay };
  }
  const preparing = replays.watch('session', (onProgress) => challenges.begin(challenge, call.seed, onProgress));
  const session = await preparing.catch((error: unknown) => {
    throw error instanceof InvalidSessionError ? new CallError(error.message) : error;
  });
  return { call: call.call, file: JSON.stringify(session) };
}
