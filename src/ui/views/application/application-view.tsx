/** The Application view: a diagram with services as boxes, their networks, and seen or inferred calls as arrows. */
import { t } from '@lingui/core/macro';
import { type JSX, useMemo, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useFilter } from '../../state/filter.ts';
import { isFollowing, useFollowed } from '../../state/followed.ts';
import { useThrottled } from '../../state/hooks.ts';
import { ApplicationDiagram } from './application-diagram.tsx';
import { AskedBackends } from './asked-backends.tsx';
import { type Diagram, diagramOf, isInferred, isLarge, linksOf } from './diagram.ts';
import { LineLegend } from './line-legend.tsx';
import type { Emphasis } from './link-arrows.tsx';
import { NoServices } from './no-services.tsx';
import { useTestMarks } from './test-marks.ts';
import { useCollapsing } from './use-collapsing.ts';
import { ViewControls } from './view-controls.tsx';
import { withKnownServices } from './without-manager.ts';
import { shareNetwork } from './workloads.ts';
import { ZoomButtons } from './zoom-buttons.tsx';

/** Counts and statuses need no faster updates; the moving dots do not go through React. */
const REFRESH_MS = 250;

const readSnapshot = (): Snapshot | null => useCluster.getState().snapshot;

export default function ApplicationView(): JSX.Element | null {
  const throttled = useThrottled(useCluster.subscribe, readSnapshot, REFRESH_MS);
  // A followed request is not throttled: each step must be drawn with its own snapshot, as must the return from it.
  const snapshot = useCluster((state) => (isFollowing(state) || throttled?.followed ? state.snapshot : throttled));
  const filter = useFilter((state) => state.text);
  const diagram = useMemo(() => snapshot && diagramOf(withKnownServices(snapshot), filter), [snapshot, filter]);
  const followed = useFollowed();
  const showsHopNumbers = useDrawings(({ requests }) => requests !== undefined);
  const [picked, setPicked] = useState<string | null>(null);
  const testMarks = useTestMarks();
  const collapsing = useCollapsing(diagram, picked, testMarks);
  const [zoom, setZoom] = useState(1);
  if (!diagram) return null;
  const canZoom = isLarge(diagram);
  const emphasis: Emphasis = {
    followed,
    numberedHops: (showsHopNumbers && !followed && snapshot?.network?.traces.at(-1)?.hops) || [],
    testMarks,
    active: linksOf(diagram).find(({ id }) => id === picked),
    onPick: (link) => setPicked(link?.id ?? null),
  };
  return (
    <div className="flex h-full flex-col [container-type:size]">
      {diagram.groups.length === 0 ? (
        <NoServices isFiltered={diagram.isFiltered} />
      ) : (
        <>
          <div className="flex flex-none flex-wrap justify-end">
            {linksOf(diagram).some(isInferred) ? (
              <LineLegend />
            ) : (
              hasUnlinkedService(diagram) && (
                <p className="mr-auto self-center pl-5 text-small text-t2 max-xl:hidden">{t`An arrow appears once one service has called another.`}</p>
              )
            )}
            <ViewControls diagram={diagram}>{canZoom && <ZoomButtons zoom={zoom} onZoom={setZoom} />}</ViewControls>
          </div>
          <ApplicationDiagram diagram={diagram} emphasis={emphasis} collapsing={collapsing} zoom={canZoom ? zoom : 1} />
          <AskedBackends />
        </>
      )}
    </div>
  );
}

/** Returns true if a service shares a network with another, but no call from or to it is known yet. */
function hasUnlinkedService(diagram: Diagram): boolean {
  const linked = new Set(linksOf(diagram).flatMap(({ from, to }) => (from ? [from, to] : [])));
  return diagram.shown.some(
    (one) => !linked.has(one) && diagram.shown.some((other) => other !== one && shareNetwork(one, other)),
  );
}
