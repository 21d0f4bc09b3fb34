/** The area below the picture: the timeline, the terminal and the Browser, and a phone's sheet. */
import { create } from 'zustand';

export interface DockState {
  terminalHost: string | null;
  terminalFolded: boolean;
  /** The terminal was used last, so it is taller. */
  terminalInUse: boolean;
  /** The timeline's lanes are open below the scrubber. */
  timelineOpen: boolean;
  /** The Browser is shown in place of the terminal. */
  browserOpen: boolean;
  /** The size chosen with the splitter, in pixels; null for the default. */
  terminalHeight: number | null;
  /** The panel that a phone shows below the picture. */
  sheet: 'inspector' | 'terminal' | 'lesson' | 'compare';
  sheetUp: boolean;
  set(change: Partial<Omit<DockState, 'set'>>): void;
}

/** In such a window, a Browser below the picture would cover it, and there is room for one beside it. */
export const BROWSER_BESIDE = '(max-height: 819px) and (min-width: 1100px)';

export const useDock = create<DockState>()((set) => ({
  terminalHost: null,
  terminalFolded: false,
  terminalInUse: false,
  timelineOpen: false,
  browserOpen: false,
  terminalHeight: null,
  sheet: 'inspector',
  sheetUp: false,
  set: (change) => {
    // Choosing a terminal brings it in front of the Browser.
    const isTerminal = change.terminalHost !== undefined || change.sheet === 'terminal';
    set(isTerminal ? { browserOpen: false, ...change } : change);
  },
}));
