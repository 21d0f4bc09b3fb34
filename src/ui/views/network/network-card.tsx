/**
 * Draws a node's card in the Network view, and its published ports. Above the card stands its address, or what the
 * leader wrongly believes about it. Its tasks show the numbers of the user's requests.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useCanFault } from '../../actions/quick-actions.ts';
import { RequestBadges, requestBadgesWidth } from '../parts/backends/backend-list.tsx';
import { CardTile, Headings } from '../parts/columns/card-tile.tsx';
import type { PlacedTile } from '../parts/columns/tiles.ts';
import { useHighlight } from '../parts/highlight.ts';
import { NodeCard } from '../parts/node-card.tsx';
import { MIN_TARGET_SIZE, SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { lineTileWidth } from '../parts/tile-face.ts';
import type { PlacedPort } from '../parts/wiring/port-boxes.ts';
import { PortLabel } from '../parts/wiring/ports.tsx';
import { networkStripStyle } from '../parts/wiring/wired-layout.ts';
import { type BalancedRequest, latestRequests } from '../shared/backends/balanced-requests.ts';
import { firstThatFits, rulerOf } from '../shared/fit-text.ts';
import { boxStyle } from '../shared/geometry.ts';
import { useMeasure } from '../shared/measure.ts';
import { BeliefLabel } from '../shared/node-symbol.tsx';
import type { Card, Layout } from './layout.ts';
import { useViewContext } from './view-context.ts';
import { useSendRequest } from './view-state.ts';

/** A card of this width has room for its address beside its badge. */
const ADDRESS_FROM = 170;
const BELIEF_PADDING = 30;

interface Props {
  card: Card;
  layout: Layout;
  calls: readonly BalancedRequest[];
  hasAddress: boolean;
}

export function NetworkCard({ card, layout, calls, hasAddress }: Props): JSX.Element {
  const { node, box, head, tiles } = card;
  const canKill = useCanFault();
  const subject = useViewContext().subject.followed ? [] : layout.model.parties;
  const measure = useMeasure();
  const beliefs = layout.isSideways ? [] : (node.belief?.wordings ?? []);
  const belief = firstThatFits(beliefs, box.w - BELIEF_PADDING, rulerOf(measure, SMALL_FONT_SIZE, 600));
  // A tile shows as many of its latest requests as fit beside its name.
  const callsOn = ({ tile, box, face }: PlacedTile): BalancedRequest[] => {
    const tileCalls = calls.filter(({ task }) => tile.ref === `task:${task}`);
    const spare = box.w - MIN_TARGET_SIZE - lineTileWidth(tile, measure) * (face.type / SMALL_FONT_SIZE);
    const choices = [3, 2, 1].map((limit) => latestRequests(tileCalls, limit));
    return choices.find((choice) => requestBadgesWidth(choice) <= spare) ?? [];
  };
  return (
    <NodeCard
      node={node}
      head={head}
      highlight={useHighlight(`machine:${node.name}`)}
      canKill={canKill}
      data-off={!node.power || undefined}
      style={{ ...boxStyle(box), ...networkStripStyle(layout, box) }}
    >
      {belief ? (
        <BeliefLabel text={belief} hint={node.belief!.hint} className="absolute right-0 bottom-full mb-4" />
      ) : (
        hasAddress &&
        head.form === 'wide' &&
        box.w >= ADDRESS_FROM && <code className="node-address">{node.address}</code>
      )}
      <Headings headings={card.headings} origin={box} />
      {tiles.map((placed) => (
        <CardTile
          key={placed.tile.ref}
          placed={placed}
          origin={box}
          canKill={canKill}
          subject={subject}
          childrenText={callsOn(placed)
            .map(({ number }) => `#${number}`)
            .join(' ')}
        >
          <span className="ml-auto flex gap-0.5 empty:hidden">
            <RequestBadges calls={callsOn(placed)} />
          </span>
        </CardTile>
      ))}
    </NodeCard>
  );
}

/** A published port of a node. A click sends a request to it. */
export function NetworkPort({ card, port: placed }: { card: Card; port: PlacedPort }): JSX.Element {
  const { subject, canSend } = useViewContext();
  const sendRequest = useSendRequest();
  const isPassed = !subject.followed && placed.numbers.some((number) => card.node.dialledPorts?.includes(number));
  const [node, port] = [card.node.name, placed.numbers[0]!];
  const label = t`Send a request to ${node}:${port}`;
  const action = { hint: label, 'aria-label': label, onClick: () => void sendRequest(node, port) };
  return <PortLabel card={card} port={placed} action={canSend ? action : undefined} isPassed={isPassed} />;
}
