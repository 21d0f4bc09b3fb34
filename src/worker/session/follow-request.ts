/** Starts showing a request's path hop by hop, by replaying it from the recording or from a terminal's copy. */

import { t } from '@lingui/core/macro';
import { requiredCode } from '../../lib/required-code.ts';
import { CallError } from '../../protocol/call-error.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { RequestRef } from '../../protocol/request-story.ts';
import { InvalidSessionError } from '../../sandbox/saved/saved-session.ts';
import type { SessionContext } from './session-context.ts';

const loadRequestReplay = () => requiredCode(() => import('../../sandbox/history/replay-request.ts'));

/** Plays the request, or with `ms` pauses at that point of it. Returns false if there is no such request. */
export async function followRequest(session: SessionContext, request: RequestRef, ms?: number): Promise<boolean> {
  if (session.isLed || session.follower()) throw new CallError(t`A request cannot be followed during a comparison.`);
  const { replayRequest } = await loadRequestReplay();
  const playback = session.current();
  const { travel, routes } = playback.loaded;
  const run = request.copyOf === undefined ? travel.run : routes?.copiedRun(request.copyOf);
  const replayed = run && replayRequest(request, run);
  if (!replayed) return false;
  // A link opens in the middle of a request, and a lesson's page shows its end. Neither is the user's action.
  if (ms === undefined) playback.loaded.notes.add({ is: 'followed', sentAt: request.sentAt });
  playback.follow(replayed, ms);
  return true;
}

/** Follows the request that a link names. If that is invalid, the link just shows its cluster. */
export async function followSaved(session: SessionContext, position: unknown): Promise<void> {
  const { request, ms, copy } = fieldsOf(position);
  const { flow, sentAt, copyOf } = fieldsOf(request);
  if (!isNonNegative(flow) || !isNonNegative(sentAt) || !isNonNegative(ms)) return;
  const ref = { flow, sentAt: Math.floor(sentAt) };
  if (typeof copyOf === 'string') await followOnSavedCopy(session, { ...ref, copyOf }, copy, ms);
  else await followRequest(session, ref, ms);
}

/** Throws `InvalidSessionError` if the engine cannot play the copy's inputs. */
async function followOnSavedCopy(
  session: SessionContext,
  request: RequestRef,
  copy: unknown,
  ms: number,
): Promise<void> {
  const [{ replayRequest }, { readSavedCopy }] = await Promise.all([
    loadRequestReplay(),
    requiredCode(() => import('../sharing/readers.ts')),
  ]);
  const playback = session.current();
  const run = readSavedCopy(copy, playback.loaded.travel.shown);
  try {
    const replayed = run && replayRequest(request, run);
    if (replayed) playback.follow(replayed, ms);
  } catch (error) {
    throw new InvalidSessionError(
      t`This saved cluster cannot be played: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

const isNonNegative = (value: unknown): value is number => Number.isFinite(value) && (value as number) >= 0;
