/** Builds the extra lines of text that the active drawings (optional overlays) add to tasks and nodes. */
import { plural, t } from '@lingui/core/macro';
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import { memorySize } from '../../../../diagnosis/words/wording.ts';
import { isKind, type TraceEvent } from '../../../../protocol/events.ts';
import type { ContainerView, MachineView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { nodeWithId } from '../../../state/rows.ts';
import { type Detail, shortImage, type Tile } from '../../parts/tile.ts';
import { imageText, withShortDigest } from './registry.ts';

/** `requested` is a drawing's entry, which is undefined while that drawing is off. */
const linesIf = (requested: string | undefined, icon: Detail['icon'], texts: readonly string[] = []): Detail[] =>
  requested === undefined ? [] : [...new Set(texts)].map((text) => ({ icon, text }));

export function tileDetails(requested: RequestedDrawings, host: MachineView, tile: Tile, task?: TaskView): Detail[] {
  const container = host.containers.find(({ id }) => id === tile.container);
  if (!container) return [];
  const limit = requested.limit === undefined ? [] : limitDetails(container, host);
  if (!tile.canBeKilled) return limit;
  const mounted = host.volumes?.flatMap((one) =>
    !one.anonymous && one.containers.includes(container.id) ? one.name : [],
  );
  const templates = task?.templates?.map(({ text, value }) => `${text} → ${value}`);
  return [
    ...linesIf(requested.image, 'image', [withShortDigest(shortImage(container.image))]),
    ...linesIf(requested.id, undefined, [container.id.slice(0, 12)]),
    ...linesIf(requested.template, undefined, templates),
    ...linesIf(requested.mount, 'volume', mounted),
    ...linesIf(requested.grant, 'key', task?.secrets),
    ...limit,
  ];
}

function limitDetails({ memoryLimit, isOutOfMemory }: ContainerView, host: MachineView): Detail[] {
  if (!memoryLimit) return [];
  const size = memorySize(memoryLimit);
  const isOver = isOutOfMemory && memoryLimit <= host.memoryBytes;
  return [isOver ? { icon: 'ban', text: t`over ${size} limit` } : { text: t`limit ${size}` }];
}

/** Lists the join tokens that the leader accepts, or the one with which a node joined, whatever its role is now. */
export function tokenDetails({ nodeId, isLeader }: MachineView, events: readonly TraceEvent[]): Detail[] {
  const tokens = { worker: { text: t`worker token` }, manager: { text: t`manager token` } };
  if (isLeader) return [{ icon: 'key', text: t`Accepts:` }, tokens.worker, tokens.manager];
  const joined = events.filter(isKind('node.joined')).find(({ objects }) => objects.includes(`node:${nodeId}`));
  if (!joined) return [];
  const { role } = joined.data;
  const isRotated = events.some(
    (one) => one.id > joined.id && one.kind === 'cluster.updated' && one.data.rotated.includes(`${role} token`),
  );
  return [{ icon: 'key', text: t`Came with:` }, tokens[role], ...(isRotated ? [{ text: t`(since replaced)` }] : [])];
}

/** Lists the services in a manager's own copy of the store. */
export function desiredDetails({ storedServices }: MachineView): Detail[] {
  if (!storedServices) return [];
  const services = storedServices.map(({ name, replicas }) => ({
    text: replicas === null ? name : `${name}: ${plural(replicas, { one: '# replica', other: '# replicas' })}`,
  }));
  return [{ icon: 'volume', text: t`Desired state` }, ...services];
}

export function cardDetails(requested: RequestedDrawings, machine: MachineView, snapshot: Snapshot): Detail[] {
  const node = nodeWithId(snapshot, machine.nodeId);
  const images = linesIf(requested.registry, 'image', machine.builtImages?.map(imageText));
  if (!snapshot.cluster || !machine.role) return images;
  if (!node) return [...images, ...linesIf(requested.trust, 'ban', [t`refused`])];
  const { rootRotation, rootDigest, secrets } = snapshot.cluster;
  const ca = rootDigest.slice(-4);
  const isSignedByThatCa = !rootRotation || rootRotation.waiting?.includes(node.id);
  // Only a reachable manager lists the secrets, because one that is cut off may lack the latest entries.
  const stored = node.manager?.reachability === 'reachable' ? secrets?.map((name) => t`Raft log: ${name}`) : [];
  return [
    ...images,
    ...linesIf(requested.store, 'lock', stored),
    ...linesIf(requested.trust, 'signature', isSignedByThatCa ? [t`by CA ${ca}`] : []),
    ...linesIf(requested.trust, 'lock', machine.sessionWith ? [t`mutual TLS`] : []),
    ...linesIf(requested.trust, 'key', node.manager ? [t`CA key`] : []),
  ];
}
