/** Describes a service's new image or replica count for the timeline. `change-summary.ts` (lazy) has all changes. */
import { t } from '@lingui/core/macro';
import type { SpecChanges } from '../../protocol/event-payloads.ts';
import { imageChange } from '../../protocol/image-change.ts';
import { shortImageName } from './docker-terms.ts';

/** Returns phrases such as `image v1 to v2` and `replicas 4 to 8`. */
export function mainChanges(changes: SpecChanges): string[] {
  const image = imageChange(changes);
  const phrases: string[] = [];
  if (image) {
    const [from, to] = distinguish(shortImageName(image.from), shortImageName(image.to));
    if (from !== to) phrases.push(t`image ${from} to ${to}`);
  }
  if (changes.replicas) {
    const { from, to } = changes.replicas;
    phrases.push(t`replicas ${from} to ${to}`);
  }
  return phrases;
}

/** Returns only the tags if both name the same image (`web:v1` and `web:v2` give `v1` and `v2`), else both in full. */
function distinguish(from: string, to: string): [string, string] {
  const [before, after] = [from, to].map((image) => /^(.*):([^:/]+)$/.exec(image));
  return before && after && before[1] === after[1] ? [before[2]!, after[2]!] : [from, to];
}
