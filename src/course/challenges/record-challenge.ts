/** Turns the student's run of a challenge into a recording. */
import { sha256 } from '../../lib/sha256.ts';
import type { ChallengeRecording } from '../../protocol/challenge.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Start } from '../../protocol/start.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { withUnaccepted } from '../../sandbox/saved/outcome.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';

/** Hashes the hint count with the run's hash, which reveals an edit. Saved results depend on this formula. */
export const sealOf = (hash: string, hints: number): string => sha256(`${hash}\n${hints}`).slice(0, 16);

/** Returns the index of the input with which the student takes over, or -1. */
export const takeoverIndexIn = (inputs: readonly RecordedInput[]): number =>
  inputs.findLastIndex(({ kind }) => kind === 'reseed');

/**
 * Records, with all the student's text, the history that led to the shown moment, without abandoned branches. Returns null if that moment does not
 * descend from the start of a challenge, or if the history is too long to be kept.
 */
export async function recordChallenge(
  { travel, start, files }: { travel: TimeTravel; start: Start; files: SavedFiles },
  hints: number,
  metAt?: Micros,
): Promise<ChallengeRecording | null> {
  const saved = saveSession(start, travel);
  if (takeoverIndexIn(saved.inputs) < 0 || !travel.branch.recording.complete) return null;
  return recordingFrom({ ...saved, outcome: withUnaccepted(saved.outcome!, travel.branch.world), files }, hints, metAt);
}

/** Cuts a session down to the student's run, and seals that. */
export async function recordingFrom(saved: SavedSession, hints: number, metAt?: Micros): Promise<ChallengeRecording> {
  const { branches: _branches, branch: _branch, earlier: formedWith, ...session } = saved;
  const takeover = takeoverIndexIn(session.inputs);
  // The replay builds its own cluster. Earlier inputs and the summary would reveal solutions and an incident's cause.
  const { summary: _summary, ...outcome } = session.outcome!;
  // The recording begins with the rules that applied at the takeover, and not with those of a lesson's saved moment.
  const earlier = session.inputs.slice(0, takeover).findLast((input) => input.kind === 'rules')?.earlier ?? formedWith;
  const link = await encodeLink({
    ...session,
    ...(earlier?.length && { earlier }),
    inputs: session.inputs.slice(takeover),
    outcome,
  });
  return { link, ...(metAt !== undefined && { metAt }), seal: sealOf(session.hash, hints) };
}
