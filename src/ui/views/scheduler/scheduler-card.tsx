/** Draws a node's card in the Scheduler view, with its tasks and the verdict on it. */
import { Crown } from 'lucide-react';
import type { JSX } from 'react';
import { CountdownText } from '../parts/clocks.tsx';
import { CardTile, Headings } from '../parts/columns/card-tile.tsx';
import { useHighlight } from '../parts/highlight.ts';
import { NodeCard } from '../parts/node-card.tsx';
import { boxStyle } from '../shared/geometry.ts';
import { type Card, VERDICT_LINE_HEIGHT } from './cards.ts';
import type { SchedulerScene } from './scene.ts';

const CORNER = { x: 0, y: 0 };

export function SchedulerCard(props: { card: Card; scene: SchedulerScene; canKill: boolean }): JSX.Element {
  const { card, scene, canKill } = props;
  const { node, box, head, tiles, headings, verdictBox, words } = card;
  const { name, verdict, belief } = node;
  const isSilent = verdict?.standing === 'silent';
  const hint = isSilent
    ? belief?.hint
    : [verdict?.titles[0] ?? verdict?.hint, verdict?.reasons[0]].filter(Boolean).join(' · ');
  return (
    <NodeCard
      node={node}
      head={head}
      highlight={useHighlight(`machine:${name}`)}
      canKill={canKill}
      data-off={!node.power || undefined}
      data-standing={verdict?.standing}
      style={boxStyle(box)}
    >
      <Headings headings={headings} origin={CORNER} />
      {tiles.map((placed) => (
        <div
          key={placed.tile.ref}
          data-later={(placed.counted ?? [placed.tile]).every(({ ref }) => scene.later.has(ref)) || undefined}
        >
          <CardTile placed={placed} origin={CORNER} canKill={canKill} subject={scene.subject} />
        </div>
      ))}
      {verdict && (
        <div
          data-hint={hint}
          className="sched-verdict"
          style={{ ...boxStyle(verdictBox), lineHeight: `${VERDICT_LINE_HEIGHT}px` }}
        >
          <b>{isSilent ? <CountdownText node={name} countdown="down" text={words.title} /> : words.title}</b>{' '}
          {words.belief && (
            <b data-belief={name} data-hint={belief?.hint}>
              <Crown size={13} aria-hidden="true" />
              {words.belief}
            </b>
          )}{' '}
          <span>{words.reason}</span>
        </div>
      )}
    </NodeCard>
  );
}
