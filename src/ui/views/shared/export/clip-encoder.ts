/** Encodes 25 frames per second as MP4, or as GIF in a browser without a video encoder. */
import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import {
  BufferTarget,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  type VideoCodec,
  VideoSample,
  VideoSampleSource,
} from 'mediabunny';
import type { Size } from '../element-size.ts';

export interface ClipEncoder {
  extension: string;
  type: string;
  size: Size;
  /** Shows an image for `count` frames. */
  add(frame: HTMLCanvasElement, count: number): Promise<void>;
  finish(): Promise<BlobPart>;
  /** Releases the browser's encoder. */
  discard?(): Promise<void>;
}

export const FRAME_MS = 40;
/** In order of preference. All presentation programs play the first, H.264. */
const CODECS: VideoCodec[] = ['avc', 'vp9', 'av1'];
const MP4_PIXELS = 1280;
const GIF_PIXELS = 960;
/** With the transparent one, each frame has a palette of 64. */
const GIF_COLOURS = { exact: 23, mixed: 40 } as const;
const BITRATE = 2_000_000;

/** `sizeOf` returns the size of a frame with that many pixels on its longer side. */
export async function openClipEncoder(sizeOf: (pixels: number) => Size): Promise<ClipEncoder> {
  const size = sizeOf(MP4_PIXELS);
  const codec = await getFirstEncodableVideoCodec(CODECS, { ...size, bitrate: BITRATE });
  return codec ? openMp4(size, codec) : openGif(sizeOf(GIF_PIXELS));
}

async function openMp4(size: Size, codec: VideoCodec): Promise<ClipEncoder> {
  const output = new Output({ format: new Mp4OutputFormat({ fastStart: 'in-memory' }), target: new BufferTarget() });
  const source = new VideoSampleSource({ codec, bitrate: BITRATE });
  output.addVideoTrack(source, { frameRate: 1000 / FRAME_MS });
  await output.start();
  let writtenMs = 0;
  return {
    extension: 'mp4',
    type: 'video/mp4',
    size,
    async add(frame, count) {
      // A frame is repeated, because not every player copes with a variable frame rate.
      for (const dueMs = writtenMs + count * FRAME_MS; writtenMs < dueMs; writtenMs += FRAME_MS) {
        const sample = new VideoSample(frame, { timestamp: writtenMs / 1000, duration: FRAME_MS / 1000 });
        await source.add(sample).finally(() => sample.close());
      }
    },
    finish: () => output.finalize().then(() => output.target.buffer!),
    discard: () => output.cancel(),
  };
}

function openGif(size: Size): ClipEncoder {
  const { width, height } = size;
  const gif = GIFEncoder();
  let previous = new Uint32Array(width * height);
  return {
    extension: 'gif',
    type: 'image/gif',
    size,
    async add(frame, count) {
      const { data } = frame.getContext('2d')!.getImageData(0, 0, width, height);
      const pixels = new Uint32Array(data.buffer);
      const changed: number[] = [];
      for (let at = 0; at < pixels.length; at++) if (pixels[at] !== previous[at]) changed.push(at);
      const { colours, indexes } = withPalette(Uint32Array.from(changed, (at) => pixels[at]!));
      // An unchanged pixel is transparent, and `dispose: 1` leaves the previous frame under it.
      const transparentIndex = colours.length;
      const image = new Uint8Array(pixels.length).fill(transparentIndex);
      for (const [index, at] of changed.entries()) image[at] = indexes[index]!;
      const [palette, delay] = [[...colours, [0, 0, 0]], count * FRAME_MS];
      gif.writeFrame(image, width, height, { palette, delay, transparent: true, transparentIndex, dispose: 1 });
      previous = pixels;
    },
    async finish() {
      gif.finish();
      return gif.bytes();
    },
  };
}

/** Reduces pixels to a palette. The most frequent colours stay exact, or a moving dot would leave a faint track. */
function withPalette(pixels: Uint32Array): { colours: number[][]; indexes: Uint8Array } {
  if (pixels.length === 0) return { colours: [], indexes: new Uint8Array() };
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const exact = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!).slice(0, GIF_COLOURS.exact);
  const rgba = new Uint8ClampedArray(pixels.buffer);
  const colours = [
    ...exact.map((pixel) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]),
    ...quantize(rgba, GIF_COLOURS.mixed),
  ];
  const indexOf = new Map(exact.map((pixel, index) => [pixel, index]));
  return { colours, indexes: applyPalette(rgba, colours).map((nearest, at) => indexOf.get(pixels[at]!) ?? nearest) };
}
