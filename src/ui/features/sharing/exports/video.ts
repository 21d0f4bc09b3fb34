/** Exports a video by replaying a part of the cluster's history, and then returns to the time that was shown. */

import { t } from '@lingui/core/macro';
import { lengthMs } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { seekStory } from '../../../actions/follow-request.ts';
import { seekTo, setPlaying, setSpeed } from '../../../actions/time-control.ts';
import { beatsShown, isPast, requestedPlayback, useCluster } from '../../../state/cluster-store.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { call } from '../../../state/worker-client.ts';
import { type ClipJob, exportClip } from '../../../views/shared/export/export-clip.ts';
import { untilPainted } from '../../../views/shared/painted.ts';
import { recentSpan, storySpan, type TimeSpan, videoProgress } from './video-span.ts';

const clusterState = useCluster.getState;

export async function exportVideo(part: 'story' | 'recent', name: string, job: ClipJob): Promise<File> {
  const { playing, speed } = requestedPlayback(clusterState());
  setPlaying(false);
  setSpeed(1);
  await untilPainted();
  const original = clusterState();
  const { now } = original.snapshot!;
  const story = part === 'story' ? storySpan(beatsShown(original), now, original.time.newest ?? now) : null;
  try {
    return await recordSpan(story ?? recentSpan(now), name, job);
  } finally {
    setSpeed(speed);
    if (clusterState().sessionNumber === original.sessionNumber) {
      if (clusterState().branch === original.branch)
        await (isPast(original) ? seekToSnapshot(original.snapshot!) : seekTo('now'));
      setPlaying(playing);
    }
  }
}

export async function exportRequestVideo(name: string, job: ClipJob): Promise<File> {
  setPlaying(false);
  await untilPainted();
  const { snapshot, time } = clusterState();
  if (!snapshot?.followed) throw new Error(t`Something else has taken over the cluster.`);
  const length = lengthMs(snapshot.followed);
  await seekStory(0);
  try {
    return await exportClip(name, job, async ({ play, holdStill }) => {
      await play(length, (ms) => job.onProgress({ share: ms / length }));
      await holdStill();
    });
  } finally {
    await seekStory(time.storyMs ?? 0);
  }
}

async function recordSpan({ from: wanted, until }: TimeSpan, name: string, job: ClipJob): Promise<File> {
  // The recording may begin later.
  const from = await seekTo({ at: wanted });
  if (from >= until) throw new Error(t`No time has passed yet.`);
  while (!isPast(clusterState()) && !job.signal.aborted) await nextFrame();
  await untilPainted();
  const beats = beatsShown(clusterState());
  return exportClip(name, job, async ({ play, holdStill }) => {
    await play(until, (at) => job.onProgress({ share: videoProgress(beats, { from, until }, at) }));
    await seekTo({ at: until });
    await holdStill();
  });
}

/** Seeks back to exactly this snapshot, which may lie between two events of the same microsecond. */
async function seekToSnapshot({ now, eventCount }: Snapshot): Promise<void> {
  for (const target of [{ at: now }, { event: eventCount }, { before: eventCount + 1 }]) {
    await seekTo(target);
    const shown = await call({ call: 'moment' });
    if (shown.now === now && shown.eventCount === eventCount) return;
  }
  await seekTo({ at: now });
}
