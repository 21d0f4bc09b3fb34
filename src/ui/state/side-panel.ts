/** The panel beside the picture, which holds the inspector or the event log. */
import { create } from 'zustand';
import type { EventLane } from '../../protocol/events.ts';

export type InspectorTab = 'why' | 'facts' | 'events' | 'json';

interface SidePanelState {
  eventsOpen: boolean;
  /** The width chosen with the splitter, in pixels; null for the default. */
  inspectorWidth: number | null;
  inspectorTab: InspectorTab;
  /** Filter of the event list. */
  eventText: string;
  eventLane: EventLane | 'all';
}

export const useSidePanel = create<SidePanelState>()(() => ({
  eventsOpen: false,
  inspectorWidth: null,
  inspectorTab: 'facts',
  eventText: '',
  eventLane: 'all',
}));
