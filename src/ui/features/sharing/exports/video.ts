/** Exports a video by replaying a part of the cluster's history, and then returns to the time that was shown. */

import { t } from '@lingui/core/macro';
import { lengthMs } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { seekStory } from '../../../actions/follow-request.ts';
import { lookAt, setPlaying, setSpeed } from '../../../actions/time-control.ts';
import type { ExportJob } from '../../../components/export-job.tsx';
import { beatsShown, isPast, useCluster, wantedTime } from '../../../state/cluster-store.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { call } from '../../../state/worker-client.ts';
import { exportClip } from '../../../views/canvas/export/export-clip.ts';
import { painted } from '../../../views/canvas/painted.ts';
import { recentSpan, type Span, shareDone, storySpan } from './video-span.ts';

const get = useCluster.getState;

export async function exportVideo(part: 'story' | 'recent', name: string, job: ExportJob): Promise<File> {
  const { playing, speed } = wantedTime(get());
  setPlaying(false);
  setSpeed(1);
  await painted();
  const home = get();
  const { now } = home.snapshot!;
  const story = part === 'story' ? storySpan(beatsShown(home), now, home.time.newest ?? now) : null;
  try {
    return await videoOf(story ?? recentSpan(now), name, job);
  } finally {
    setSpeed(speed);
    if (get().sessionNumber === home.sessionNumber) {
      if (get().branch === home.branch) await (isPast(home) ? returnTo(home.snapshot!) : lookAt('now'));
      setPlaying(playing);
    }
  }
}

export async function exportRequestVideo(name: string, job: ExportJob): Promise<File> {
  setPlaying(false);
  await painted();
  const { snapshot, time } = get();
  if (!snapshot?.followed) throw new Error(t`Something else has taken over the cluster.`);
  const length = lengthMs(snapshot.followed);
  await seekStory(0);
  try {
    return await exportClip(name, job, async ({ play, rest }) => {
      await play(length, (ms) => job.onProgress({ share: ms / length }));
      await rest();
    });
  } finally {
    await seekStory(time.storyMs ?? 0);
  }
}

async function videoOf({ from: wanted, until }: Span, name: string, job: ExportJob): Promise<File> {
  // The recording may begin later.
  const from = await lookAt({ at: wanted });
  if (from >= until) throw new Error(t`No time has passed yet.`);
  while (!isPast(get()) && !job.signal.aborted) await nextFrame();
  await painted();
  const beats = beatsShown(get());
  return exportClip(name, job, async ({ play, rest }) => {
    await play(until, (at) => job.onProgress({ share: shareDone(beats, { from, until }, at) }));
    await lookAt({ at: until });
    await rest();
  });
}

/** Seeks back to exactly this snapshot, which may lie between two events of the same microsecond. */
async function returnTo({ now, eventCount }: Snapshot): Promise<void> {
  for (const target of [{ at: now }, { event: eventCount }, { before: eventCount + 1 }]) {
    await lookAt(target);
    const shown = await call({ call: 'moment' });
    if (shown.now === now && shown.eventCount === eventCount) return;
  }
  await lookAt({ at: now });
}
