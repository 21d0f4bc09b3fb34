/**
 * Decides which request the Network view shows while none is followed. A request that the user sent stays until they
 * send or pick another; only before that does the view show samples of the background traffic.
 */

import type { ObjectRef } from '../../../protocol/events.ts';
import type { FlowView, NetworkView } from '../../../protocol/network-view.ts';

/** A request picked from the list. The pick lapses when a newer request than `newest` is sent. */
export interface PickedRequest {
  id: number | 'sample';
  newest: number | null;
}

export const flowRef = (flow: Pick<FlowView, 'id'>): ObjectRef => `flow:${flow.id}`;

/**
 * Returns the user's request to show, or null for the sample of the background traffic. The newest request gives way to
 * a call that its server made, if `isAsked` accepts that call.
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
  // Nothing was picked, or a newer request has been sent since.
  if (picked?.newest !== (newest?.id ?? null))
    return flows.find((flow) => flow.within === newest?.id && isAsked(flow)) ?? newest;
  if (picked.id === 'sample') return network?.sample ? null : newest;
  return flows.find(({ id }) => id === picked.id) ?? newest;
}

/** Sorts the requests that have hops, newest first. Each is followed by the calls that its server made for it. */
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
