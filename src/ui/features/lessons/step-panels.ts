/** Opens the panels that a lesson's step asks for. */

import { isPhoneNow } from '../../state/breakpoints.ts';
import { useDock } from '../../state/dock.ts';
import { useSidePanel } from '../../state/side-panel.ts';
import type { StepSettings } from './step-settings.ts';

export function openStepPanels({ panels, host, keepsOutput }: StepSettings): void {
  const { terminalInUse, set } = useDock.getState();
  useSidePanel.setState({ eventsOpen: panels.includes('events') });
  set({
    ...(host !== null && { terminalHost: host }),
    terminalFolded: !panels.includes('terminal') && !panels.includes('browser'),
    // The output of the previous step stays readable if this one only discusses it.
    terminalInUse: terminalInUse && keepsOutput,
    // On a phone the Browser would cover the text, so the step offers a button for it.
    browserOpen: panels.includes('browser') && !isPhoneNow(),
    timelineOpen: panels.includes('timeline'),
  });
}

export function closeStepPanels(): void {
  useDock.getState().set({ terminalFolded: false });
}
