/** The panel of the inspector, the History or the failure test. It floats over the view, away from its subject. */

import { t } from '@lingui/core/macro';
import { type JSX, useRef } from 'react';
import { useShallow } from 'zustand/shallow';
import type { ObjectRef } from '../../protocol/events.ts';
import type { FailureReport } from '../../protocol/failure-test.ts';
import { Splitter } from '../components/splitter.tsx';
import { floatingCard } from '../components/surfaces.ts';
import { useProblemListBox } from '../features/problems/list-state.ts';
import { type ClusterState, useCluster } from '../state/cluster-store.ts';
import { useFailureTest } from '../state/failure-test.ts';
import { useSettings } from '../state/settings.ts';
import { resizeInspector, useSidePanel } from '../state/side-panel.ts';
import { usePanelPosition } from '../views/panel-position.ts';
import { LazyPanel } from './lazy-panel.tsx';
import { SidePanel } from './lazy-parts.ts';

const MIN_WIDTH = 292;
/** The width for the failure test's report, which has tables, and for a large window. */
const WIDE_WIDTH = 360;

export function useHasFloatingPanel(): boolean {
  const isTesting = useFailureTest((state) => state.isOpen);
  const isInspecting = useCluster((state) => state.isInspecting);
  return useSidePanel((state) => state.historyOpen) || isInspecting || isTesting;
}

/** Its positioned parent holds the view, and sets `--covered` to the raised dock's overlap. */
export function FloatingPanel(): JSX.Element {
  const selection = useCluster((state) => state.selection);
  const isTesting = useFailureTest((state) => state.isOpen);
  // Presentation mode has larger text.
  const isWide = useSettings((state) => state.presentationMode) || isTesting || innerWidth >= 1800;
  const width = useSidePanel((state) => state.inspectorWidth) ?? (isWide ? WIDE_WIDTH : MIN_WIDTH);
  const panel = useRef<HTMLElement>(null);
  const report = useFailureTest(({ isOpen, result }) => (isOpen ? result?.report : undefined));
  const subjects = useCluster(useShallow((state) => subjectsOf(state, report)));
  const position = usePanelPosition(panel, subjects, useProblemListBox(), width);
  const isLeft = 'left' in position;
  return (
    <aside
      ref={panel}
      aria-label={t`Inspector`}
      data-control="cluster"
      data-floating-panel
      style={{ width, ...position, maxHeight: `calc(100% - ${position.top + 4}px - var(--covered))` }}
      className={`absolute z-20 flex min-h-14 max-w-[min(42vw,100%-24px)] flex-col ${floatingCard}`}
    >
      <Splitter
        name={t`Width of the inspector`}
        orientation="vertical"
        isReversed={isLeft}
        value={width}
        min={MIN_WIDTH}
        max={720}
        onChange={resizeInspector}
        className={isLeft ? '-right-1' : 'left-0'}
      />
      {/* An event list must take its rows' size here. With little space, the inspector scrolls as a whole. */}
      <div className="relative flex min-h-0 flex-col overflow-x-hidden overflow-y-auto rounded-[inherit] *:data-selection:min-h-56 [&_.contain-strict]:contain-content">
        <LazyPanel resetKey={selection}>
          <SidePanel />
        </LazyPanel>
      </div>
    </aside>
  );
}

/** Returns what the panel must not cover: the selection, else the failure test's lost nodes or affected services. */
function subjectsOf({ selection, isInspecting, snapshot, view }: ClusterState, report?: FailureReport): ObjectRef[] {
  if (selection && isInspecting) return [selection];
  if (!report || !snapshot) return [];
  const lost = view === 'cluster' ? snapshot.machines.filter(({ power, cable }) => !power || !cable) : [];
  if (lost.length > 0) return lost.map(({ name }): ObjectRef => `machine:${name}`);
  const affected = report.problems.flatMap(({ cases }) => cases.map(({ service }) => service));
  return snapshot.services.flatMap(({ id, name }): ObjectRef[] => (affected.includes(name) ? [`service:${id}`] : []));
}
