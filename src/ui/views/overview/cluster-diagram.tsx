/**
 * Draws a layout. From back to front: Raft band, cards, lines, tiles and labels, flights. Each part names its `data-layer`
 * and each control its `data-control`, so that a lesson can hide them without moving anything.
 */

import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { type CSSProperties, type JSX, useCallback, useEffect, useRef } from 'react';
import { useCanFault } from '../../actions/quick-actions.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useGuide } from '../../state/guide.ts';
import { useMedia } from '../../state/hooks.ts';
import { allowFewerSnapshots } from '../../state/snapshot-pace.ts';
import type { Measure } from '../canvas/geometry.ts';
import { useMarkLayer } from '../canvas/marks/mark-layer.ts';
import type { Moment } from '../canvas/marks/sprite.ts';
import { NodeCard } from './cards/node-card.tsx';
import { RegistryBar } from './cards/registry-bar.tsx';
import { TaskTile } from './cards/task-tile.tsx';
import { useTileMotion } from './cards/tile-motion.ts';
import { ZoneFrames } from './cards/zone-frames.tsx';
import { ControlPlaneLabels, SessionLines } from './lane/control-plane.tsx';
import { OpenLeader } from './lane/open-leader.tsx';
import { RaftArcs, RaftBands } from './lane/raft-group.tsx';
import { nameLineOf, tileInset } from './layout/card-layout.ts';
import type { Density } from './layout/density.ts';
import type { Layout } from './layout/layout.ts';
import type { Tray } from './layout/tray.ts';
import { markFrame } from './marks/mark-frame.ts';
import { ClientLines, NetworkLine, NetworkNames, PortLabel } from './networks/networks.tsx';
import { diagramHandlers } from './pointer.ts';
import './overview.css';
import './cards/node-drawings.css';

export function ClusterDiagram({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element {
  const { model, density, width, height, tray } = layout;
  const canKill = useCanFault();
  const hasShells = useCapability('shells');
  const hasTraffic = useCapability('traffic');
  // A lesson gives its own instructions.
  const hasLesson = useGuide((state) => state.lesson !== null);
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)');
  const root = useRef<HTMLDivElement>(null);
  const markers = useRef<HTMLDivElement>(null);
  const trails = useRef<SVGGElement>(null);
  const theme = useCluster((state) => state.theme);
  const hasChosenRequest = useCluster(({ selection }) => selection?.startsWith('flow:') ?? false);
  const compose = useCallback(
    (moment: Moment) => markFrame({ layout, measure, theme, hasChosenRequest }, moment),
    [layout, measure, theme, hasChosenRequest],
  );
  useMarkLayer(compose, markers, trails);
  useEffect(allowFewerSnapshots, []);
  useTileMotion(root, layout, reducedMotion);

  const cards = [...layout.cards.values()];
  return (
    <div
      ref={root}
      data-density={density.name}
      data-pinned={density.isPinned}
      data-wrapped={layout.rows.length > 1 || undefined}
      data-calmed={model.isCalmed || undefined}
      className="overview"
      style={{ width, height, ...sizesOf(density) }}
      {...diagramHandlers}
    >
      <RaftBands layout={layout} />
      <ZoneFrames layout={layout} measure={measure} canKill={canKill} />
      {!model.raft && !hasLesson && hasShells && <NoSwarmHint layout={layout} />}
      {cards.map((card) => (
        <NodeCard key={card.node.name} card={card} density={density} canKill={canKill} />
      ))}
      <svg aria-hidden="true" width={width} height={height} fill="none" className="overview-lines">
        <RaftArcs layout={layout} />
        <SessionLines layout={layout} />
        {hasTraffic && <ClientLines layout={layout} />}
        {model.networks.map((network) => (
          <NetworkLine key={network.id} layout={layout} network={network} />
        ))}
        <Partitions layout={layout} />
        <g ref={trails} />
      </svg>
      {layout.rows.map((row) => (
        <NetworkNames key={row.top} layout={layout} row={row} measure={measure} />
      ))}
      {cards.map((card) => card.portLabel && <PortLabel key={card.node.name} card={card} mode="ingress" />)}
      {cards.map((card) => card.hostPortLabel && <PortLabel key={card.node.name} card={card} mode="host" />)}
      {model.registry && layout.rows.map((row) => <RegistryBar key={row.top} layout={layout} row={row} />)}
      <OpenLeader layout={layout} measure={measure} />
      <ControlPlaneLabels layout={layout} measure={measure} />
      {tray && <PendingTray tray={tray} />}
      <div ref={markers} aria-hidden="true" data-marks className="overview-flights" />
    </div>
  );
}

function sizesOf(density: Density): CSSProperties {
  const sizes = {
    '--padding': density.padding,
    '--inset': tileInset(density),
    '--node-name': density.nodeName,
    '--status': density.status,
    '--status-line': density.statusLine,
    '--task-name': density.taskName,
    '--name-line': nameLineOf(density),
    '--task-state': density.taskState,
    '--label': density.label,
    '--kill': density.killButton,
  };
  return Object.fromEntries(Object.entries(sizes).map(([name, size]) => [name, `${size}px`]));
}

/** Draws a dashed line between neighbours that are in different partitions. */
function Partitions({ layout }: { layout: Layout }): JSX.Element {
  const cards = [...layout.cards.values()].filter(({ node }) => node.partition !== null);
  const cuts = cards.flatMap(({ node, box, row }, index) => {
    const left = cards[index - 1];
    if (left?.row !== row || left.node.partition === node.partition) return [];
    return [`M${box.x - layout.density.gap / 2} ${row.top - 14}V${row.bottom + 10}`];
  });
  return <path d={cuts.join('')} stroke="var(--danger)" strokeWidth={3} strokeDasharray="7 5" />;
}

function PendingTray({ tray: { box, title, tiles, more, density } }: { tray: Tray }): JSX.Element {
  const count = tiles.length + more;
  return (
    // biome-ignore lint/a11y/useSemanticElements: the tray is not a form, so it is no fieldset.
    <div
      role="group"
      aria-label={plural(count, { one: '# task without a node', other: '# tasks without a node' })}
      data-layer="tasks"
      className="overview-tray"
      style={{ left: box.x, top: box.y, width: box.w, height: box.h, ...sizesOf(density) }}
    >
      <span>{title}</span>
      {tiles.map((placed) => (
        <TaskTile key={placed.tile.ref} placed={placed} origin={box} form="chip" canKill={false} />
      ))}
      {more > 0 && <span>+{more}</span>}
    </div>
  );
}

function NoSwarmHint({ layout: { left, rows, density, model } }: { layout: Layout }): JSX.Element | null {
  const first = model.nodes.find(({ tone }) => tone === 'outside');
  // The caption says how to create the first machine, and a host that is off or still in a swarm cannot create one.
  if (!first && model.nodes.length > 0) return null;
  const node = first?.name ?? '';
  const command = `docker swarm init --advertise-addr ${first?.address}`;
  return (
    <p
      className="absolute right-3 flex items-center text-t2"
      style={{
        left,
        top: (rows[0]?.top ?? density.band) - density.band,
        height: density.band,
        fontSize: density.status,
      }}
    >
      <span>
        {!first ? (
          t`There is no node to show.`
        ) : (
          <Trans>
            To create a swarm, run <code className="font-semibold text-t1">{command}</code> on {node}.
          </Trans>
        )}
      </span>
    </p>
  );
}
