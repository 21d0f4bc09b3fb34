/** The iframe that shows the right cluster of a comparison, or a run of What if. Time, view and theme follow the outer page. */

import { t } from '@lingui/core/macro';
import { Suspense, useEffect, useMemo } from 'react';
import { retrying } from '../../lib/retry.ts';
import { listenToKeys } from '../actions/keyboard.ts';
import { lazyWithRetry } from '../components/lazy.tsx';
import { card } from '../components/surfaces.ts';
import { DifferenceMarks } from '../features/comparison/difference-marks.tsx';
import { differences, markTargetsOf } from '../features/comparison/differences.ts';
import { followParentBreakpoints } from '../features/comparison/parent-breakpoints.ts';
import { useCluster } from '../state/cluster-store.ts';
import type { FrameControls } from '../state/comparison.ts';
import { useAfterFirstPaint } from '../state/first-paint.ts';
import { hidePageParts } from '../state/hidden-parts.ts';
import { useThrottled } from '../state/hooks.ts';
import { frameHost, isWatchedRun } from '../state/is-comparison-frame.ts';
import { call, send } from '../state/worker-client.ts';
import { guardSecondClicks } from './second-click.ts';
import { ViewArea } from './view-area.tsx';

const Inspector = lazyWithRetry(() => import('../features/inspector/inspector.tsx'));
const ActionMenu = lazyWithRetry(() => import('../actions/action-menu.tsx'));

const controls: FrameControls = {
  call,
  send,
  exports: () => retrying(() => import('../views/shared/export/side-exports.ts')),
};

export default function Frame() {
  useEffect(() => frameHost()?.attach(useCluster, controls), []);
  useEffect(followParentBreakpoints, []);
  return isWatchedRun() ? <WatchedRun /> : <RightSide />;
}

/** It takes no input, so that the run ends as its dot says. */
function WatchedRun() {
  useEffect(() => {
    hidePageParts([
      'faults',
      'start',
      'moves',
      'scale',
      'add',
      'filter',
      'clients',
      'story',
      'tools',
      'problems',
      'send',
    ]);
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') window.frameElement?.closest('dialog')?.dispatchEvent(new Event('cancel'));
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  return (
    <main className="relative flex h-dvh flex-col overflow-hidden bg-stage">
      <div className="pointer-events-none flex min-h-0 flex-1">
        <ViewArea />
      </div>
    </main>
  );
}

function RightSide() {
  useEffect(listenToKeys, []);
  useEffect(guardSecondClicks, []);
  const hasPainted = useAfterFirstPaint();
  const isInspecting = useCluster((state) => state.isInspecting);
  const hasMenu = useCluster((state) => state.menu !== null);
  return (
    <main className="relative flex h-dvh flex-col overflow-hidden bg-stage">
      <ViewArea />
      <Marks />
      {isInspecting && hasPainted && (
        <aside
          aria-label={t`Inspector`}
          className={`relative flex h-[46%] min-h-0 flex-none flex-col overflow-y-auto ${card}`}
        >
          <Suspense fallback={null}>
            <Inspector />
          </Suspense>
        </aside>
      )}
      <Suspense fallback={null}>{hasMenu && <ActionMenu />}</Suspense>
    </main>
  );
}

const MARK_THROTTLE_MS = 200;
const readRight = () => useCluster.getState().snapshot;
const readLeft = () => window.parent.swarmscopeBeside?.left.getState().snapshot;
const subscribeToLeft = (listener: () => void) =>
  window.parent.swarmscopeBeside?.left.subscribe(listener) ?? (() => {});

function Marks() {
  const right = useThrottled(useCluster.subscribe, readRight, MARK_THROTTLE_MS);
  const left = useThrottled(subscribeToLeft, readLeft, MARK_THROTTLE_MS);
  const refs = useMemo(() => markTargetsOf(left && right ? differences(left, right) : [], 'right'), [left, right]);
  return <DifferenceMarks refs={refs} />;
}
