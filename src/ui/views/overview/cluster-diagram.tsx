/**
 * Renders the Overview's diagram from a computed layout. From back to front: backgrounds, node cards, lines, task tiles
 * and labels, moving messages. Only the model's layers are rendered.
 */

import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { type JSX, Suspense, useEffect, useMemo, useRef } from 'react';
import { useCanFault } from '../../actions/quick-actions.ts';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useGoalFlags } from '../../state/goal-flags.ts';
import { useMedia } from '../../state/hooks.ts';
import { allowFewerSnapshots } from '../../state/snapshot-pace.ts';
import { Islands, Walls } from '../parts/columns/islands.tsx';
import { PendingTray } from '../parts/columns/pending-tray.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { ZoneFrames } from '../parts/columns/zone-frames.tsx';
import { NetworkLine, NetworkNames } from '../parts/wiring/networks.tsx';
import { ClientLines } from '../parts/wiring/ports.tsx';
import { boxStyle, type Measure } from '../shared/geometry.ts';
import { GoalFlagText } from '../shared/goals/goal-flag-text.tsx';
import { OverviewCard } from './cards/overview-card.tsx';
import { useCardMotion, useTileMotion } from './cards/tile-motion.ts';
import { labelsOf, type StaticLabels } from './labels/label.ts';
import { placeStaticLabels } from './labels/static-labels.ts';
import { Arcs, RaftBand } from './lane/arcs.tsx';
import { LaneLabels } from './lane/lane-labels.tsx';
import { OpenLeader } from './lane/open-leader.tsx';
import type { Layout } from './layout/layout.ts';
import { Marks } from './marks/marks.tsx';
import { CutTargets } from './networks/cut-targets.tsx';
import { HeldLines } from './networks/held-lines.tsx';
import { OverviewPort } from './networks/overview-port.tsx';
import { useNodeInSight } from './node-in-sight.ts';
import type { Subject } from './use-subject.ts';
import './overview.css';

const FollowedRequest = lazyWithRetry(() => import('../parts/wiring/followed-request.tsx'));

export function ClusterDiagram(props: { layout: Layout; measure: Measure; subject: Subject }): JSX.Element {
  const { layout, measure } = props;
  const { model, width, height, tray, registry } = layout;
  const canKill = useCanFault();
  const hasShells = useCapability('shells');
  const hasTraffic = useCapability('traffic');
  // A lesson gives its own instructions.
  const hasLesson = useHasLesson();
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)');
  const root = useRef<HTMLDivElement>(null);
  const trails = useRef<SVGGElement>(null);
  const flags = useGoalFlags((state) => state.flags);
  const { refs: subject, isUrgent: hasSubject } = props.subject;
  const labels = useMemo(() => placeStaticLabels(layout, measure, flags), [layout, measure, flags]);
  const hasManagers = model.layers.includes('managers');
  const hasNetworks = model.layers.includes('networks');
  const hasClients = model.layers.includes('clients');
  const hasMarks = hasManagers || hasNetworks || hasClients;
  useEffect(() => allowFewerSnapshots(hasMarks), [hasMarks]);
  useNodeInSight(root, layout);
  useTileMotion(root, layout, reducedMotion);
  useCardMotion(root, layout, reducedMotion);

  const cards = [...layout.cards.values()];
  return (
    <div
      ref={root}
      data-sideways={layout.isSideways || undefined}
      data-travelling={model.isSending || undefined}
      data-only={model.only}
      data-calmed={model.isCalmed || undefined}
      data-has-subject={hasSubject || undefined}
      data-following={model.following && true}
      className="wired"
      style={{ width, height }}
      {...diagramHandlers}
    >
      {hasManagers && <RaftBand layout={layout} />}
      <Islands layout={layout} titles={labelsOf(labels, 'island')} restore={labelsOf(labels, 'restore')[0]} />
      <ZoneFrames layout={layout} measure={measure} canKill={canKill} />
      {!model.raft && !model.only && !model.following && !hasLesson && !model.isProjected && hasShells && (
        <NoSwarmHint layout={layout} />
      )}
      {canKill && !model.following && <CutTargets layout={layout} />}
      {cards.map((card) => (
        <OverviewCard key={card.node.name} card={card} layout={layout} canKill={canKill} subject={subject} />
      ))}
      <svg role="presentation" width={width} height={height} fill="none" className="wired-lines">
        {hasManagers && <Arcs layout={layout} />}
        {hasTraffic && (hasClients || model.following) && <ClientLines layout={layout} />}
        {hasNetworks &&
          model.networks.map((network) => <NetworkLine key={network.id} layout={layout} network={network} />)}
        <Walls layout={layout} />
        <g ref={trails} />
      </svg>
      <HeldLines layout={layout} labels={labels} measure={measure} />
      {hasNetworks && <NetworkNames layout={layout} />}
      {cards.flatMap((card) =>
        card.ports.map((port) => <OverviewPort key={`${card.node.name} ${port.numbers[0]}`} card={card} port={port} />),
      )}
      {registry && (
        <p
          data-drawing="registry"
          className="absolute truncate rounded-control bg-card px-2 text-center leading-7 shadow-card"
          style={boxStyle(registry)}
        >
          <b>{t`Registry`}:</b> {model.registry?.join(', ') || t`none of your builds`}
        </p>
      )}
      <OpenLeader layout={layout} measure={measure} />
      {hasManagers && <LaneLabels layout={layout} labels={labels} />}
      <NodeFlags labels={labels} />
      {tray && <PendingTray tray={tray} subject={subject} />}
      {hasMarks && <Marks layout={layout} labels={labels} measure={measure} hasSubject={hasSubject} trails={trails} />}
      {model.following && (
        <Suspense fallback={<div aria-busy="true" />}>
          {model.following.isExcerpt && (
            <p className="absolute leading-3 text-t2" style={{ left: layout.title.x, top: 4, width: layout.title.w }}>
              {t`Only the parts that this request passes are shown.`}
            </p>
          )}
          <FollowedRequest layout={layout} obstacles={labels.occupied} inset={layout.inset} />
        </Suspense>
      )}
    </div>
  );
}

function NodeFlags({ labels }: { labels: StaticLabels }): JSX.Element | null {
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

/** Says how to create a swarm. A sideways diagram has no space for it, and the terminal suggests the same. */
function NoSwarmHint({ layout: { title, boxes, model, isSideways } }: { layout: Layout }): JSX.Element | null {
  const first = model.nodes.find(({ tone }) => tone === 'outside');
  // The caption says how to create the first machine, and a host that is off or still in a swarm cannot create one.
  if (model.nodes.length > 0 && (!first || isSideways)) return null;
  const node = first?.name ?? '';
  const command = `docker swarm init --advertise-addr ${first?.address}`;
  return (
    <p
      className="absolute flex items-center text-body text-t2"
      style={boxStyle({ ...title, h: (boxes[0]?.y ?? 60) - 16 })}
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
