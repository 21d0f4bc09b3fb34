/**
 * Exports a video clip. While time is paused, it steps the playhead by a frame, waits until the page shows that time,
 * and renders it. A slow machine therefore takes longer, but makes the same clip.
 */

import { t } from '@lingui/core/macro';
import type { Micros } from '../../../../protocol/events.ts';
import type { ExportJob } from '../../../components/export-job.tsx';
import { historyKey, useCluster } from '../../../state/cluster-store.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { call } from '../../../state/worker-client.ts';
import { untilPainted, untilRendered } from '../painted.ts';
import { shownSides, untilSidesAgree } from './both-sides.ts';
import { FRAME_MS, openClipEncoder } from './clip-encoder.ts';
import { frameSize } from './frame-capturer.ts';
import { sideBySide } from './side-by-side.ts';
import { type MaskTexts, maskTexts } from './still.ts';

export interface ClipWriter {
  /**
   * Records from the playhead up to `until`, for at most two minutes. While a request is replayed step by step, `until`
   * is on that replay's clock.
   */
  play(until: Micros, onFrame?: (at: Micros) => void): Promise<void>;
  /** Holds the current frame for long enough to read it. */
  holdStill(): Promise<void>;
}

export type ClipJob = ExportJob & { mask?: MaskTexts };

const STILL_MS = 4000;
const MAX_PLAY_MS = 120_000;

/** `write` says what the clip shows. The file gets `name` with the extension of its format. */
export async function exportClip(
  name: string,
  { signal, onProgress, mask = maskTexts }: ClipJob,
  write: (writer: ClipWriter) => Promise<void>,
): Promise<File> {
  const { sides } = await shownSides();
  const clip = await openClipEncoder((pixels) => {
    const { width, height } = frameSize(pixels / sides.length);
    return { width: width * sides.length, height };
  });
  const capturers = sides.map(
    (side) => new side.FrameCapturer({ ...clip.size, width: clip.size.width / sides.length }, mask),
  );
  const capture = async (isPlaying: boolean): Promise<HTMLCanvasElement> => {
    if (sides.length === 1) return capturers[0]!.capture(isPlaying);
    await untilSidesAgree();
    await sides[1]!.untilRendered();
    return sideBySide(await Promise.all(capturers.map((capturer) => capturer.capture(isPlaying))), []);
  };
  let frames = 0;
  const add = async (count: number, { isPlaying }: { isPlaying: boolean }): Promise<void> => {
    signal.throwIfAborted();
    await clip.add(await capture(isPlaying), count);
    frames += count;
    onProgress({ seconds: Math.floor((frames * FRAME_MS) / 1000) });
  };
  try {
    await write({
      async play(until, onFrame) {
        useCluster.getState().setStepped(true);
        try {
          for await (const at of stepPlayhead(until, signal)) {
            await add(1, { isPlaying: true });
            onFrame?.(at);
          }
        } finally {
          useCluster.getState().setStepped(false);
        }
      },
      async holdStill() {
        await untilPainted();
        await add(STILL_MS / FRAME_MS, { isPlaying: false });
      },
    });
  } catch (error) {
    await clip.discard?.();
    throw error;
  }
  return new File([await clip.finish()], `${name}.${clip.extension}`, { type: clip.type });
}

/** Yields the time of each frame once the page shows it. */
async function* stepPlayhead(until: Micros, signal: AbortSignal): AsyncGenerator<Micros> {
  await untilPainted();
  const history = historyKey(useCluster.getState());
  // A script, or another user of a served cluster, is not kept out by a dialog.
  const throwIfInterrupted = (hasJumped = false): void => {
    signal.throwIfAborted();
    const state = useCluster.getState();
    if (hasJumped || state.time.playing || historyKey(state) !== history)
      throw new Error(t`Something else has taken over the cluster.`);
  };
  for (let ms = 0, at = shownTime(); ms < MAX_PLAY_MS && at < until; ms += FRAME_MS) {
    throwIfInterrupted(shownTime() !== at);
    ({ at } = await call({ call: 'play-frame', ms: FRAME_MS, until }));
    while (shownTime() < at) {
      throwIfInterrupted();
      await nextFrame();
    }
    await untilRendered();
    yield at;
  }
}

function shownTime(): number {
  const { time, snapshot } = useCluster.getState();
  return time.storyMs ?? snapshot?.now ?? 0;
}
