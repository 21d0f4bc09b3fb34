/** Chooses the panels that a lesson's step asks for. */

import { asksForHistory } from '../../../course/format/lesson.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { arrangeForStep, setTerminalHost } from '../../state/dock.ts';
import { chooseRaftPanel } from '../../state/raft-panel.ts';
import { requestPanels } from '../../state/requested-panels.ts';
import { setHistoryOpen } from '../../state/side-panel.ts';
import type { StepSettings } from './step-settings.ts';

export function openStepPanels({ panels, host, rows }: StepSettings): void {
  const hasTerminal = panels.includes('terminal');
  const hasBrowser = panels.includes('browser');
  // On a phone, lines wrap, and the Browser would cover the text, so the step offers a button for it.
  const isPhone = isPhoneNow();
  const opensBrowser = hasBrowser && !isPhone;
  arrangeForStep(
    { rows, holdsRows: rows !== null && !isPhone },
    {
      tab: opensBrowser ? 'browser' : 'terminal',
      sideBySide: hasTerminal && hasBrowser,
      isFolded: !hasTerminal && !hasBrowser,
    },
  );
  if (host !== null) setTerminalHost(host);
  requestPanels([...panels]);
  setHistoryOpen(asksForHistory(panels));
  const raftPanel = panels.find((panel) => panel === 'log' || panel === 'messages');
  if (raftPanel) chooseRaftPanel(raftPanel);
}
