/** Hooks that highlight an object by the selection, the hover and the request being stepped through ("followed"). */
import { useShallow } from 'zustand/react/shallow';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { RequestStep } from '../../../protocol/request-story.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { followedIn } from '../../state/followed.ts';
import { nodeWithId, splitRef } from '../../state/rows.ts';
import type { Tile } from './tile.ts';
import { isTileAt } from './tile.ts';

/** `related`: its service or network is selected or hovered. `subject`: the caption or the current step is about it. */
export type Highlight = 'selected' | 'hovered' | 'related' | 'subject' | undefined;

/** `refs` all name the object itself; selecting or hovering over one of `groups` marks it as a member. */
function highlightOf(state: ClusterState, refs: readonly ObjectRef[], groups: readonly ObjectRef[]): Highlight {
  const [selection, hover] = [canonicalRef(state, state.selection), canonicalRef(state, state.hover)];
  if (refs.some((ref) => ref === selection || state.picked.includes(ref))) return 'selected';
  if (hover && refs.includes(hover)) return 'hovered';
  return groups.some((ref) => ref === selection || ref === hover) ? 'related' : undefined;
}

/** Converts a `node:` ref, which terminals and events use, to the `machine:` ref that diagrams use. */
function canonicalRef({ snapshot }: ClusterState, ref: ObjectRef | null): ObjectRef | null {
  return ref?.startsWith('node:') ? `machine:${nodeWithId(snapshot, splitRef(ref).id)?.machine}` : ref;
}

export function useHighlight(ref: ObjectRef): Highlight {
  return useCluster((state) => highlightOf(state, [ref], []));
}

export function useTileHighlight(tile: Tile): Highlight {
  const { ref, container, serviceId, networks } = tile;
  const refs: ObjectRef[] = [ref, `container:${container}`];
  const groups: ObjectRef[] = [`service:${serviceId}`, ...networks.map((id): ObjectRef => `network:${id}`)];
  return useCluster((state) => {
    const steps = shownSteps(state);
    if (!steps) return highlightOf(state, refs, groups);
    // A tile under the pointer must not look like the sender or the receiver.
    if (state.selection === ref) return 'selected';
    return steps.some(({ sender, receiver }) => isTileAt(tile, sender) || isTileAt(tile, receiver))
      ? 'subject'
      : undefined;
  });
}

/** Returns the followed request's current step, or at its end all of them. */
function shownSteps(state: ClusterState): readonly RequestStep[] | undefined {
  const followed = followedIn(state);
  if (!followed) return undefined;
  return followed.step.kind === 'recap' ? followed.story.steps : [followed.step];
}

/** Returns the names of the networks that the followed request uses now; undefined if none is followed. */
export const useFollowedNetworks = (): (string | null)[] | undefined =>
  useCluster(useShallow((state) => shownSteps(state)?.map(({ network }) => network)));

export function useIsPortInStep(machine: string, ports: readonly number[]): boolean {
  const passes = ({ way }: RequestStep): boolean =>
    way.some((place) => place.is === 'port' && place.machine === machine && ports.includes(place.port));
  return useCluster((state) => shownSteps(state)?.some(passes) ?? false);
}
