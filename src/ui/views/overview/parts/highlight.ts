/** Tells each object in the picture how selection and hover bear on it. */
import type { ObjectRef } from '../../../../protocol/events.ts';
import { type ClusterState, useCluster } from '../../../state/cluster-store.ts';
import { nodeWithId, splitRef } from '../../../state/rows.ts';
import type { Tile } from '../model/tiles.ts';

export type Highlight = 'selected' | 'hovered' | 'related' | undefined;

/** `refs` all name the object itself; selecting or hovering over one of `groups` marks it as a member. */
function highlightOf(state: ClusterState, refs: readonly ObjectRef[], groups: readonly ObjectRef[]): Highlight {
  const [selection, hover] = [canonical(state, state.selection), canonical(state, state.hover)];
  if (refs.some((ref) => ref === selection || state.picked.includes(ref))) return 'selected';
  if (hover && refs.includes(hover)) return 'hovered';
  return groups.some((ref) => ref === selection || ref === hover) ? 'related' : undefined;
}

/** Terminals and events name a node by its id; the picture names it by its host. */
function canonical({ snapshot }: ClusterState, ref: ObjectRef | null): ObjectRef | null {
  return ref?.startsWith('node:') ? `machine:${nodeWithId(snapshot, splitRef(ref).id)?.machine}` : ref;
}

export function useHighlight(ref: ObjectRef): Highlight {
  return useCluster((state) => highlightOf(state, [ref], []));
}

export function useTileHighlight({ ref, container, serviceId, networks }: Tile): Highlight {
  const refs: ObjectRef[] = [ref, `container:${container}`];
  const groups: ObjectRef[] = [`service:${serviceId}`, ...networks.map((id): ObjectRef => `network:${id}`)];
  return useCluster((state) => highlightOf(state, refs, groups));
}
