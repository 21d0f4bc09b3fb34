import type { SpecChanges } from './event-payloads.ts';

/** Returns the old and the new image of a service update, or null if the image stayed the same. */
export function imageChange({ image, previousImage }: SpecChanges): { from: string; to: string } | null {
  if (typeof image !== 'string') return image ?? null;
  return previousImage === undefined ? null : { from: previousImage, to: image };
}
