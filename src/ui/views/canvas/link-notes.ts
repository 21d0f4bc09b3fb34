/** The notes on a node's links that are cut or degraded, apart from those of a partition. */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Note } from './node-status.ts';
import type { OddLink } from './tools/cuts.ts';

export function linkNotes(name: string, odd: readonly OddLink[], all: Snapshot['links'] = []): Note[] {
  const isCutLink = ({ from, to }: OddLink): boolean =>
    all.some((link) => link.cut && link.from === from && link.to === to);
  const notes: Note[] = [];
  for (const isCut of [true, false]) {
    const links = odd.filter(
      (link) => isCutLink(link) === isCut && (link.from === name || (link.both && link.to === name)),
    );
    if (links.length === 0) continue;
    const peerOf = ({ from, to }: OddLink) => (from === name ? to : from);
    const hint = links.map((link) => `${peerOf(link)}: ${link.words}`).join('; ');
    const peer = peerOf(links[0]!);
    const count = links.length;
    const one = isCut ? t`No link to ${peer}` : t`Bad link to ${peer}`;
    const several = isCut ? t`${count} links cut` : t`${count} bad links`;
    notes.push({ text: count === 1 ? one : several, short: isCut ? t`Link cut` : t`Bad link`, tone: 'danger', hint });
  }
  return notes;
}
