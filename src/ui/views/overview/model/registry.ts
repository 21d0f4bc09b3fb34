/** The user's own images in the registry, and how each node has dealt with them. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../../protocol/events.ts';
import type { ImageView, MachineView, Snapshot } from '../../../../protocol/snapshot.ts';

/** Four digits tell the digests in one picture apart. */
export const withShortDigest = (reference: string): string => reference.replace(/@sha256:(.{4}).*/, '@$1…');

export const imageText = ({ name, digest }: ImageView): string =>
  digest ? withShortDigest(`${name}@${digest}`) : name;

/** Names the node's latest push or pull, with an arrow for a registry below it. Empty if none is known. */
export function transferOf(host: MachineView, { tasks }: Snapshot, events: readonly TraceEvent[]): string {
  const tried = tasks.findLast(({ machine, err, containerId }) => machine === host.name && (err || containerId));
  const pulls = events.flatMap((one) => (one.kind === 'image.pulled' && one.machine === host.name ? [one] : []));
  if (tried?.err.startsWith('No such image') && pulls.every(({ at }) => at <= tried.since)) return t`× pull failed`;
  const image = host.builtImages?.findLast(({ digest }) => digest);
  if (!image) return '';
  // One registry can have several addresses.
  const repository = (name: string): string => name.replace(/^.*\/|[:@][^/]*$/g, '');
  if (pulls.some(({ at, data }) => at >= image.createdAt && repository(data.image) === repository(image.name)))
    return t`↑ pulled`;
  // A push leaves no event, so only a log that reaches back to the build rules out a pull.
  return events[0] && events[0].at <= image.createdAt ? t`↓ pushed` : '';
}
