/** The Raft group: a band behind the managers with its state in words, and an arc between the managers that talk to each other. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { pathOf } from '../../canvas/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { CROSS_RADIUS, crossOn, raftRoute } from '../layout/routes.ts';
import { Term } from '../parts/term.tsx';

const legendSymbols = {
  heartbeat: 'size-2.5 rounded-full bg-accent',
  timer: 'size-3.5 rotate-[-45deg] rounded-full border-[3px] border-accent border-t-line',
  entry: 'size-2.5 bg-accent',
} as const;

export function RaftBands({ layout }: { layout: Layout }): JSX.Element | null {
  const { model, rows, density, cards } = layout;
  const { raft } = model;
  if (!raft || layout.openLeader) return null;
  return (
    <>
      {rows.map((row, index) => {
        const { band } = row;
        const last = [...cards.values()].findLast((card) => card.row === row && card.node.isManager);
        if (!band || !last) return null;
        const depth = density.padding + density.powerButton + density.statusLine + 4;
        const width = last.box.x + last.box.w + density.gap / 2 - band.x;
        // Zones put workers between the managers, and a tint would seem to include them.
        const tone = model.zones.length > 0 ? '' : raft.hasQuorum ? 'bg-accent-soft' : 'bg-danger-soft';
        return (
          <div key={row.top} data-layer="managers">
            <div
              className={`absolute rounded-area ${tone}`}
              style={{ left: band.x, top: band.y, width, height: band.h + depth }}
            />
            {index === 0 && (
              <div
                className={`absolute flex items-start rounded-area pl-3 font-semibold whitespace-nowrap ${density.isPinned ? 'pt-px' : 'pt-1'} ${tone}`}
                style={{
                  left: band.x,
                  top: band.y,
                  width: band.w,
                  height: band.h - 2,
                  paddingRight: 12 + layout.legendInset,
                }}
              >
                <Term
                  data-raft-title
                  className={raft.hasQuorum ? 'text-t2' : 'text-danger'}
                  explanation={t`The managers replicate the cluster's state with Raft. Electing a leader and changing anything takes a majority of them: the quorum. Each election begins a new term.`}
                >
                  {layout.raftTitle}
                </Term>
                <span className="flex-1" />
                {layout.legend.map(({ symbol, text }) => (
                  <span key={symbol} className="ml-3.5 flex items-center gap-1 font-normal text-accent">
                    <span className={legendSymbols[symbol]} />
                    {text}
                  </span>
                ))}
              </div>
            )}
          </div>
        );
      })}
    </>
  );
}

export function RaftArcs({ layout }: { layout: Layout }): JSX.Element {
  return (
    <g data-layer="managers">
      {layout.model.raft?.links.map(({ from, to, broken }) => {
        const line = raftRoute(layout, from, to);
        if (!line) return null;
        const { x, y } = crossOn(layout, line);
        const [radius, size] = [CROSS_RADIUS, 2 * CROSS_RADIUS];
        return (
          <g
            key={`${from} ${to}`}
            data-raft-link={`${from} ${to}`}
            data-broken={broken || undefined}
            stroke={broken ? 'var(--danger)' : 'var(--accent)'}
          >
            <path
              d={pathOf(line)}
              strokeWidth={broken ? 1.5 : 2}
              strokeDasharray={broken ? '4 4' : undefined}
              opacity={0.6}
            />
            {broken && (
              <path
                d={`M${x - radius} ${y - radius}l${size} ${size}m0 -${size}l-${size} ${size}`}
                strokeWidth={2}
                strokeLinecap="round"
              />
            )}
          </g>
        );
      })}
    </g>
  );
}
