/** Describes a modelled program for the snapshot. Node.js and the stand-ins replace this with a report of their own. */
import type { Image } from '../engine/runtime/container.ts';
import type { Imitation } from '../protocol/execution.ts';

export function imitationOf(image: Image | null, of: Imitation['of']): Imitation {
  const lacks = image?.history?.flatMap(({ assumedPaths = [] }) => assumedPaths) ?? [];
  return { kind: 'imitated', of, base: image?.origin ?? '', ...(lacks.length > 0 && { lacks }) };
}
