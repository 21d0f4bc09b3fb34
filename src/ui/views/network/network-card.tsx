/** A node's card in the Network view, with its address and the numbers of the user's requests, and its ports. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { CallMarks } from '../canvas/backends/backend-list.tsx';
import { type Call, latestCalls } from '../canvas/backends/calls.ts';
import { boxStyle } from '../canvas/geometry.ts';
import { CardTile, Headings } from '../parts/columns/card-tile.tsx';
import { useHighlight } from '../parts/highlight.ts';
import { NodeCard } from '../parts/node-card.tsx';
import type { PlacedPort } from '../parts/wiring/port-boxes.ts';
import { PortLabel } from '../parts/wiring/ports.tsx';
import { wellStyle } from '../parts/wiring/wired-layout.ts';
import type { Card, Layout } from './layout.ts';
import { useSendRequest } from './send-request.ts';

/** A card of this width has room for its address beside its badge. */
const ADDRESS_FROM = 170;
/** A tile needs this width for the number of each request, besides its name and its button. */
const CALL_WIDTH = { name: 105, each: 28 } as const;

interface Props {
  card: Card;
  layout: Layout;
  calls: readonly Call[];
  canKill: boolean;
  isFollowed: boolean;
  hasAddress: boolean;
}

export function NetworkCard({ card, layout, calls, canKill, isFollowed, hasAddress }: Props): JSX.Element {
  const { node, box, head, tiles } = card;
  const subject = isFollowed ? [] : layout.model.parties;
  return (
    <NodeCard
      node={node}
      head={head}
      highlight={useHighlight(`machine:${node.name}`)}
      canKill={canKill}
      data-off={!node.power || undefined}
      style={{ ...boxStyle(box), ...wellStyle(layout, box) }}
    >
      {hasAddress && head.form === 'wide' && box.w >= ADDRESS_FROM && (
        <code className="node-address">{node.address}</code>
      )}
      <Headings headings={card.headings} origin={box} />
      {tiles.map((placed) => (
        <CardTile key={placed.tile.ref} placed={placed} origin={box} canKill={canKill} subject={subject} />
      ))}
      {tiles.map(({ tile, box: { x, y, w, h } }) => {
        const most = Math.min(3, Math.floor((w - CALL_WIDTH.name) / CALL_WIDTH.each));
        const own = calls.filter(({ task }) => tile.ref === `task:${task}`);
        return (
          most > 0 &&
          own.length > 0 && (
            <span
              key={tile.ref}
              className="task-calls"
              style={boxStyle({ x: x - box.x, y: y - box.y, w, h: Math.min(h, 42) })}
            >
              <CallMarks calls={latestCalls(own, most)} />
            </span>
          )
        );
      })}
    </NodeCard>
  );
}

/** A click sends a request to the port. */
export function NetworkPort(props: { card: Card; port: PlacedPort; canSend: boolean; isPassed: boolean }): JSX.Element {
  const { card, canSend, isPassed } = props;
  const sendRequest = useSendRequest();
  const [node, port] = [card.node.name, props.port.numbers[0]!];
  const label = t`Send a request to ${node}:${port}`;
  const action = { hint: label, 'aria-label': label, onClick: () => void sendRequest(node, port) };
  return <PortLabel card={card} port={props.port} action={canSend ? action : undefined} isPassed={isPassed} />;
}
