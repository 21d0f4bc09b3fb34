/**
 * Draws the overlay networks. Each is a lane: a line through the cards (boxes) of the nodes. Inside a card, a rail
 * branches off the lane, with a small square socket for each attached task.
 */

import { t } from '@lingui/core/macro';
import { Lock } from 'lucide-react';
import type { JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import { networkColour } from '../../../look/network-colour.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type Polyline, pathOf } from '../../shared/geometry.ts';
import { swapIfSideways } from '../columns/frame.ts';
import type { NetworkModel } from '../columns/networks.ts';
import { useFollowedNetworks, useHighlight } from '../highlight.ts';
import { Term } from '../term.tsx';
import { pathToNetwork, projectOnto } from './paths.ts';
import type { WiredCard, WiredLayout } from './wired-layout.ts';
import './networks.css';

/** An upright lane begins this far before the first card. */
const LANE_OVERHANG = 10;

function networkHint({ name, position }: NetworkModel): string {
  return position === 'ingress'
    ? t`The routing mesh: every node accepts a published port, and forwards each request over this network to one of the service's tasks.`
    : t`Overlay network ${name}. The containers on this line can reach each other by name, as long as their nodes can reach each other.`;
}

/** Returns a lane's part through a card. It reaches halfway to a neighbour on the same side of a partition. */
function laneSegment(layout: WiredLayout, cards: readonly WiredCard[], index: number, lane: number): Polyline {
  const [before, current, after] = [-1, 0, 1].map((step) => {
    const card = cards[index + step];
    return card?.node.island === cards[index]!.node.island ? swapIfSideways(layout, card.box) : undefined;
  });
  const { x, w } = current!;
  const ends = [before ? (before.x + before.w + x) / 2 : x - 4, after ? (x + w + after.x) / 2 : x + w + 4];
  return ends.map((end) => swapIfSideways(layout, { x: end, y: lane }));
}

export function NetworkLine({ layout, network }: { layout: WiredLayout; network: NetworkModel }): JSX.Element {
  const { id, name, position } = network;
  const theme = useCluster((state) => state.theme);
  const highlight = useHighlight(`network:${id}`);
  const followed = useFollowedNetworks();
  const cards = [...layout.cards.values()];
  const lane = layout.lanes.get(id)!;
  const isAttached = ({ node }: WiredCard): boolean => node.networks.includes(id);
  const [connected, broken] = [true, false].map((works) =>
    cards.filter((card) => isAttached(card) && card.node.isConnected === works),
  ) as [WiredCard[], WiredCard[]];
  const segmentsPath = (some: readonly WiredCard[]): string =>
    some.map((card) => pathOf(laneSegment(layout, cards, cards.indexOf(card), lane))).join('');
  // A wire joins a task to the lane, and a stub joins a published port to the ingress lane.
  const wiresOf = (card: WiredCard): Polyline[] =>
    card.rails.includes(id)
      ? card.tiles.map((placed) => pathToNetwork(layout, card, placed, id)).filter((wire) => wire !== null)
      : [];
  const stubsOf = ({ ports }: WiredCard): Polyline[] =>
    position === 'ingress'
      ? ports.flatMap((port) => (port.mode === 'ingress' ? [[port, projectOnto(layout, port, lane)]] : []))
      : [];
  const innerPath = (some: readonly WiredCard[]): string =>
    some
      .flatMap((card) => [...wiresOf(card), ...stubsOf(card)])
      .map(pathOf)
      .join('');
  const sockets = connected.flatMap((card) => {
    const side = Math.min(6, card.railPitch);
    return wiresOf(card).map(([, at]) => `M${at!.x - side / 2} ${at!.y - side / 2}h${side}v${side}h-${side}z`);
  });
  const label = !layout.isSideways && layout.names.find((one) => one.id === id);
  const labelLeader =
    label && cards[0]
      ? `M${label.x + label.w + 4} ${label.y + label.h / 2}L${cards[0].box.x - LANE_OVERHANG / 2} ${lane}`
      : '';
  // The lane also passes the nodes that are not on this network, up to the last one that is.
  const skipped = cards.slice(0, Math.max(0, cards.findLastIndex(isAttached))).filter((card) => !isAttached(card));
  return (
    <g
      data-layer="network"
      data-network-line={name}
      data-highlight={highlight}
      data-receded={followed?.includes(name) === false || undefined}
      style={{ color: networkColour(position, theme) }}
    >
      <path
        data-skips={skipped.map(({ node }) => node.name).join(' ')}
        d={labelLeader + segmentsPath(cards.some(isAttached) ? skipped : cards.filter(({ node }) => node.isInSwarm))}
      />
      <path data-lane data-shows={`overlay:${name}`} data-hint={networkHint(network)} d={segmentsPath(connected)} />
      <path data-wires data-hint={t`A connection to the network ${name}`} d={innerPath(connected)} />
      <path data-wires="sockets" d={sockets.join('')} />
      {broken.length > 0 && (
        <path
          data-broken
          data-hint={t`This node is cut off from the network ${name}.`}
          d={segmentsPath(broken) + innerPath(broken)}
        />
      )}
    </g>
  );
}

export function NetworkNames({ layout: { names, model, isSideways } }: { layout: WiredLayout }): JSX.Element[] {
  const theme = useCluster((state) => state.theme);
  const followed = useFollowedNetworks();
  return names.map(({ id, text, x, y }) => {
    const network = model.networks.find((one) => one.id === id)!;
    const { name, position, isEncrypted } = network;
    const isIngress = position === 'ingress';
    return (
      <Tooltip key={id} content={!isIngress && networkHint(network)}>
        <span
          data-layer="network"
          data-ref={`network:${id}`}
          data-involved={followed?.includes(name) || undefined}
          data-receded={followed?.includes(name) === false || undefined}
          tabIndex={isIngress ? undefined : 0}
          className="wired-network"
          style={{ left: Math.round(x), top: Math.round(y), color: networkColour(position, theme) }}
        >
          {isIngress ? <Term explanation={networkHint(network)}>{text}</Term> : text}
          {isEncrypted && (
            <span className={isSideways ? undefined : 'absolute left-full ml-5 rounded-control bg-well pr-1'}>
              <Lock aria-hidden="true" className="mx-[0.25em] inline size-[1em] align-[-0.12em]" strokeWidth={2.5} />
              {t`encrypted`}
            </span>
          )}
          {isIngress && !isSideways && names.length === 1 && (
            <span className="absolute top-full right-0 font-normal in-data-involved:hidden">
              {t({ message: 'network', context: 'under the name ingress' })}
            </span>
          )}
        </span>
      </Tooltip>
    );
  });
}
