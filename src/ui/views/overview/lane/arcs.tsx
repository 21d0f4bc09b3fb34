/** Renders a band behind the managers, and an arc (a curve above the node cards) per Raft link or session. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { hintAttributes } from '../../parts/hint-attributes.ts';
import { boxStyle, pathOf } from '../../shared/geometry.ts';
import { arcOf } from '../layout/arcs.ts';
import { raftBandOf } from '../layout/groups.ts';
import type { Layout } from '../layout/layout.ts';
import { chosenNode, type Link, linksOf } from '../model/links.ts';
import './lane.css';

export const SESSION_HINTS: Record<Link['state'], string> = {
  open: t`Every node keeps a session with the leader. It sends heartbeats to show that it is alive, and receives the tasks that are assigned to it.`,
  seeking: t`This node is looking for a leader with which to open a session.`,
  broken: t`A broken session: this node has no contact with a leader.`,
};

export function RaftBand({ layout }: { layout: Layout }): JSX.Element | null {
  const band = raftBandOf(layout);
  const hasQuorum = layout.model.raft?.hasQuorum;
  return (
    band && (
      <div data-layer="managers" data-lost={!hasQuorum || undefined} className="overview-band" style={boxStyle(band)} />
    )
  );
}

function hintOf({ from, to, isRaft, state }: Link): string {
  if (!isRaft) return SESSION_HINTS[state];
  if (state === 'seeking') return t`Raft link between ${from} and ${to}: it works again, but TCP has yet to resend.`;
  return state === 'broken'
    ? t`Raft link between ${from} and ${to}: it is broken.`
    : t`Raft link between ${from} and ${to}: it carries the managers' heartbeats, votes and log entries.`;
}

export function Arcs({ layout }: { layout: Layout }): JSX.Element {
  const links = linksOf(layout.model);
  return (
    <g data-layer="managers" className="overview-arcs">
      {links.map((link, index) => {
        const { from, to, isRaft, session, state } = link;
        const line = arcOf(layout, from, to);
        if (!line) return null;
        const isFirst = links.findIndex((one) => one.isRaft === isRaft && one.state === state) === index;
        const isChosen = to === chosenNode(layout.model) && session === 'open';
        return (
          <g
            key={[from, to].sort().join(' ')}
            data-raft-link={isRaft ? [from, to].sort().join(' ') : undefined}
            data-broken={state === 'broken' || undefined}
            data-seeking={state === 'seeking' || undefined}
          >
            <path
              {...hintAttributes(hintOf(link), isFirst)}
              {...(session && { 'data-drawing': 'session', 'data-state': session, 'data-from': to, 'data-to': from })}
              d={pathOf(line)}
            />
            {isChosen && <path data-drawing="assignment" d={pathOf(line)} />}
          </g>
        );
      })}
    </g>
  );
}
