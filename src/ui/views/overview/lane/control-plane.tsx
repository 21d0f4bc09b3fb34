/** The control plane above the cards: each node's session with the leader, its missed heartbeats, and how the scheduler has ranked it. */

import { t } from '@lingui/core/macro';
import { Ban, Heart, HeartOff } from 'lucide-react';
import type { JSX } from 'react';
import { pathOf } from '../../canvas/geometry.ts';
import { useHueStyle } from '../../canvas/hue-style.ts';
import { NodeSymbol } from '../../canvas/node-symbol.tsx';
import { boxStyle, labelsOf, type PlacedLabel, type StandingLabels } from '../labels/label.ts';
import { heartsBeside, shownRank } from '../labels/node-labels.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { sessionRoute, sessionStub } from '../layout/routes.ts';
import type { Rank } from '../model/ranking.ts';
import type { Session } from '../model/sessions.ts';
import { LabelledMark } from '../parts/labelled-mark.tsx';
import { namedMark } from '../parts/named-mark.ts';
import { Term } from '../parts/term.tsx';
import './control-plane.css';

/** Sessions share their line, so those that work are drawn over the others. */
const BACK_TO_FRONT: readonly Session['state'][] = ['broken', 'seeking', 'open'];

const SESSION_HINTS: Record<Session['state'], string> = {
  open: t`Every node keeps a session with the leader. It sends heartbeats to show that it is alive, and receives the tasks that are assigned to it.`,
  seeking: t`This node is looking for a leader with which to open a session.`,
  broken: t`A broken session: this node has no contact with a leader.`,
};

export function SessionLines({ layout }: { layout: Layout }): JSX.Element {
  const { leader } = layout.model;
  const cards = [...layout.cards.values()];
  const leading = layout.cards.get(leader ?? '')?.node;
  const pathTo = (card: Card): string =>
    pathOf(
      (leading?.island === card.node.island && sessionRoute(layout, leading.name, card.node.name)) || sessionStub(card),
    );
  return (
    <g data-layer="managers" className="overview-sessions">
      {BACK_TO_FRONT.flatMap((state) =>
        cards
          .filter(({ node }) => node.session?.state === state)
          .map((card, index) => (
            <path
              key={card.node.name}
              {...namedMark(SESSION_HINTS[state], index === 0)}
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

export function ControlPlaneLabels({ layout, labels }: { layout: Layout; labels: StandingLabels }): JSX.Element {
  return (
    <div data-layer="managers">
      {labelsOf(labels, 'mark').map((place) => (
        <MarkName key={place.of} place={place} />
      ))}
      <p className="sr-only">{sessionsText(layout.model)}</p>
      {labelsOf(labels, 'badge').map((place) => {
        const { node } = layout.cards.get(place.of)!;
        const rank = shownRank(node);
        if (rank) return <RankBadge key={place.of} place={place} rank={rank} />;
        return node.session?.missed && <MissedHeartbeats key={place.of} place={place} {...node.session.missed} />;
      })}
      {labelsOf(labels, 'decision').map((place) => (
        <p key={place.of} className="overview-decision" style={boxStyle(place)}>
          {place.text}
        </p>
      ))}
    </div>
  );
}

function sessionsText({ nodes, leader }: Layout['model']): string {
  const names = nodes.flatMap(({ name, session }) => (session?.state === 'open' ? name : [])).join(', ');
  return leader && names ? t`These nodes have a session with the leader, ${leader}: ${names}.` : '';
}

interface Placed {
  place: PlacedLabel;
}

function MarkName({ place }: Placed): JSX.Element {
  const { of: mark, text } = place;
  return (
    <div data-names={mark} className="overview-mark-name" style={boxStyle(place)}>
      {mark === 'node-heartbeat' ? (
        <>
          <Heart aria-hidden="true" size="1em" fill="currentColor" />
          <Term explanation={SESSION_HINTS.open}>{text}</Term>
        </>
      ) : (
        <>
          <span className={`size-2.5 bg-accent ${mark === 'heartbeat' ? 'rounded-full' : ''}`} />
          {text}
        </>
      )}
    </div>
  );
}

function MissedHeartbeats({ place, count, limit }: Placed & Required<Session>['missed']): JSX.Element {
  const node = place.of;
  const label = t`${node} has missed ${count} of ${limit} heartbeats`;
  return (
    <LabelledMark label={label} data-drawing="node-heartbeat" className="overview-badge" style={boxStyle(place)}>
      {[...Array(heartsBeside(place.text, { count, limit })).keys()].map((beat) =>
        beat < count ? <HeartOff key={beat} strokeWidth={3} /> : <Heart key={beat} className="text-t3" />,
      )}
      {place.text}
    </LabelledMark>
  );
}

function RankBadge({
  place,
  rank: { verdict, condition, description, hueIndex = 0 },
}: Placed & { rank: Rank }): JSX.Element {
  const node = place.of;
  const label = {
    chosen: t`The scheduler chose ${node}: ${description}`,
    eligible: t`The scheduler passed over ${node}: ${description}`,
    rejected: t`The scheduler rejected ${node}: ${description}`,
  }[verdict];
  const style = { ...boxStyle(place), ...useHueStyle(hueIndex) };
  return (
    <LabelledMark
      label={label}
      data-drawing="ranking"
      data-of={node}
      data-verdict={verdict}
      className="overview-badge"
      style={style}
    >
      {verdict === 'rejected' && (condition ? <NodeSymbol condition={condition} /> : <Ban strokeWidth={3} />)}
      {place.text}
    </LabelledMark>
  );
}
