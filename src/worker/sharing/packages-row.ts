/** The one row for a project's `node_modules`. Its packages leave whole and unchanged, or not at all. */
import { unpack } from '../../images/node/dependencies/archive.ts';
import { decodeUtf8 } from '../../lib/decode-text.ts';
import { sha256 } from '../../lib/sha256.ts';
import type { Dependencies, Package } from '../../protocol/dependencies.ts';
import type { SharedItem } from '../../protocol/own-text.ts';

function filesOf(own: Package): string[] {
  return [...unpack(own).files].map(([path, bytes]) => `${own.name}/${path}\n${bytes ? decodeUtf8(bytes).trim() : ''}`);
}

/** A package that has not come from a registry may be the user's own text, so the row shows its files, and begins unticked. */
export function packagesRow({ packages, trees }: Dependencies): Omit<SharedItem, 'is'> {
  const names = [
    ...packages.map(({ name, version }) => `${name}@${version}`),
    ...trees.flatMap(({ tooLarge }) => tooLarge),
  ];
  const own = packages.filter(({ isOwn }) => isOwn);
  const text = [[...new Set(names)].sort().join(', '), ...own.flatMap(filesOf)].join('\n\n');
  return {
    kind: 'packages',
    name: '',
    text,
    id: sha256(`packages ${text}`).slice(0, 12),
    beginsTicked: own.length === 0,
  };
}
