/** The inspector or the History. It floats over the stage, on the side away from the selected object. */

import { t } from '@lingui/core/macro';
import { type JSX, Suspense, useLayoutEffect, useRef, useState } from 'react';
import type { ObjectRef } from '../../protocol/events.ts';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { Splitter } from '../components/splitter.tsx';
import { floatingCard } from '../components/surfaces.ts';
import { useIsListOpen } from '../features/problems/list-state.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { SidePanel } from './lazy-parts.ts';

type Side = 'left' | 'right';

/** The distance from the edge of the stage, in pixels. */
const MARGIN = 8;
/** At this width, the panel covers the Overview's sidebar and no node. */
const LEAST_WIDTH = 292;

interface Props {
  /** The height of the stage that the dock covers. */
  covered: number;
  /** The failure test points at the picture all the time, so it gets a column of its own. */
  isColumn: boolean;
}

export function FloatingPanel({ covered, isColumn }: Props): JSX.Element {
  const selection = useCluster((state) => state.selection);
  const view = useCluster((state) => state.view);
  const width =
    useSidePanel((state) => state.inspectorWidth) ?? (innerWidth >= 1800 ? 440 : isColumn ? 360 : LEAST_WIDTH);
  const isListOpen = useIsListOpen();
  const panel = useRef<HTMLElement>(null);
  const [freeSide, setFreeSide] = useState<Side>('right');
  // biome-ignore lint/correctness/useExhaustiveDependencies: another view has the object in another place.
  useLayoutEffect(() => {
    const shownWidth = panel.current?.offsetWidth ?? 0;
    setFreeSide(sideAwayFrom(selection, shownWidth));
  }, [selection, view]);
  // The problem list opens below its button, on the right.
  const side = isColumn ? 'right' : isListOpen ? 'left' : freeSide;
  return (
    <aside
      ref={panel}
      aria-label={t`Inspector`}
      data-control="cluster"
      style={isColumn ? { width } : { width, [side]: MARGIN, bottom: covered + 4 }}
      className={`flex max-w-[min(42vw,100%-24px)] flex-none flex-col ${floatingCard} ${isColumn ? 'relative my-1 mr-3' : 'absolute top-15 z-20 min-h-56 low:top-13'}`}
    >
      <Splitter
        name={t`Width of the inspector`}
        orientation="vertical"
        isReversed={side === 'left'}
        value={width}
        min={LEAST_WIDTH}
        max={720}
        onChange={(inspectorWidth) => useSidePanel.setState({ inspectorWidth })}
        className={side === 'left' ? '-right-1' : 'left-0'}
      />
      <div className="relative flex min-h-0 flex-1 flex-col overflow-hidden rounded-[inherit]">
        <Suspense fallback={null}>
          <ErrorBoundary resetKey={selection}>
            <SidePanel />
          </ErrorBoundary>
        </Suspense>
      </div>
    </aside>
  );
}

/** Chooses the side that covers less of the object, and then the one that covers less of the nodes. */
function sideAwayFrom(ref: ObjectRef | null, width: number): Side {
  const stage = document.getElementById('stage');
  if (!stage) return 'right';
  const { left, right } = stage.getBoundingClientRect();
  const within = (elements: readonly Element[], from: number): number =>
    elements
      .map((element) => element.getBoundingClientRect())
      .reduce((sum, box) => sum + Math.max(0, Math.min(box.right, from + width) - Math.max(box.left, from)), 0);
  const leftCost = (elements: readonly Element[]): number =>
    within(elements, left + MARGIN) - within(elements, right - MARGIN - width);
  const subject = [...stage.querySelectorAll(`[data-ref="${CSS.escape(ref ?? '')}"]:not([role=treeitem])`)];
  return (leftCost(subject) || leftCost([...stage.querySelectorAll('[data-node]')])) < 0 ? 'left' : 'right';
}
