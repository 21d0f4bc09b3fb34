/**
 * Decides which request the Network view shows, at which depth and at which hop. A request that the user sent stays until they send or pick
 * another; only before that does the view show samples of the background traffic.
 */

import { create } from 'zustand';
import { hasEnded } from '../../../diagnosis/requests/route.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { FlowView, Hop, NetworkView } from '../../../protocol/network-view.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { useCluster, wantedTime } from '../../state/cluster-store.ts';
import { type Stepping, stepAt, steppingFrom } from '../canvas/stepping.ts';

export type Depth = 'route' | 'steps' | 'hops';

/** A request picked from the list. The pick lapses when a newer request than `newest` is sent. */
export interface PickedRequest {
  id: number | 'sample';
  newest: number | null;
}

interface NetworkViewState {
  depth: Depth;
  picked: PickedRequest | null;
  /** The hop chosen by hand. Every other request opens at its most informative hop. */
  hop: { flow: number; index: number } | null;
  replaying: { flow: FlowView; stepping: Stepping; wasPaused: boolean } | null;
  setDepth(depth: Depth): void;
  pick(id: PickedRequest['id']): void;
  showHop(flow: FlowView, index: number): void;
  /** Steps through the hops from the current one, or from the first if the current one is the last. Paused time plays meanwhile. */
  replay(flow: FlowView): void;
  stopReplay(): void;
}

const REPLAY_STEP_MS = 700;

export const useNetworkView = create<NetworkViewState>()((set, get) => ({
  depth: 'route',
  picked: null,
  hop: null,
  replaying: null,
  setDepth(depth) {
    get().stopReplay();
    set({ depth });
  },
  pick(id) {
    const { snapshot, selection, select } = useCluster.getState();
    if (selection?.startsWith('flow:')) select(null);
    get().stopReplay();
    set({ picked: { id, newest: newestFirst(snapshot?.network?.flows ?? [])[0]?.id ?? null } });
  },
  showHop(flow, index) {
    get().stopReplay();
    set({ hop: { flow: flow.id, index: Math.max(0, Math.min(flow.hops.length - 1, index)) } });
  },
  replay(flow) {
    const { id, hops, state } = flow;
    const { hop } = get();
    const wasPaused = !wantedTime(useCluster.getState()).playing;
    if (wasPaused) setPlaying(true);
    // A packet that still travels plays its hops by itself, in slow motion.
    if ((state === 'out' || state === 'back') && hops.at(-1)?.result === 'passed') return set({ hop: null });
    const index = hop?.flow === id && hop.index < hops.length - 1 ? hop.index : 0;
    set({ hop: { flow: id, index }, replaying: { flow, stepping: steppingFrom(index, REPLAY_STEP_MS), wasPaused } });
  },
  stopReplay() {
    const { replaying } = get();
    set({ replaying: null });
    if (replaying?.wasPaused) setPlaying(false);
  },
}));

useCluster.subscribe(({ sessionNumber, snapshot }, before) => {
  // Flow ids start again in a new cluster.
  if (sessionNumber !== before.sessionNumber) useNetworkView.setState({ picked: null, hop: null, replaying: null });
  const { replaying, hop, stopReplay } = useNetworkView.getState();
  if (!replaying || !snapshot) return;
  const { flow, stepping } = replaying;
  const index = stepAt(stepping, snapshot.now, flow.hops.length);
  if (index !== hop?.index) useNetworkView.setState({ hop: { flow: flow.id, index } });
  if (index === flow.hops.length - 1 || snapshot.now < stepping.since) stopReplay();
});

export const flowRef = (flow: Pick<FlowView, 'id'>): ObjectRef => `flow:${flow.id}`;

/**
 * Returns the traced request to show, or null if the view should show the sample of the background traffic. The newest gives way to a
 * call that its server made, if that `isAsked`.
 */
export function shownFlow(
  network: NetworkView | undefined,
  selection: ObjectRef | null,
  picked: PickedRequest | null,
  isAsked: (flow: FlowView) => boolean = () => false,
): FlowView | null {
  const flows = newestFirst(network?.flows ?? []);
  const selected = flows.find((flow) => flowRef(flow) === selection);
  if (selected) return selected;
  const newest = flows[0] ?? null;
  if (picked?.newest !== (newest?.id ?? null))
    return flows.find((flow) => flow.within === newest?.id && isAsked(flow)) ?? newest;
  if (picked.id === 'sample') return network?.sample ? null : newest;
  return flows.find(({ id }) => id === picked.id) ?? newest;
}

/** Sorts the requests that have hops, newest first. Each is followed by the requests that its server made in order to answer it. */
export function newestFirst(flows: readonly FlowView[]): FlowView[] {
  const started = flows.filter((flow) => flow.hops.length > 0);
  const ids = new Set(started.map(({ id }) => id));
  const withChildren = (parent: FlowView): FlowView[] => [
    parent,
    ...started
      .filter(({ within }) => within === parent.id)
      .sort((a, b) => a.openedAt - b.openedAt || a.id - b.id)
      .flatMap(withChildren),
  ];
  const byAge = started.toSorted((a, b) => b.openedAt - a.openedAt || b.id - a.id);
  const sentByUser = byAge.filter(({ within }) => within === null);
  const orphans = byAge.filter(({ within }) => within !== null && !ids.has(within));
  return [...sentByUser, ...orphans].flatMap(withChildren);
}

/** Returns the index of the hop chosen by hand, else of the newest while the request travels, else of the most informative. */
export function shownHop(flow: FlowView, chosen: NetworkViewState['hop']): number {
  const last = flow.hops.length - 1;
  if (chosen?.flow === flow.id) return Math.min(last, chosen.index);
  if (!hasEnded(flow)) return last;
  const tests: ((hop: Hop) => boolean)[] = [
    ({ result }) => result === 'dropped',
    ({ room, encapsulation }) => room === 'wire' && encapsulation !== undefined,
    ({ room }) => room === 'ipvs',
    ({ result }) => result === 'delivered',
  ];
  return tests.map((test) => flow.hops.findIndex(test)).find((index) => index >= 0) ?? last;
}
