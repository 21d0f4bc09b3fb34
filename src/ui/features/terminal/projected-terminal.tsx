/** The terminal in Presentation mode. It grows over the view for output, and has tabs only while the speaker types. */
import { t } from '@lingui/core/macro';
import { AArrowDown, AArrowUp } from 'lucide-react';
import { type JSX, useEffect, useLayoutEffect, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { closeTab, useDock } from '../../state/dock.ts';
import { useWindowHeight } from '../../state/hooks.ts';
import {
  beginProjecting,
  endProjecting,
  openPrompt,
  projectedTypeSize,
  stopTyping,
  useProjectedTerminal,
} from '../../state/projected-terminal.ts';
import { changeTerminalTextSize, nextTerminalTextSize, useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { TerminalPanel } from './terminal-panel.tsx';

const TABS_HEIGHT = 32;
const PADDING = 4;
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
  const resting = Math.ceil(RESERVED_EMS * projectedTypeSize()) + PADDING;
  const rows = Math.max(useSlowToShrink(height, isTyping) + PADDING, resting);
  const isOpen = isTyping || hasOtherTab;
  const shown = hasOtherTab ? windowHeight * 0.45 : rows + (isOpen ? TABS_HEIGHT : 0);
  return (
    <div
      onFocusCapture={openPrompt}
      className={`relative z-10 flex-none ${isOpen || height > 0 ? '' : 'opacity-0'}`}
      style={{ height: shown, marginTop: resting - shown }}
    >
      <TerminalPanel isProjected hidesTabs={!isOpen} heightButton={<Controls />} />
    </div>
  );
}

const SHRINK_DELAY_MS = 800;

/** Between Enter and the output, the terminal must not shrink only to grow again. */
function useSlowToShrink(height: number, isSlow: boolean): number {
  const [held, setHeld] = useState(height);
  useEffect(() => {
    const timer = setTimeout(() => setHeld(height), SHRINK_DELAY_MS);
    return () => clearTimeout(timer);
  }, [height]);
  return isSlow ? Math.max(held, height) : height;
}

function Controls(): JSX.Element {
  useTerminalTextSize();
  const close = (): void => {
    closeTab();
    stopTyping();
  };
  return (
    <div className="ml-auto flex gap-1">
      {([-1, 1] as const).map((by) => (
        <Button
          key={by}
          variant="quiet"
          size="small"
          icon={by > 0 ? AArrowUp : AArrowDown}
          aria-label={by > 0 ? t`Larger terminal text` : t`Smaller terminal text`}
          aria-disabled={nextTerminalTextSize(by) === undefined}
          className="aria-disabled:opacity-45"
          onClick={() => changeTerminalTextSize(by)}
        />
      ))}
      <Button variant="quiet" size="small" onClick={close}>{t`Stop typing (Esc)`}</Button>
    </div>
  );
}
