/** Renders the control plane's labels: Raft's state, message names, the leader's beliefs, the scheduler's verdicts. */

import { t } from '@lingui/core/macro';
import { Ban, Crown, X } from 'lucide-react';
import type { JSX } from 'react';
import { LabelledMark } from '../../parts/labelled-mark.tsx';
import { Term } from '../../parts/term.tsx';
import { boxStyle } from '../../shared/geometry.ts';
import { useHueStyle } from '../../shared/hue-style.ts';
import { NodeSymbol } from '../../shared/node-symbol.tsx';
import type { PlacedLabel, StaticLabels } from '../labels/label.ts';
import type { Layout } from '../layout/layout.ts';
import { chosenNode } from '../model/links.ts';
import type { OverviewModel } from '../model/model.ts';
import type { Rank } from '../model/ranking.ts';
import { SESSION_HINTS } from './arcs.tsx';

export function LaneLabels({ layout, labels }: { layout: Layout; labels: StaticLabels }): JSX.Element {
  return (
    <div data-layer="managers">
      <p className="sr-only">{sessionsText(layout.model)}</p>
      {labels.all.map((place) => (
        <Label key={`${place.kind} ${place.of}`} place={place} layout={layout} />
      ))}
    </div>
  );
}

function sessionsText({ nodes, leader }: OverviewModel): string {
  const names = nodes.flatMap(({ name, session }) => (session?.state === 'open' ? name : [])).join(', ');
  return leader && names ? t`These nodes have a session with the leader, ${leader}: ${names}.` : '';
}

interface LabelProps {
  place: PlacedLabel;
}

function Label({
  place,
  layout: { cards, model, arcTop, title },
}: LabelProps & { layout: Layout }): JSX.Element | null {
  const { kind, of, text } = place;
  const node = cards.get(of)?.node;
  const style = boxStyle(place);
  switch (kind) {
    case 'raft':
      return (
        <p
          className={`absolute z-2 font-semibold whitespace-nowrap ${model.raft?.hasQuorum ? 'text-accent' : 'text-danger'} ${arcTop < title.h ? 'rounded-tag bg-stage' : ''}`}
          style={style}
        >
          <Term
            data-raft-title
            explanation={t`The managers replicate the cluster's state with Raft. Electing a leader and changing anything takes a majority of them: the quorum. Each election begins a new term.`}
          >
            {text}
          </Term>
        </p>
      );
    case 'mark':
      return (
        <p data-names={of} className="overview-label" style={style}>
          {of === 'node-heartbeat' ? <Term explanation={SESSION_HINTS.open}>{text}</Term> : text}
        </p>
      );
    case 'cross':
      return (
        <span data-cross={of} className="overview-label" style={style}>
          <X aria-hidden="true" strokeWidth={3} />
        </span>
      );
    case 'belief':
      return (
        <LabelledMark label={`${of}: ${node!.belief!.hint}`} data-belief={of} className="overview-label" style={style}>
          <Crown />
          {text}
        </LabelledMark>
      );
    case 'rank':
      return <RankLabel place={place} rank={node!.rank!} isCallout={of === chosenNode(model)} />;
    default:
      return null;
  }
}

function RankLabel({
  place,
  rank: { verdict, condition, description, hueIndex = 0 },
  isCallout,
}: LabelProps & { rank: Rank; isCallout: boolean }): JSX.Element {
  const node = place.of;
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
      data-callout={isCallout || undefined}
      className="overview-label"
      style={{ ...boxStyle(place), ...useHueStyle(hueIndex) }}
    >
      {verdict === 'rejected' && (condition ? <NodeSymbol condition={condition} /> : <Ban strokeWidth={2.5} />)}
      {place.text}
    </LabelledMark>
  );
}
