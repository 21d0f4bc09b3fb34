/** Reads an exported MP4. */
import { BufferSource, Input, MP4 } from 'mediabunny';

export async function readVideo(
  bytes: Uint8Array,
): Promise<{ codec: string | null; frames: number; perSecond: number }> {
  const track = (await new Input({ source: new BufferSource(bytes), formats: [MP4] }).getPrimaryVideoTrack())!;
  const { packetCount, averagePacketRate } = await track.computePacketStats();
  return { codec: track.codec, frames: packetCount, perSecond: Number(averagePacketRate.toFixed(3)) };
}
