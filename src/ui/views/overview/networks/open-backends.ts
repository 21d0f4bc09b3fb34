/**
 * Decides which load balancer's list of backends (the tasks to which it forwards) the Overview shows, and opens and
 * closes it. An open list is the overlay ("drawing") `backends`, whose value (`subject`) names the balancer. A list can
 * also open by itself after requests that the user typed in a terminal.
 */

import { createContext } from 'react';
import { create } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Micros } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { isDockRaised, useDock } from '../../../state/dock.ts';
import { closeDrawing, openDrawing, useDrawings } from '../../../state/drawings.ts';
import { useGuide } from '../../../state/guide.ts';
import { type PlacedPort, portOf } from '../../parts/wiring/port-boxes.ts';
import { balancedRequestsOf } from '../../shared/backends/balanced-requests.ts';
import { type BalancerId, findBalancer, subjectOf } from '../../shared/backends/subject.ts';
import type { Card } from '../layout/layout.ts';

/**
 * A list opens by itself when its balancer sends two typed requests to different tasks within this time. No timer
 * closes it, since that would resize the cards.
 */
const REPEATED_WITHIN: Micros = 60_000_000;

/** The list that is on screen. */
export const ShownList = createContext<BalancerId | null>(null);

/** The user closed the list after this flow, so only later ones open it again. */
const useDismissal = create(() => ({ sessionNumber: -1, flow: 0 }));

/** Returns the list that a lesson or a click has asked for (`isAsked`), or else one that typed requests have opened. */
export function useWantedList(): { list: BalancerId | null; isAsked: boolean } {
  // Either overlay may name the balancer. '' turns an overlay on without naming one, and undefined means off.
  const subject = useDrawings(({ backends, gossip }) => backends || (gossip ?? backends));
  const isTyping = useDock(
    (state) => state.outputRows !== null || state.step?.holdsRows === true || isDockRaised(state),
  );
  const dismissal = useDismissal();
  const stepBeganAt = useGuide((state) => state.stepBeganAt ?? 0);
  const list = useCluster(
    useShallow(({ snapshot, sessionNumber }) => {
      if (!snapshot) return null;
      if (subject !== undefined) return findBalancer(snapshot, subject);
      const dismissedFlow = sessionNumber === dismissal.sessionNumber ? dismissal.flow : 0;
      const service = isTyping && !snapshot.followed && repeatedlyCalledService(snapshot, dismissedFlow, stepBeganAt);
      return service ? findBalancer(snapshot, service) : null;
    }),
  );
  return { list, isAsked: subject !== undefined };
}

function repeatedlyCalledService(snapshot: Snapshot, dismissedFlow: number, since: Micros): string | undefined {
  const calls = balancedRequestsOf(snapshot).filter(
    ({ flow, at, isNested }) => flow > dismissedFlow && at >= since && !isNested,
  );
  return calls.findLast(({ balancer, task, at }, index) => {
    const before = calls[index - 1];
    return balancer === before?.balancer && task !== before.task && at - before.at < REPEATED_WITHIN;
  })?.service;
}

/** Returns the box from which a list on the ingress network hangs. */
export function useListPort(list: BalancerId | null, card: Card | undefined): PlacedPort | undefined {
  return useCluster(({ snapshot }) => {
    if (!snapshot || !list || list.machine !== card?.node.name) return undefined;
    const { services, network } = snapshot;
    if (!network?.overlays.some((one) => one.ingress && one.network === list.network)) return undefined;
    const published = [...services, ...network.balancers].flatMap(({ name, ports }) =>
      name === list.name ? ports : [],
    );
    return published.map((port) => portOf(card.ports, port.published)).find((box) => box?.mode === 'ingress');
  });
}

export function togglePort(machine: string, port: number, shown: BalancerId | null): void {
  const { services = [], network } = useCluster.getState().snapshot ?? {};
  const ingress = network?.overlays.find((one) => one.ingress);
  const nodeBalancers = network?.balancers.filter((one) => one.machine === machine) ?? [];
  const service = [...services, ...nodeBalancers].findLast(({ ports }) =>
    ports.some(({ published }) => published === port),
  );
  if (!service || !ingress) return;
  const subject = subjectOf({ name: service.name, machine, network: ingress.network });
  if (shown && subjectOf(shown) === subject) closeList();
  else openDrawing('backends', subject);
}

export function closeList(): void {
  const { snapshot, sessionNumber } = useCluster.getState();
  useDismissal.setState({ sessionNumber, flow: (snapshot && balancedRequestsOf(snapshot).at(-1)?.flow) ?? 0 });
  closeDrawing('backends');
  closeDrawing('gossip');
}
