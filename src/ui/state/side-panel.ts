/** The state of the side panel, which holds the inspector or the History (the list of events). */
import { create } from 'zustand';
import { useCluster } from './cluster-store.ts';
import { expandPanel } from './dock.ts';

export type InspectorTab = 'why' | 'facts' | 'events' | 'json';

interface SidePanelState {
  historyOpen: boolean;
  /** The width chosen with the splitter, in pixels; null for the default. */
  inspectorWidth: number | null;
  inspectorTab: InspectorTab;
  /** The text in the History's search field. */
  eventText: string;
  showsRoutine: boolean;
  /** The action and the step that the user has opened. They outlast a visit to the inspector. */
  unfolded: { history: string; action: string | null; step: number | null } | null;
}

export const useSidePanel = create<SidePanelState>()(() => ({
  historyOpen: false,
  inspectorWidth: null,
  inspectorTab: 'facts',
  eventText: '',
  showsRoutine: false,
  unfolded: null,
}));

export function showHistory(eventText = ''): void {
  useCluster.getState().select(null);
  useSidePanel.setState({ historyOpen: true, eventText });
  expandPanel('inspector');
}

/** Unlike `showHistory`, this keeps the selection and the search. */
export const setHistoryOpen = (historyOpen: boolean): void => useSidePanel.setState({ historyOpen });
export const searchEvents = (eventText: string): void => useSidePanel.setState({ eventText });
export const showRoutineEvents = (showsRoutine: boolean): void => useSidePanel.setState({ showsRoutine });
export const unfoldInHistory = (unfolded: SidePanelState['unfolded']): void => useSidePanel.setState({ unfolded });

export const chooseInspectorTab = (inspectorTab: InspectorTab): void => useSidePanel.setState({ inspectorTab });
export const resizeInspector = (inspectorWidth: number | null): void => useSidePanel.setState({ inspectorWidth });
