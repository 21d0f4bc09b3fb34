/**
 * The terminal on a projector: the latest command, pinned above its output. It grows for a listing, the editor and the
 * Browser, and the picture gives up that height.
 */
import { plural, t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { closeTab } from '../../state/dock.ts';
import { useGuide } from '../../state/guide.ts';
import { useWindowHeight, useWindowWidth } from '../../state/hooks.ts';
import {
  beginProjecting,
  endProjecting,
  openPrompt,
  projectedFontSize,
  useProjectedTerminal,
} from '../../state/projected-terminal.ts';
import { useTerminalHost } from '../../state/terminal-host.ts';
import { useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { DockTabs } from './dock-tabs.tsx';
import { PinnedCommand, usePinnedCommand } from './pinned-command.tsx';
import { RESTING_ROWS } from './shown-rows.ts';
import { heightForTerminal } from './spare-height.ts';
import { TerminalContent, useOtherTab } from './terminal-panel.tsx';

/** No row is higher, in the font's size. */
const ROW_EMS = 1.4;

export function ProjectedTerminal({ editor }: { editor: ReactNode }): JSX.Element {
  const { isTyping, stepHosts, height, earlier, more } = useProjectedTerminal();
  const host = useTerminalHost();
  const pinned = usePinnedCommand(host);
  const { isBeside, isCovered } = useOtherTab();
  const hasOtherTab = isBeside || isCovered;
  const hasSlide = useGuide(({ stage }) => stage === 'slide');
  const body = useRef<HTMLDivElement>(null);
  const [tabHeight, setTabHeight] = useState(0);
  const windowSize = `${useWindowWidth()} ${useWindowHeight()}`;
  useLayoutEffect(() => {
    beginProjecting();
    closeTab();
    return endProjecting;
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the stage's height follows the window's.
  useLayoutEffect(() => setTabHeight(hasOtherTab ? heightForTerminal(body.current!) : 0), [hasOtherTab, windowSize]);
  const fontSize = Math.round(projectedFontSize() * useTerminalTextSize((state) => state.projected));
  // A scene gives its terminal only the rows that its step has printed.
  const isScripted = stepHosts !== null && !isTyping && !hasOtherTab;
  const isAway = hasSlide || (isScripted && stepHosts.length === 0);
  const restingHeight = isScripted ? 0 : Math.round(RESTING_ROWS * ROW_EMS * fontSize);
  const rowsHeight = Math.max(useDelayedShrink(height, isTyping), restingHeight, tabHeight);
  return (
    <section
      aria-label={t`Terminals`}
      data-projected
      inert={hasSlide}
      onFocusCapture={({ target }) => target.closest('#terminal') && openPrompt()}
      className={`mx-[0.6em] flex-none overflow-clip rounded-[0.7em] bg-terminal ${isAway ? 'h-0' : ''}`}
      style={{ fontSize }}
    >
      <div data-theme="dark" className="relative flex min-h-[1.8em] items-center bg-raise pl-4 text-t1">
        <div className="min-w-0 flex-1 py-[0.25em] pr-[0.6em] leading-[1.3]">
          {pinned && !isCovered ? (
            <PinnedCommand command={pinned} className="line-clamp-3 wrap-anywhere" />
          ) : (
            <p translate="no" className="font-mono font-bold text-good">
              {host}
            </p>
          )}
        </div>
        <div
          id="terminal-tabs"
          data-on-demand="aside"
          className="flex flex-none items-center gap-1 px-2 text-body [zoom:var(--overlay-zoom,1)]"
        >
          {host && <DockTabs host={host} isCovered={isCovered} />}
        </div>
      </div>
      <div
        ref={body}
        className={`relative box-content transition-[height] duration-200 ease-chrome motion-reduce:transition-none ${hasOtherTab || rowsHeight === 0 ? '' : 'py-[0.25em]'}`}
        style={{ height: isAway ? 0 : rowsHeight }}
      >
        <TerminalContent host={host} editor={editor} className="h-full" />
        {earlier + more > 0 && !isCovered && (
          <p
            data-theme="dark"
            className={`absolute left-4 font-mono text-[0.85em] leading-[1.3] text-t3 ${more > 0 ? '-translate-y-full' : ''}`}
            style={{ top: (more > 0 ? height : 0) + fontSize / 4 }}
          >
            {more > 0
              ? plural(more, { one: '# more line', other: '# more lines' })
              : plural(earlier, { one: '# earlier line', other: '# earlier lines' })}
          </p>
        )}
      </div>
    </section>
  );
}

const SHRINK_DELAY_MS = 800;

/** Between Enter and the output, the terminal must not shrink only to grow again. */
function useDelayedShrink(height: number, isDelayed: boolean): number {
  const [delayed, setDelayed] = useState(height);
  useEffect(() => {
    const timer = setTimeout(() => setDelayed(height), SHRINK_DELAY_MS);
    return () => clearTimeout(timer);
  }, [height]);
  return isDelayed ? Math.max(delayed, height) : height;
}
