/** The time bar and the tabs below it, with the button and the divider that choose between Watch and Work. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../components/button.tsx';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { Splitter } from '../components/splitter.tsx';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { TimeBar } from '../features/timeline/scrubber.tsx';
import { useHasLesson } from '../state/activity/activity.ts';
import { NARROW } from '../state/breakpoints.ts';
import { chooseLayout, type Layout, shownLayout, showTab, useDock } from '../state/dock.ts';
import { useMedia } from '../state/hooks.ts';
import { useTerminalTextSize } from '../state/terminal-text-size.ts';
import { dividerRange, dockHeight, hasCompactCaption, TABS_HEIGHT } from './dock-height.ts';

export function Dock({ pageHeight }: { pageHeight: number }): JSX.Element {
  const hasLesson = useHasLesson();
  const hasWrappedBars = useMedia(NARROW) && hasLesson;
  const layout = useDock(shownLayout);
  const chosen = useDock((state) => (state.layout === layout ? state.height : null));
  const neededRows = useDock((state) => (state.tab === 'terminal' ? state.rows : null));
  const isYielding = useDock((state) => state.isYielding);
  const folded = useDock((state) => state.terminalFolded || (isYielding && state.tab !== 'terminal'));
  const textSize = useTerminalTextSize((state) => state.docked);
  const height = folded
    ? TABS_HEIGHT
    : dockHeight({ layout, pageHeight, chosen, neededRows, hasWrappedBars, textSize, isYielding });
  const { min, max, work } = dividerRange(pageHeight);
  return (
    <div className="flex-none">
      <ErrorBoundary>
        <TimeBar isLow={hasCompactCaption(layout, pageHeight)} />
      </ErrorBoundary>
      <div style={{ height }}>
        <ErrorBoundary>
          <TerminalPanel
            folded={folded}
            onFold={fold}
            layoutButton={<LayoutButton layout={folded || (neededRows && height < work) ? 'watch' : layout} />}
          >
            {!folded && (
              <Splitter
                name={t`Height of the terminal`}
                orientation="horizontal"
                value={height}
                min={min}
                max={max}
                onChange={(value) => chooseLayout(value === null ? layout : value < work ? 'watch' : 'work', value)}
                className="top-0"
              />
            )}
          </TerminalPanel>
        </ErrorBoundary>
      </div>
    </div>
  );
}

function fold(isFolded: boolean): void {
  if (isFolded) useDock.setState({ terminalFolded: true });
  else showTab(useDock.getState().tab);
}

/** Both labels take their room, so that the button keeps its size. */
function LayoutButton({ layout }: { layout: Layout }): JSX.Element {
  const labels = { watch: t`More room for the terminal`, work: t`More room for the picture` };
  const change = (): void => {
    fold(false);
    chooseLayout(layout === 'work' ? 'watch' : 'work');
  };
  return (
    <Button
      variant="quiet"
      size="small"
      className="ml-1 inline-grid! min-w-0 narrow:shrink! border border-line2"
      onClick={change}
    >
      {Object.entries(labels).map(([when, label]) => (
        <span key={when} className={`col-start-1 row-start-1 truncate ${when === layout ? '' : 'invisible'}`}>
          {label}
        </span>
      ))}
    </Button>
  );
}
