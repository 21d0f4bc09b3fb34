/** Renders a node's card in the Overview: its tasks, their shared request queue and its footer. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { toggleDrawing, useDrawings } from '../../../state/drawings.ts';
import { CardTile, Headings } from '../../parts/columns/card-tile.tsx';
import { useHighlight } from '../../parts/highlight.ts';
import { TaskQueue } from '../../parts/load-marks.tsx';
import { NodeCard } from '../../parts/node-card.tsx';
import { networkStripStyle } from '../../parts/wiring/wired-layout.ts';
import { boxStyle } from '../../shared/geometry.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { CardFoot } from './card-foot.tsx';
import './cards.css';

interface CommonProps {
  canKill: boolean;
  /** The objects that are highlighted as the caption's subject. */
  subject: readonly ObjectRef[];
}

export function OverviewCard({ card, layout, ...shared }: CommonProps & { card: Card; layout: Layout }): JSX.Element {
  const { node, box, head, foot, queue } = card;
  const ref: ObjectRef = `machine:${node.name}`;
  const isOpen = useDrawings(({ leader }) => leader !== undefined);
  const leaderToggle = {
    'aria-label': t`Look inside the leader`,
    'aria-expanded': isOpen,
    ...(isOpen && { 'data-hint': t`Close the view inside the leader` }),
    onClick: () => toggleDrawing('leader'),
  };
  return (
    <NodeCard
      node={node}
      head={head}
      highlight={useHighlight(ref) ?? (shared.subject.includes(ref) ? 'subject' : undefined)}
      canKill={shared.canKill}
      data-off={!node.power || undefined}
      badgeButton={node.tone === 'leader' && !layout.model.following ? leaderToggle : undefined}
      style={{ ...boxStyle(box), ...networkStripStyle(layout, box) }}
    >
      <Headings headings={card.headings} origin={box} />
      {card.tiles.map((placed) => (
        <CardTile key={placed.tile.ref} placed={placed} origin={box} {...shared} />
      ))}
      {queue && (
        <div data-layer="tasks">
          <TaskQueue
            tiles={node.tiles.filter(({ load }) => load === 'server')}
            room={{ ...queue, x: queue.x - box.x, y: queue.y - box.y }}
          />
        </div>
      )}
      <CardFoot card={card} style={boxStyle({ ...foot, x: foot.x - box.x, y: foot.y - box.y })} />
    </NodeCard>
  );
}
