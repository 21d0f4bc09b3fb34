/** The actions with which the user drives Raft by hand, such as holding back or dropping its messages. */

import { t } from '@lingui/core/macro';
import type { RaftMove } from '../../protocol/faults.ts';
import type { MessageView, Snapshot } from '../../protocol/snapshot.ts';
import { hasLesson } from '../state/activity/activity.ts';
import { requestedPlayback, useCluster } from '../state/cluster-store.ts';
import { lowerTerminal } from '../state/dock.ts';
import { useGuide } from '../state/guide.ts';
import { call } from '../state/worker-client.ts';
import { reportRefusal, runEffect } from './effects.ts';
import { seekTo, setPlaying } from './time-control.ts';
import { undoOrRedo } from './undo.ts';

let queue: Promise<unknown> = Promise.resolve();

/** Serialises the actions, so that each reads the worker's state after the one before it. */
function enqueue(action: () => Promise<unknown>): void {
  queue = queue.then(action).catch((error: Error) => reportRefusal(error.message));
}

const fetchSnapshot = async (): Promise<Snapshot> => (await call({ call: 'snapshot' })).snapshot;

export function makeRaftMove(move: RaftMove): void {
  enqueue(() => runEffect({ type: 'fault', fault: move }));
}

/** Holds back or releases Raft messages. A hold pauses time, or agents' heartbeats would add log entries. */
export function holdMessages(isHeld: boolean): void {
  if (isHeld) setPlaying(false);
  if (isHeld && !hasLesson()) lowerTerminal();
  enqueue(async () => {
    await runEffect({ type: 'fault', fault: { kind: isHeld ? 'raft-hold' : 'raft-release' } });
    if (!isHeld) setPlaying(true);
  });
}

/** Undoes the last move, after those that are still queued. */
export const undoRaftMove = (): void => enqueue(() => undoOrRedo('undo'));

/** Drops a message. One that has arrived is dropped in a new branch, which begins just before its arrival. */
export function dropMessage({ id, from, to, departs, arrives }: MessageView): void {
  // The message's place among those waiting on its link, from 1. It is 0 if the message is not waiting.
  const positionNow = async (): Promise<number> =>
    (await fetchSnapshot()).messages
      .filter((one) => one.isPending && one.from === from && one.to === to)
      .findIndex((one) => one.id === id) + 1;
  enqueue(async () => {
    const { now } = await fetchSnapshot();
    let position = await positionNow();
    // Rewind to just before the arrival, or else to the departure: a delivery may take it off its link early.
    for (const at of [arrives - 1, departs]) {
      if (position > 0) break;
      await seekTo({ at });
      position = await positionNow();
    }
    if (position === 0 || (await fetchSnapshot()).eventCount < useGuide.getState().undoFloor) {
      await seekTo({ at: now });
      return reportRefusal(t`That message is too old to be dropped.`);
    }
    return runEffect({ type: 'fault', fault: { kind: 'raft-drop', from, to, ...(position > 1 && { position }) } });
  });
}

/** This is enough time for a command's requests to reach the leader. */
const COMMAND_SECONDS = 0.05;

/** Advances time a little if a hold has paused it, so that a typed command can run. */
export function letCommandRun(): void {
  if (!requestedPlayback(useCluster.getState()).playing)
    enqueue(() => call({ call: 'advance', seconds: COMMAND_SECONDS }));
}

/** Pauses time, and returns a function that resumes it after the moves made meanwhile. */
export function pauseForMove(): () => void {
  const { playing } = requestedPlayback(useCluster.getState());
  if (playing) setPlaying(false);
  return () => enqueue(async () => playing && setPlaying(true));
}
