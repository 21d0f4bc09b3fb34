/** Shows the views of both clusters side by side. The right one is a page of its own in an iframe. A narrow screen shows one at a time. */

import { t } from '@lingui/core/macro';
import { type ReactNode, useMemo } from 'react';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useComparison } from '../../state/comparison.ts';
import { DifferenceMarks } from './difference-marks.tsx';
import { differences, marked } from './differences.ts';

export default function SideBySide({ children }: { children: ReactNode }) {
  const active = useComparison((state) => state.active);
  const count = useComparison((state) => state.count);
  const snapshots = useComparison((state) => state.snapshots);
  const shownSide = useComparison((state) => state.shownSide);
  const isNarrow = useIsPhone();
  const leftMarks = useMemo(
    () => marked(snapshots ? differences(snapshots.left, snapshots.right) : [], 'left'),
    [snapshots],
  );
  if (!active) return children;
  const { left: leftName, right: rightName } = active;
  const sides = [
    { side: 'left', name: active.left },
    { side: 'right', name: active.right },
  ] as const;
  return (
    <div className="flex min-h-0 min-w-0 flex-1 flex-col">
      {isNarrow && (
        <div role="tablist" aria-label={t`Side`} className="flex h-11 flex-none border-b border-line bg-card">
          {sides.map(({ side, name }) => (
            <button
              key={side}
              type="button"
              role="tab"
              aria-selected={side === shownSide}
              onClick={() => useComparison.setState({ shownSide: side })}
              className="flex-1 text-lens text-t2 aria-selected:font-[650] aria-selected:text-t1 aria-selected:shadow-[inset_0_-3px_0_var(--t1)]"
            >
              {name}
            </button>
          ))}
        </div>
      )}
      <div className="relative flex min-h-0 min-w-0 flex-1">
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
              : 'relative flex min-h-0 min-w-0 flex-1 flex-col border-l-2 border-line2'
          }
        >
          {!isNarrow && <SideName name={active.right} />}
          {/* Each comparison needs a new iframe, because its page keeps the port it was given. */}
          <iframe
            key={count}
            title={t`The other side: ${rightName}`}
            src={`${location.pathname}?beside`}
            className="min-h-0 w-full flex-1"
          />
          {!snapshots && <p className="absolute inset-x-0 top-16 text-center text-t2">{t`Loading…`}</p>}
        </section>
      </div>
    </div>
  );
}

function SideName({ name }: { name: string }) {
  return (
    <h2 className="flex-none truncate border-b border-line bg-card px-5 text-lens leading-8 font-[650]">{name}</h2>
  );
}
