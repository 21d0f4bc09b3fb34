/** The page inside a comparison's frame: the second cluster's view and inspector. Time, view and theme follow the outer page. */
import { t } from '@lingui/core/macro';
import { Suspense, useEffect, useMemo } from 'react';
import { listenToKeys } from '../actions/keyboard.ts';
import { part } from '../components/lazy.tsx';
import { DifferenceMarks } from '../features/comparison/difference-marks.tsx';
import { differences, marked } from '../features/comparison/differences.ts';
import { followParentBreakpoints } from '../features/comparison/parent-breakpoints.ts';
import { useWorld } from '../state/cluster-store.ts';
import { useAfterFirstPicture } from '../state/first-paint.ts';
import { useThrottled } from '../state/hooks.ts';
import { StageView } from './view-area.tsx';

const Inspector = part(() => import('../features/inspector/inspector.tsx'));
const ActionMenu = part(() => import('../actions/action-menu.tsx'));

export default function BesideApp() {
  useEffect(() => window.parent.swarmscopeBeside?.attach(useWorld), []);
  useEffect(listenToKeys, []);
  useEffect(followParentBreakpoints, []);
  const afterPicture = useAfterFirstPicture();
  const isInspecting = useWorld((state) => state.isInspecting);
  const hasMenu = useWorld((state) => state.menu !== null);
  return (
    <main className="relative flex h-dvh flex-col overflow-hidden bg-stage">
      <StageView />
      <Marks />
      {isInspecting && afterPicture && (
        <aside
          aria-label={t`Inspector`}
          className="relative flex h-[46%] min-h-0 flex-none flex-col overflow-y-auto border-t border-line bg-chrome"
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

const MARK_MS = 200;
const readOwn = () => useWorld.getState().snapshot;

function Marks() {
  const own = useThrottled(useWorld.subscribe, readOwn, MARK_MS);
  const refs = useMemo(() => {
    const other = window.parent.swarmscopeBeside?.left.getState().snapshot;
    return own && other ? marked(differences(other, own), 'right') : new Set<never>();
  }, [own]);
  return <DifferenceMarks refs={refs} />;
}
