/** Takes the withheld text out of a student's recording of a challenge, which leaves in their result. */
import type { Challenges } from '../../course/challenges/challenges.ts';
import { recordingFrom } from '../../course/challenges/record-challenge.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import type { ChallengeRecording } from '../../protocol/challenge.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { OwnTexts } from './own-texts.ts';

type Review = Pick<PageCall<'review-recording'>, 'recording' | 'challenge' | 'published'>;

async function read({ recording, challenge, published }: Review): Promise<[SavedSession, OwnTexts]> {
  const session = await decodeLink(recording.link);
  const moment = (challenge as Challenge | undefined)?.moment;
  const teachers = [published, challenge, moment && (await decodeLink(moment)), session.start];
  return [session, new OwnTexts(session, { published: teachers })];
}

export async function listRecording(call: PageCall<'list-recording'>): Promise<AnswerOf<'list-recording'>> {
  return { contents: (await read(call))[1].items(call.privateValues) };
}

export async function reviewRecording(
  call: PageCall<'review-recording'>,
  challenges: Challenges,
): Promise<AnswerOf<'review-recording'>> {
  const { recording, privateValues = false } = call;
  const challenge = call.challenge as Challenge | undefined;
  const [session, texts] = await read(call);
  const masked = texts.mask(session, privateValues);
  const withRun = async (run: SavedSession): Promise<ChallengeRecording> => ({
    ...recording,
    link: await encodeLink(run),
  });
  let lacking = await withRun(masked);
  if (!challenge || texts.items(privateValues).every(({ is }) => is === 'kept')) return { recording: lacking };
  const earned = await challenges.replay(challenge, recording);
  if (typeof earned === 'string') return { recording: lacking };
  let replay = await challenges.replay(challenge, lacking);
  // The run goes differently without the text. It is recorded as it goes now, or else it would look edited.
  if (typeof replay !== 'string' && replay.match === 'altered' && earned.match === 'exact' && earned.hints !== null) {
    // The new recording must replay by itself, without decisions that are imposed on it.
    const unsteered = await withRun({ ...masked, outcome: masked.outcome && { ...masked.outcome, decisions: {} } });
    const played = await challenges.replay(challenge, unsteered, { withSession: true });
    if (typeof played !== 'string')
      lacking = await recordingFrom(JSON.parse(played.session!), earned.hints, recording.metAt);
    replay = await challenges.replay(challenge, lacking);
  }
  const isLost = earned.isSolved && (typeof replay === 'string' || !replay.isSolved);
  return { recording: { ...lacking, ...(isLost && { lacksValues: true }) }, isLost };
}
