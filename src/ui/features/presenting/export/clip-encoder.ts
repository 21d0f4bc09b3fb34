/** Encodes frames in one of the two formats that all slide programs play: H.264 in MP4, or GIF. */
import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import { BufferTarget, canEncodeVideo, Mp4OutputFormat, Output, VideoSample, VideoSampleSource } from 'mediabunny';
import type { Size } from './scene-camera.ts';

export interface Clip {
  extension: string;
  type: string;
  size: Size;
  add(frame: HTMLCanvasElement, durationMs: number): Promise<void>;
  finish(): Promise<BlobPart>;
  /** Releases the browser's encoder. */
  discard?(): Promise<void>;
}

export const FRAME_MS = 100;
const MP4_PIXELS = 1280;
const GIF_PIXELS = 960;
const BITRATE = 2_000_000;

/** `sizeOf` returns the size of a frame with that many pixels on its longer side. */
export async function openClip(sizeOf: (pixels: number) => Size): Promise<Clip> {
  const size = sizeOf(MP4_PIXELS);
  return (await canEncodeVideo('avc', { ...size, bitrate: BITRATE })) ? openMp4(size) : openGif(sizeOf(GIF_PIXELS));
}

async function openMp4(size: Size): Promise<Clip> {
  const output = new Output({ format: new Mp4OutputFormat({ fastStart: 'in-memory' }), target: new BufferTarget() });
  const source = new VideoSampleSource({ codec: 'avc', bitrate: BITRATE });
  output.addVideoTrack(source, { frameRate: 1000 / FRAME_MS });
  await output.start();
  let [writtenMs, dueMs] = [0, 0];
  return {
    extension: 'mp4',
    type: 'video/mp4',
    size,
    async add(frame, durationMs) {
      // A frame is repeated, because not every player copes with a variable frame rate.
      for (dueMs += durationMs; writtenMs < dueMs; writtenMs += FRAME_MS) {
        const sample = new VideoSample(frame, { timestamp: writtenMs / 1000, duration: FRAME_MS / 1000 });
        await source.add(sample).finally(() => sample.close());
      }
    },
    finish: () => output.finalize().then(() => output.target.buffer!),
    discard: () => output.cancel(),
  };
}

function openGif(size: Size): Clip {
  const { width, height } = size;
  const gif = GIFEncoder();
  let previous = new Uint32Array(width * height);
  return {
    extension: 'gif',
    type: 'image/gif',
    size,
    async add(frame, delay) {
      const { data } = frame.getContext('2d')!.getImageData(0, 0, width, height);
      const pixels = new Uint32Array(data.buffer);
      const colours = quantize(data, 255);
      // An unchanged pixel is transparent, and `dispose: 1` leaves the previous frame under it.
      const transparentIndex = colours.length;
      const changed = applyPalette(data, colours).map((index, at) =>
        pixels[at] === previous[at] ? transparentIndex : index,
      );
      const palette = [...colours, [0, 0, 0]];
      gif.writeFrame(changed, width, height, { palette, delay, transparent: true, transparentIndex, dispose: 1 });
      previous = pixels;
    },
    async finish() {
      gif.finish();
      return gif.bytes();
    },
  };
}
