/** Shows two compared clusters, the right one as a second page in an iframe. A phone shows one at a time. */

import { t } from '@lingui/core/macro';
import { type ReactNode, useMemo } from 'react';
import { TabList } from '../../components/tabs.tsx';
import { useIsPhone } from '../../state/breakpoints.ts';
import { showSide, useComparison } from '../../state/comparison.ts';
import { frameSource } from '../../state/frame-source.ts';
import { DifferenceMarks } from './difference-marks.tsx';
import { differences, markTargetsOf } from './differences.ts';

export default function SideBySide({ children }: { children: ReactNode }) {
  const active = useComparison((state) => state.active);
  const count = useComparison((state) => state.count);
  const snapshots = useComparison((state) => state.snapshots);
  const shownSide = useComparison((state) => state.shownSide);
  const isNarrow = useIsPhone();
  const leftMarks = useMemo(
    () => markTargetsOf(snapshots ? differences(snapshots.left, snapshots.right) : [], 'left'),
    [snapshots],
  );
  if (!active) return children;
  const { left: leftName, right: rightName } = active;
  const sides = [
    { id: 'left', label: leftName },
    { id: 'right', label: rightName },
  ] as const;
  return (
    <div className="flex min-h-0 min-w-0 flex-1 flex-col">
      {isNarrow && (
        <TabList
          name={t`Side`}
          controls="compared-sides"
          tabs={sides}
          active={shownSide}
          onChange={showSide}
          className="mx-2 flex-none"
        />
      )}
      <div id="compared-sides" className="relative flex min-h-0 min-w-0 flex-1">
        <section
          aria-label={t`Left: ${leftName}`}
          className={`relative flex min-h-0 min-w-0 flex-1 flex-col [--least-picture:0px] ${isNarrow && shownSide === 'right' ? 'invisible' : ''}`}
        >
          {!isNarrow && <SideName name={active.left} />}
          {children}
          <DifferenceMarks refs={leftMarks} />
        </section>
        <section
          aria-label={t`Right: ${rightName}`}
          className={
            isNarrow
              ? `absolute inset-0 flex flex-col bg-stage ${shownSide === 'left' ? 'invisible' : ''}`
              : 'relative flex min-h-0 min-w-0 flex-1 flex-col border-l border-line'
          }
        >
          {!isNarrow && <SideName name={active.right} />}
          {/* Each comparison needs a new iframe, because its page keeps the message port it was given. */}
          <iframe
            key={count}
            title={t`The other side: ${rightName}`}
            {...frameSource()}
            className="min-h-0 w-full flex-1"
          />
          {!snapshots && <p className="absolute inset-x-0 top-16 text-center text-t2">{t`Loading…`}</p>}
        </section>
      </div>
    </div>
  );
}

function SideName({ name }: { name: string }) {
  return <h2 className="flex-none truncate px-5 text-prominent leading-8 font-[650]">{name}</h2>;
}
