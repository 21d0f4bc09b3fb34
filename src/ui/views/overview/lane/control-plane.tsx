/** The control plane above the cards: each node's session with the leader, its missed heartbeats, and how the scheduler has ranked it. */

import { t } from '@lingui/core/macro';
import { Ban, Heart, HeartOff } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import { isOfSession } from '../../../../protocol/highlight.ts';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { overlaps } from '../../../state/geometry.ts';
import { type Measure, pathOf } from '../../canvas/geometry.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { sessionRoute, sessionStub } from '../layout/routes.ts';
import type { Rank } from '../model/ranking.ts';
import type { Session } from '../model/sessions.ts';
import { LabelledMark } from '../parts/labelled-mark.tsx';
import { Term } from '../parts/term.tsx';
import './control-plane.css';

/** Sessions share their line, so those that work are drawn over the others. */
const BACK_TO_FRONT: readonly Session['state'][] = ['broken', 'seeking', 'open'];
/** The width of a badge's padding and sign, in multiples of its type size. */
const BADGE_FRAME_EM = 3;

export function SessionLines({ layout }: { layout: Layout }): JSX.Element {
  const { leader } = layout.model;
  const cards = [...layout.cards.values()];
  const pathTo = (card: Card): string =>
    pathOf((leader && sessionRoute(layout, leader, card.node.name)) || sessionStub(card));
  return (
    <g data-layer="managers" className="overview-sessions">
      {BACK_TO_FRONT.flatMap((state) =>
        cards
          .filter(({ node }) => node.session?.state === state)
          .map((card) => (
            <path
              key={card.node.name}
              data-drawing="session"
              data-state={state}
              data-from={card.node.name}
              data-to={leader}
              d={pathTo(card)}
            />
          )),
      )}
      {cards
        .filter(({ node }) => node.rank?.verdict === 'chosen' && node.session?.state === 'open')
        .map((card) => (
          <path key={card.node.name} data-drawing="assignment" d={pathTo(card)} />
        ))}
    </g>
  );
}

export function ControlPlaneLabels({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element {
  const { density, model } = layout;
  // A labelled message needs the room along the session line.
  const isSending = useCluster(({ snapshot }) => snapshot?.highlights?.some(({ topic }) => isOfSession(topic)));
  return (
    <div data-layer="managers">
      {!isSending && <SessionLegend layout={layout} measure={measure} />}
      <p className="sr-only">{sessionsText(model)}</p>
      {[...layout.cards.values()].map((card) => {
        const { name, rank, session } = card.node;
        const { box } = card;
        const style = placeBadge(card, layout);
        if (!style || (isSending && density.isPinned)) return null;
        const fits = (text: string): boolean =>
          measure(text, density.label, 600) + BADGE_FRAME_EM * density.label <= box.w;
        if (rank && (rank.verdict === 'chosen' || !session?.missed)) {
          const task = rank.task !== undefined && fits(rank.task) ? rank.task : '';
          const text = rank.texts.find((reason) => fits(reason + task));
          return <RankBadge key={name} node={name} style={style} rank={rank} text={text} task={task} />;
        }
        return (
          session?.missed && (
            <MissedHeartbeats
              key={name}
              node={name}
              style={style}
              {...session.missed}
              hasRoom={box.w >= (session.missed.limit + 8) * density.label}
            />
          )
        );
      })}
    </div>
  );
}

/** A badge stands on its card's upper edge or, where the band is low, under its tiles. Returns null if it would cover a task. */
function placeBadge({ box, row, tiles }: Card, { density, tray }: Layout): CSSProperties | null {
  const h = density.label + 4;
  const inside = Math.min(row.bottom, ...row.lines.values()) - 8;
  if (density.isPinned && tiles.every((tile) => tile.box.y + tile.box.h <= inside - h))
    // In the middle, it would seem to block the tiles' wires.
    return { left: box.x + box.w - density.padding, top: inside, translate: '-100% -100%' };
  const onEdge = box.y + Math.min(density.padding - 1, density.label * 0.7);
  return tray && overlaps(tray.box, { ...box, y: onEdge - h, h }) ? null : { left: box.x + box.w / 2, top: onEdge };
}

function sessionsText({ nodes, leader }: Layout['model']): string {
  const names = nodes.flatMap(({ name, session }) => (session?.state === 'open' ? name : [])).join(', ');
  return leader && names ? t`These nodes have a session with the leader, ${leader}: ${names}.` : '';
}

/** Names the line where the workers leave room for that. */
function SessionLegend({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element | null {
  const { rows, density, tray, cards, model } = layout;
  const text = t`heartbeats in, tasks out`;
  const last = [...cards.values()].findLast(({ row, node }) => row === rows[0] && node.session);
  if (!last?.row.band || !model.leader || tray || layout.openLeader) return null;
  const { band, sessionLine, top } = last.row;
  const left = band.x + band.w + density.gap;
  if (left + measure(text, density.label, 400) + 2 * density.label > last.box.x + last.box.w) return null;
  return (
    <div
      className="absolute flex -translate-y-full items-center gap-1 whitespace-nowrap text-t2"
      style={{ left, top: Math.min(sessionLine - 7, top - 11) }}
    >
      <Heart aria-hidden="true" size="1em" fill="currentColor" />
      <Term
        explanation={t`Every node keeps a session with the leader. It sends heartbeats to show that it is alive, and receives the tasks that are assigned to it.`}
      >
        {text}
      </Term>
    </div>
  );
}

interface BadgeProps {
  node: string;
  style: CSSProperties;
}

function MissedHeartbeats({
  node,
  style,
  count,
  limit,
  hasRoom,
}: BadgeProps & Required<Session>['missed'] & { hasRoom: boolean }): JSX.Element {
  const label = t`${node} has missed ${count} of ${limit} heartbeats`;
  return (
    <LabelledMark label={label} data-drawing="node-heartbeat" className="overview-badge" style={style}>
      {[...Array(limit).keys()].map((beat) =>
        beat < count ? <HeartOff key={beat} strokeWidth={3} /> : <Heart key={beat} className="text-t3" />,
      )}
      {hasRoom && t`${count} missed`}
    </LabelledMark>
  );
}

function RankBadge({
  node,
  style,
  rank,
  text,
  task,
}: BadgeProps & { rank: Rank; text: string | undefined; task: string }): JSX.Element {
  const { verdict, description, given, hueIndex = 0 } = rank;
  const theme = useCluster((state) => state.theme);
  const { fill, edge, ink } = serviceIdentity(hueIndex, theme);
  const label = {
    chosen: t`The scheduler chose ${node}: ${description}`,
    eligible: t`The scheduler passed over ${node}: ${description}`,
    rejected: t`The scheduler rejected ${node}: ${description}`,
  }[verdict];
  return (
    <LabelledMark
      label={label}
      data-drawing="ranking"
      data-of={node}
      data-verdict={verdict}
      className="overview-badge"
      style={{ ...style, '--fill': fill, '--edge': edge, '--ink': ink } as CSSProperties}
    >
      {verdict === 'rejected' && <Ban strokeWidth={3} />}
      {text}
      {given > 0 && <b>+{task || given}</b>}
    </LabelledMark>
  );
}
