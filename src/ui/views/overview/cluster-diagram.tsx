/**
 * Draws a layout. From back to front: Raft band or islands, cards, lines, tiles and labels, flights. Each part names its `data-layer`
 * and each control its `data-control`, so that a lesson can hide them without moving anything.
 */

import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { type CSSProperties, type JSX, Suspense, useCallback, useEffect, useMemo, useRef } from 'react';
import { useCanFault } from '../../actions/quick-actions.ts';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useGoalFlags } from '../../state/goal-flags.ts';
import { useMedia } from '../../state/hooks.ts';
import { allowFewerSnapshots } from '../../state/snapshot-pace.ts';
import type { Measure } from '../canvas/geometry.ts';
import { GoalFlagText } from '../canvas/goals/goal-flag-text.tsx';
import { useMarkLayer } from '../canvas/marks/mark-layer.ts';
import type { Moment } from '../canvas/marks/sprite.ts';
import { useActionInSight } from './action-in-sight.ts';
import { NodeCard } from './cards/node-card.tsx';
import { RegistryBar } from './cards/registry-bar.tsx';
import { TaskTile } from './cards/task-tile.tsx';
import { useTileMotion } from './cards/tile-motion.ts';
import { ZoneFrames } from './cards/zone-frames.tsx';
import { boxStyle, labelsOf, type StandingLabels } from './labels/label.ts';
import { standingLabels } from './labels/standing-labels.ts';
import { ControlPlaneLabels, SessionLines } from './lane/control-plane.tsx';
import { Islands, Rifts } from './lane/islands.tsx';
import { OpenLeader } from './lane/open-leader.tsx';
import { RaftArcs, RaftBands } from './lane/raft-group.tsx';
import { nameLineOf, tileInset } from './layout/card-layout.ts';
import type { Density } from './layout/density.ts';
import type { Layout } from './layout/layout.ts';
import type { Tray } from './layout/tray.ts';
import { markFrame } from './marks/mark-frame.ts';
import { CutTargets } from './networks/cut-targets.tsx';
import { ClientLines, NetworkLine, NetworkNames, PortLabel } from './networks/networks.tsx';
import { diagramHandlers } from './pointer.ts';
import './overview.css';
import './cards/node-drawings.css';

const FollowedRequest = lazyWithRetry(() => import('./request/followed-request.tsx'));

export function ClusterDiagram({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element {
  const { model, density, width, height, tray } = layout;
  const canKill = useCanFault();
  const hasShells = useCapability('shells');
  const hasTraffic = useCapability('traffic');
  // A lesson gives its own instructions.
  const hasLesson = useHasLesson();
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)');
  const root = useRef<HTMLDivElement>(null);
  const markers = useRef<HTMLDivElement>(null);
  const trails = useRef<SVGGElement>(null);
  const theme = useCluster((state) => state.theme);
  const hasChosenRequest = useCluster(({ selection }) => selection?.startsWith('flow:') ?? false);
  const flags = useGoalFlags((state) => state.flags);
  const labels = useMemo(() => standingLabels(layout, measure, flags), [layout, measure, flags]);
  const compose = useCallback(
    (moment: Moment) => markFrame({ layout, labels, measure, theme, hasChosenRequest }, moment),
    [layout, labels, measure, theme, hasChosenRequest],
  );
  useMarkLayer(compose, markers, trails);
  useEffect(allowFewerSnapshots, []);
  useActionInSight(root, layout);
  useTileMotion(root, layout, reducedMotion);

  const cards = [...layout.cards.values()];
  return (
    <div
      ref={root}
      data-density={density.name}
      data-pinned={density.isPinned}
      data-wrapped={layout.rows.length > 1 || undefined}
      data-travelling={model.isSending || undefined}
      data-calmed={model.isCalmed || undefined}
      data-following={model.following && true}
      className="overview"
      style={{ width, height, ...sizesOf(density) }}
      {...diagramHandlers}
    >
      <RaftBands layout={layout} labels={labels} />
      <Islands layout={layout} labels={labels} />
      <ZoneFrames layout={layout} measure={measure} canKill={canKill} />
      {!model.raft && !model.following && !hasLesson && hasShells && <NoSwarmHint layout={layout} />}
      {canKill && !model.following && <CutTargets layout={layout} />}
      {cards.map((card) => (
        <NodeCard key={card.node.name} card={card} density={density} canKill={canKill} />
      ))}
      <svg role="presentation" width={width} height={height} fill="none" className="overview-lines">
        <RaftArcs layout={layout} labels={labels} />
        <SessionLines layout={layout} />
        {hasTraffic && <ClientLines layout={layout} />}
        {model.networks.map((network) => (
          <NetworkLine key={network.id} layout={layout} network={network} />
        ))}
        <Rifts layout={layout} />
        <g ref={trails} />
      </svg>
      <NetworkNames layout={layout} labels={labels} />
      {cards.flatMap((card) =>
        card.ports.map((port) => <PortLabel key={`${card.node.name} ${port.numbers[0]}`} card={card} port={port} />),
      )}
      {model.registry && layout.rows.map((row) => <RegistryBar key={row.top} layout={layout} row={row} />)}
      <OpenLeader layout={layout} measure={measure} />
      {!model.following && <ControlPlaneLabels layout={layout} labels={labels} />}
      <NodeFlags labels={labels} />
      {tray && <PendingTray tray={tray} />}
      <div ref={markers} aria-hidden="true" data-marks className="overview-flights" />
      {model.following && (
        <Suspense fallback={<div aria-busy="true" />}>
          <FollowedRequest layout={layout} labels={labels} picture={root} />
        </Suspense>
      )}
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

function NodeFlags({ labels }: { labels: StandingLabels }): JSX.Element | null {
  const flags = labelsOf(labels, 'flag');
  if (flags.length === 0) return null;
  return (
    <section aria-label={t`Still missing`} className="pointer-events-none absolute inset-0 z-4 whitespace-nowrap">
      {flags.map((flag) => (
        <div key={flag.of} className="absolute" style={boxStyle(flag)}>
          <GoalFlagText text={flag.text} />
        </div>
      ))}
    </section>
  );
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
        top: 0,
        height: rows[0]?.top,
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
