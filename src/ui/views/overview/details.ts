/** The lines that a tile or a card gains while a drawing is asked for. */
import { t } from '@lingui/core/macro';
import type { AskedDrawings } from '../../../course/format/page-parts.ts';
import type { MachineView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { nodeWithId } from '../../state/rows.ts';
import { imageText, withShortDigest } from './registry.ts';
import { type Detail, shortImage, type Tile } from './tiles.ts';

const linesIf = (asked: string | undefined, icon: Detail['icon'], texts: readonly string[] = []): Detail[] =>
  asked === undefined ? [] : [...new Set(texts)].map((text) => ({ icon, text }));

export function tileDetails(asked: AskedDrawings, host: MachineView, tile: Tile, task?: TaskView): Detail[] {
  const container = host.containers.find(({ id }) => id === tile.container);
  if (!container) return [];
  const mounted = host.volumes?.flatMap((one) =>
    !one.anonymous && one.containers.includes(container.id) ? one.name : [],
  );
  const templates = task?.templates?.map(({ text, value }) => `${text} → ${value}`);
  return [
    ...linesIf(asked.image, 'image', [withShortDigest(shortImage(container.image))]),
    ...linesIf(asked.template, undefined, templates),
    ...linesIf(asked.mount, 'volume', mounted),
    ...linesIf(asked.grant, 'key', task?.secrets),
  ];
}

export function cardDetails(asked: AskedDrawings, machine: MachineView, snapshot: Snapshot): Detail[] {
  const node = nodeWithId(snapshot, machine.nodeId);
  const images = linesIf(asked.registry, 'image', machine.builtImages?.map(imageText));
  if (!snapshot.cluster || !machine.role) return images;
  if (!node) return [...images, ...linesIf(asked.trust, 'ban', [t`refused`])];
  const { rootRotation, rootDigest, secrets } = snapshot.cluster;
  const ca = rootDigest.slice(-4);
  // A manager that is cut off may lack the latest entries.
  const stored = node.manager?.reachability === 'reachable' ? secrets?.map((name) => t`Raft log: ${name}`) : [];
  return [
    ...images,
    ...linesIf(asked.store, 'lock', stored),
    ...linesIf(
      asked.trust,
      'signature',
      !rootRotation || rootRotation.waiting?.includes(node.id) ? [t`by CA ${ca}`] : [],
    ),
    ...linesIf(asked.trust, 'lock', machine.sessionWith ? [t`mutual TLS`] : []),
    ...linesIf(asked.trust, 'key', node.manager ? [t`CA key`] : []),
  ];
}
