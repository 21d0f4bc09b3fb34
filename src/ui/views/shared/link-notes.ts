/**
 * Writes the notes on a node's card about its faulty links, such as "No link to node2" or "2 bad links": at most one
 * for cut links and one for degraded ones. `faulty` leaves out the links that a partition accounts for.
 */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { StatusNote } from './node-status.ts';
import type { FaultyLink } from './tools/cuts.ts';

export function linkNotes(name: string, faulty: readonly FaultyLink[], all: Snapshot['links'] = []): StatusNote[] {
  const isCutLink = ({ from, to }: FaultyLink): boolean =>
    all.some((link) => link.cut && link.from === from && link.to === to);
  const notes: StatusNote[] = [];
  for (const isCut of [true, false]) {
    const links = faulty.filter(
      (link) => isCutLink(link) === isCut && (link.from === name || (link.isSymmetric && link.to === name)),
    );
    if (links.length === 0) continue;
    const peerOf = ({ from, to }: FaultyLink) => (from === name ? to : from);
    const hint = links.map((link) => `${peerOf(link)}: ${link.text}`).join('; ');
    const peer = peerOf(links[0]!);
    const count = links.length;
    const singleText = isCut ? t`No link to ${peer}` : t`Bad link to ${peer}`;
    const severalText = isCut ? t`${count} links cut` : t`${count} bad links`;
    const text = count === 1 ? singleText : severalText;
    notes.push({ text, short: isCut ? t`Link cut` : t`Bad link`, tone: 'danger', hint });
  }
  return notes;
}
