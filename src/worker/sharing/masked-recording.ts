/** Masks a student's recording of a challenge, which leaves in their result. Masking never lowers the grade. */
import type { Challenges } from '../../course/challenges/challenges.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import type { ChallengeRecording, ChallengeReplay } from '../../protocol/challenge.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { Placeholders } from '../../stacks/masking/masks.ts';
import { idOf, itemsOf, valuesOf } from './masked-work.ts';
import { neededValues } from './needed-values.ts';

export async function maskRecording(
  whole: ChallengeRecording,
  call: PageCall<'record-challenge'>,
  challenges: Challenges,
): Promise<AnswerOf<'record-challenge'>> {
  const challenge = call.challenge as Challenge | undefined;
  const session = await decodeLink(whole.link);
  const moment = challenge?.moment && (await decodeLink(challenge.moment));
  const values = valuesOf(session, [call.published, challenge, moment, session.start]);
  const listed = values.listedIn(session);
  if (values.found.size === 0) return { recording: whole };
  const standIn = new Placeholders().for(values);
  const keeping = async (included: ReadonlySet<string>): Promise<ChallengeRecording> => ({
    ...whole,
    link: await encodeLink(values.mask(session, standIn, included)),
  });
  const masked = await keeping(new Set());
  if (!challenge) return { recording: masked };

  const first = await challenges.replay(challenge, masked);
  if (typeof first !== 'string' && first.isSolved && first.match === 'exact') return { recording: masked };
  const earned = await challenges.replay(challenge, whole);
  if (isAsGood(first, earned)) return { recording: masked };
  const needed = await neededValues(listed, async (included) =>
    isAsGood(await challenges.replay(challenge, await keeping(included)), earned),
  );
  return { recording: await keeping(new Set(needed)) };
}

/** Lists the private values that a stored recording holds because its grade needs them, and takes out those `withheld`. */
export async function reviewRecording({
  link,
  challenge,
  published,
  withheld,
}: PageCall<'review-recording'>): Promise<AnswerOf<'review-recording'>> {
  const session = await decodeLink(link);
  const { moment } = challenge as Partial<Challenge>;
  const values = valuesOf(session, [published, challenge, moment && (await decodeLink(moment)), session.start]);
  const listed = values.listedIn(session);
  const included = new Set(listed.filter((value) => !withheld.includes(idOf(value))));
  const contents = itemsOf(values, listed, listed, included);
  if (included.size === listed.length) return { link, contents };
  return { link: await encodeLink(values.mask(session, new Placeholders().for(values), included)), contents };
}

function isAsGood(replay: ChallengeReplay | string, earned: ChallengeReplay | string): boolean {
  if (typeof earned === 'string') return true;
  if (typeof replay === 'string' || replay.match !== earned.match || (earned.isSolved && !replay.isSolved))
    return false;
  return earned.goals.every(({ isMet }, index) => !isMet || replay.goals[index]!.isMet);
}
