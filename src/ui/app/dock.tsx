/** The dock: the time bar and the terminal below it. It takes a constant space, and rises over the view from there. */

import { t } from '@lingui/core/macro';
import { ChevronsDown, ChevronsUp } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../components/button.tsx';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { Splitter } from '../components/splitter.tsx';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { TimeBar } from '../features/timeline/scrubber.tsx';
import {
  isDockFolded,
  isDockRaised,
  lowerDock,
  raiseDock,
  setDockHeight,
  showTerminal,
  useDock,
} from '../state/dock.ts';
import { type DockHeights, TABS_HEIGHT } from './dock-height.ts';

export function Dock({ resting, raised, max }: DockHeights): JSX.Element {
  const isRaised = useDock(isDockRaised);
  const isFolded = useDock(isDockFolded);
  const height = isFolded ? TABS_HEIGHT : isRaised ? raised : resting;
  return (
    <div
      data-dock={isFolded ? 'folded' : isRaised ? 'raised' : 'low'}
      className={`relative z-20 flex-none bg-stage ${isRaised ? 'shadow-[0_-12px_20px_-14px_#131a2659]' : ''}`}
      style={{ marginTop: resting - height }}
    >
      <ErrorBoundary>
        <TimeBar />
      </ErrorBoundary>
      <div className="mx-3 overflow-hidden rounded-t-area shadow-card low:mx-2" style={{ height }}>
        <ErrorBoundary>
          <TerminalPanel
            folded={isFolded || height === TABS_HEIGHT}
            heightButton={<HeightButton isRaised={isRaised} isFolded={isFolded} />}
          >
            {!isFolded && (
              <Splitter
                name={t`Height of the terminal`}
                orientation="horizontal"
                value={height}
                min={TABS_HEIGHT}
                max={max}
                onChange={setDockHeight}
                className="top-0"
              />
            )}
          </TerminalPanel>
        </ErrorBoundary>
      </div>
    </div>
  );
}

function HeightButton({ isRaised, isFolded }: { isRaised: boolean; isFolded: boolean }): JSX.Element {
  const action = isFolded
    ? { 'aria-label': t`Show the terminal`, onClick: () => showTerminal() }
    : isRaised
      ? { 'aria-label': t`More room for the picture`, onClick: lowerDock }
      : { 'aria-label': t`More room for the terminal`, onClick: raiseDock };
  return (
    <Button variant="quiet" size="small" icon={isRaised ? ChevronsDown : ChevronsUp} className="ml-1" {...action} />
  );
}
