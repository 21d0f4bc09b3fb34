/** Masks a student's recording of a challenge, which leaves in their result. Only the student's choice lowers the grade. */
import type { Challenges } from '../../course/challenges/challenges.ts';
import { recordingFrom } from '../../course/challenges/record-challenge.ts';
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
export async function reviewRecording(
  { recording, published, withheld, ...call }: PageCall<'review-recording'>,
  challenges: Challenges,
): Promise<AnswerOf<'review-recording'>> {
  const session = await decodeLink(recording.link);
  const challenge = call.challenge as Challenge;
  const { moment } = challenge;
  const values = valuesOf(session, [published, challenge, moment && (await decodeLink(moment)), session.start]);
  const listed = values.listedIn(session);
  const included = new Set(listed.filter((value) => !withheld.includes(idOf(value))));
  const contents = itemsOf(values, listed, listed, included);
  if (included.size === listed.length) return { recording, contents };
  const masked = values.mask(session, new Placeholders().for(values), included);
  // The new recording below must replay by itself, without decisions that are imposed on it.
  const link = await encodeLink({ ...masked, outcome: masked.outcome && { ...masked.outcome, decisions: {} } });
  let lacking = { ...recording, link };
  let replay = await challenges.replay(challenge, lacking, { withSession: true });
  const earned = await challenges.replay(challenge, recording);
  // The run goes differently with placeholders. It is recorded as it goes now, or else it would look edited.
  const hints = typeof earned !== 'string' && earned.match === 'exact' ? earned.hints : null;
  if (typeof replay !== 'string' && replay.match === 'altered' && hints !== null) {
    lacking = await recordingFrom(JSON.parse(replay.session!), hints, recording.metAt);
    replay = await challenges.replay(challenge, lacking);
  }
  const isSolved = typeof replay !== 'string' && replay.isSolved;
  return { recording: { ...lacking, lacksValues: true }, contents, isSolved };
}

function isAsGood(replay: ChallengeReplay | string, earned: ChallengeReplay | string): boolean {
  if (typeof earned === 'string') return true;
  if (typeof replay === 'string' || replay.match !== earned.match || (earned.isSolved && !replay.isSolved))
    return false;
  return earned.goals.every(({ isMet }, index) => !isMet || replay.goals[index]!.isMet);
}
