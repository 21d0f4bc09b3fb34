/** Plays a lecture's recording in the page, for a student and for a presenter. The worker makes the lines' inputs. */
import { create } from 'zustand';
import { type Move, resolveHostPlaceholders } from '../../../course/format/move.ts';
import type { Recording } from '../../../course/format/recording.ts';
import type { RecordingState } from '../../../protocol/kept-lecture.ts';
import { onNewSession } from '../../state/cluster-store.ts';
import { showReplayNotice } from '../../state/opening.ts';
import { call, onMessage } from '../../state/worker-client.ts';
import { latestSnapshot } from './lesson-moves.ts';
import { type TimeSignals, watchUntil } from './scripted-time.ts';

/** `state` is null unless this cluster has been on a recording since it was loaded. */
export const useRecording = create<{ state: RecordingState | null }>()(() => ({ state: null }));

onMessage('recording', ({ state }) => useRecording.setState({ state }));
onNewSession(() => useRecording.setState({ state: null }));

export const hasLeftRecording = ({ state } = useRecording.getState()): boolean => state?.hasLeft === true;

/** The last recording about whose different end the user has been told. */
let reported: string | undefined;

/** The cluster must have just been loaded from the recording's start, with time paused. */
export async function openRecording(recording: Recording, { runsOnBranch = false } = {}): Promise<void> {
  const { differences } = await call({ call: 'open-recording', recording, runsOnBranch });
  const key = differences.length > 0 ? JSON.stringify(recording) : undefined;
  if (key !== undefined && key !== reported) showReplayNotice({ match: 'different', differences });
  reported = key;
}

/** See the call `reach-line`. */
export async function reachLine(line: number, skipsIdle: boolean): Promise<boolean> {
  return (await call({ call: 'reach-line', line, skipsIdle })).isReached;
}

/**
 * Plays the lines from `first` up to `end`, and leaves time paused. `announce` shows an action just before it begins.
 * Returns false if the cluster is not on the recording, or leaves it meanwhile.
 */
export async function playLines(
  { lines }: Recording,
  first: number,
  end: number,
  signals: TimeSignals,
  announce: (move: Move) => void | Promise<void>,
): Promise<boolean> {
  const left = new AbortController();
  const stopWatching = useRecording.subscribe((now) => hasLeftRecording(now) && left.abort());
  const abandon = AbortSignal.any([signals.abandon, left.signal]);
  try {
    const start = await latestSnapshot();
    for (let line = first; line < end; line++) {
      if (abandon.aborted || !(await reachLine(line, true)) || abandon.aborted) return false;
      await announce(resolveHostPlaceholders(lines[line]!.move, start));
      if (abandon.aborted) return false;
      const { until } = await call({ call: 'begin-line', line });
      if (until === null) return false;
      await watchUntil(until, { ...signals, abandon });
    }
    return !abandon.aborted;
  } finally {
    stopWatching();
  }
}
