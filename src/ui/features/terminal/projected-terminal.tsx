/** The terminal in Presentation mode. It grows over the view for output, and has tabs only while the speaker types. */
import { t } from '@lingui/core/macro';
import { AArrowDown, AArrowUp } from 'lucide-react';
import { type JSX, useEffect, useLayoutEffect, useState } from 'react';
import { Button, IconButton } from '../../components/button.tsx';
import { closeTab, useDock } from '../../state/dock.ts';
import { useWindowHeight } from '../../state/hooks.ts';
import {
  beginProjecting,
  endProjecting,
  openPrompt,
  projectedFontSize,
  stopTyping,
  useProjectedTerminal,
} from '../../state/projected-terminal.ts';
import { changeTerminalTextSize, nextTerminalTextSize, useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { TerminalPanel } from './terminal-panel.tsx';

const TABS_HEIGHT = 32;
const PADDING = 4;
/** The share of the window's height that the editor or the Browser gets. */
const OTHER_TAB_SHARE = 0.45;
/** The height that the layout reserves: two rows, so that most commands cover nothing. */
const RESERVED_EMS = 2.7;

export function ProjectedTerminal(): JSX.Element {
  const { isTyping, height } = useProjectedTerminal();
  const hasOtherTab = useDock(({ tab }) => tab !== 'terminal');
  const windowHeight = useWindowHeight();
  useLayoutEffect(() => {
    beginProjecting();
    closeTab();
    return endProjecting;
  }, []);
  const restingHeight = Math.ceil(RESERVED_EMS * projectedFontSize()) + PADDING;
  const rowsHeight = Math.max(useDelayedShrink(height, isTyping) + PADDING, restingHeight);
  const isOpen = isTyping || hasOtherTab;
  const shownHeight = hasOtherTab ? windowHeight * OTHER_TAB_SHARE : rowsHeight + (isOpen ? TABS_HEIGHT : 0);
  return (
    <div
      onFocusCapture={openPrompt}
      className={`relative z-10 flex-none ${isOpen || height > 0 ? '' : 'opacity-0'}`}
      style={{ height: shownHeight, marginTop: restingHeight - shownHeight }}
    >
      <TerminalPanel isProjected hidesTabs={!isOpen} heightButton={<Controls />} />
    </div>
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

function Controls(): JSX.Element {
  useTerminalTextSize();
  const close = (): void => {
    closeTab();
    stopTyping();
  };
  return (
    <div className="ml-auto flex gap-1">
      {([-1, 1] as const).map((direction) => (
        <IconButton
          key={direction}
          size="small"
          icon={direction > 0 ? AArrowUp : AArrowDown}
          aria-label={direction > 0 ? t`Larger terminal text` : t`Smaller terminal text`}
          aria-disabled={nextTerminalTextSize(direction) === undefined}
          onClick={() => changeTerminalTextSize(direction)}
        />
      ))}
      <Button variant="quiet" size="small" onClick={close}>{t`Stop typing (Esc)`}</Button>
    </div>
  );
}
