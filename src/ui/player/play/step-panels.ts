/** Chooses the layout and the panels that a lesson's step asks for. */

import { asksForHistory } from '../../../course/format/lesson.ts';
import { useAskedPanels } from '../../state/asked-panels.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { setStepLayout, useDock } from '../../state/dock.ts';
import { useRaftPanel } from '../../state/raft-panel.ts';
import { useSidePanel } from '../../state/side-panel.ts';
import type { StepSettings } from './step-settings.ts';

export function openStepPanels({ panels, host, rows, holdsRows }: StepSettings): void {
  const hasTerminal = panels.includes('terminal');
  const hasBrowser = panels.includes('browser');
  setStepLayout({
    layout: hasTerminal || hasBrowser ? 'work' : 'watch',
    rows,
    // On a phone, lines wrap.
    holdsRows: holdsRows && !isPhoneNow(),
  });
  useAskedPanels.setState({ panels: [...panels] });
  useSidePanel.setState({ historyOpen: asksForHistory(panels) });
  const raftPanel = panels.find((panel) => panel === 'log' || panel === 'messages');
  if (raftPanel) useRaftPanel.setState({ raftPanel });
  useDock.setState({
    ...(host !== null && { terminalHost: host }),
    // On a phone the Browser would cover the text, so the step offers a button for it.
    tab: hasBrowser && !isPhoneNow() ? 'browser' : 'terminal',
    sideBySide: hasTerminal && hasBrowser,
  });
}
