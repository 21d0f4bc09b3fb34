/** The Application view: services as boxes, networks as areas or marks, and arrows for connections that were seen or inferred. */
import { type JSX, useEffect, useMemo, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useFilter } from '../../state/filter.ts';
import { useThrottled } from '../../state/hooks.ts';
import { ApplicationDiagram } from './application-diagram.tsx';
import { carries, diagramOf, isLarge, type Link, linksOf } from './diagram.ts';
import { stopFollowing, useFollowing } from './follow-request.ts';
import { InfoBar } from './info-bar.tsx';
import type { Emphasis } from './link-arrows.tsx';
import { NoServices } from './no-services.tsx';
import { useTestMarks } from './test-marks.ts';
import { useCollapsing } from './use-collapsing.ts';
import { useTrail, useWalk } from './use-walk.ts';
import { ZoomButtons } from './zoom-buttons.tsx';

/** Counts and statuses need no faster updates; the moving dots do not go through React. */
const REFRESH_MS = 250;

const readSnapshot = (): Snapshot | null => useCluster.getState().snapshot;

export default function ApplicationView(): JSX.Element | null {
  const snapshot = useThrottled(useCluster.subscribe, readSnapshot, REFRESH_MS);
  const filter = useFilter((state) => state.text);
  const diagram = useMemo(() => snapshot && diagramOf(snapshot, filter), [snapshot, filter]);
  const walk = useWalk();
  const trail = useTrail();
  const [picked, setPicked] = useState<string | null>(null);
  useEffect(() => useFollowing.subscribe(({ following }) => following && setPicked(null)), []);
  const testMarks = useTestMarks();
  const collapsing = useCollapsing(diagram, walk, picked, testMarks);
  const [zoom, setZoom] = useState(1);
  if (!diagram) return null;
  const canZoom = isLarge(diagram);
  const hop = walk?.hops[walk.step];
  const emphasis: Emphasis = {
    walk,
    trail,
    testMarks,
    active: linksOf(diagram).find((link) => (hop ? carries(link, hop.connection) : link.id === picked)),
    onPick({ id }: Link) {
      stopFollowing();
      setPicked(id === picked ? null : id);
    },
  };
  return (
    <div className="flex h-full flex-col [container-type:size]">
      {diagram.groups.length === 0 ? (
        <NoServices isFiltered={diagram.isFiltered} />
      ) : (
        <>
          <ApplicationDiagram diagram={diagram} emphasis={emphasis} collapsing={collapsing} zoom={canZoom ? zoom : 1} />
          <InfoBar diagram={diagram} emphasis={emphasis} collapsing={collapsing}>
            {canZoom && <ZoomButtons zoom={zoom} onZoom={setZoom} />}
          </InfoBar>
        </>
      )}
    </div>
  );
}
