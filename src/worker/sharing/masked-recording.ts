/** Masks a student's recording of a challenge, which leaves in their result. Masking never lowers the grade. */
import type { Challenges } from '../../course/challenges/challenges.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import type { ChallengeRecording, ChallengeReplay } from '../../protocol/challenge.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { Placeholders } from '../../stacks/masking/masks.ts';
import { PrivateValues } from '../../stacks/masking/private-values.ts';
import { neededValues } from './needed-values.ts';

export async function maskRecording(
  whole: ChallengeRecording,
  call: PageCall<'record-challenge'>,
  challenges: Challenges,
): Promise<AnswerOf<'record-challenge'>> {
  const challenge = call.challenge as Challenge | undefined;
  const session = await decodeLink(whole.link);
  const moment = challenge?.moment && (await decodeLink(challenge.moment));
  const values = new PrivateValues(session, { published: [call.published, challenge, moment, session.start] });
  if (values.found.size === 0) return { recording: whole };
  const placeholders = new Placeholders();
  const keeping = async (kept: ReadonlySet<string>): Promise<ChallengeRecording> => ({
    ...whole,
    link: await encodeLink(values.mask(session, placeholders.for(values, kept))),
  });
  const masked = await keeping(new Set());
  if (!challenge) return { recording: masked };

  const first = await challenges.replay(challenge, masked);
  if (typeof first !== 'string' && first.isSolved && first.match === 'exact') return { recording: masked };
  const earned = await challenges.replay(challenge, whole);
  if (isAsGood(first, earned)) return { recording: masked };
  const needed = await neededValues([...values.found.keys()], async (kept) =>
    isAsGood(await challenges.replay(challenge, await keeping(kept)), earned),
  );
  const names = [...new Set(needed.map((value) => values.found.get(value)!.holder?.name || value))];
  const isAgreed = names.every((name) => call.keptNames?.includes(name));
  return isAgreed ? { recording: await keeping(new Set(needed)) } : { recording: null, needed: names };
}

function isAsGood(replay: ChallengeReplay | string, earned: ChallengeReplay | string): boolean {
  if (typeof earned === 'string') return true;
  if (typeof replay === 'string' || replay.match !== earned.match || (earned.isSolved && !replay.isSolved))
    return false;
  return earned.goals.every(({ isMet }, index) => !isMet || replay.goals[index]!.isMet);
}
