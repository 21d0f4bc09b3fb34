/** How the page's own panels stand: which terminal shows, what is folded, how wide; kept in the browser where it helps. */
import { create } from 'zustand';
import type { EventLane } from '../../protocol/events.ts';
import type { KeptOutcome, OpeningWorld } from '../../protocol/worker-messages.ts';

export type NarratorLevel = 'beginner' | 'user' | 'engineer';

export type InspectorTab = 'why' | 'facts' | 'events' | 'json';

/** Which dialog is open. */
export type OpenDialog = 'help' | 'starts' | 'palette' | 'share' | 'cast' | 'lessons' | 'compare' | null;

/** What is said of worlds that the browser keeps. */
export type KeptNotice = KeptOutcome | { is: 'failed'; why: string } | { is: 'beside newer' } | { is: 'new version' };

export interface PanelState {
  terminalHost: string | null;
  terminalFolded: boolean;
  /** The terminal was used last, so it is taller. */
  terminalInUse: boolean;
  /** The event log is open in the side panel. */
  eventsOpen: boolean;
  /** The timeline's lanes are open below the scrubber. */
  timelineOpen: boolean;
  /** The browser window shows in place of the terminals (on a phone: in place of the terminal, in the sheet). */
  browserOpen: boolean;
  /** The terminals keep their text where a screen reader finds it. */
  readerMode: boolean;
  /** Pixels; null = as the grid has it. */
  terminalHeight: number | null;
  inspectorWidth: number | null;
  inspectorTab: InspectorTab;
  dialog: OpenDialog;
  /** The lesson being taken, by its id. */
  lesson: string | null;
  /** One is being made: the editor has the lesson's place. */
  makingLesson: boolean;
  /** Another world is being made. */
  opening: OpeningWorld | null;
  kept: KeptNotice | null;
  /** A lecture is being held. */
  presenting: boolean;
  /** Why a session could not be opened. */
  sessionFailure: string;
  /** What the chooser of starts has to say when it opens: the address asked for one that does not exist. */
  startFailure: string;
  /** Phone: the sheet under the stage shows the inspector or the terminal, and may be pulled up. */
  sheet: 'inspector' | 'terminal' | 'lesson' | 'compare';
  sheetUp: boolean;
  /** Set for a room: the stage over the whole page, larger type and strokes, at least 7:1. */
  projector: boolean;
  /** Keys without modifiers act (can be turned off, for speech input and the like). */
  singleKeys: boolean;
  /** For whom the narrator speaks. */
  narratorLevel: NarratorLevel;
  /** Filter of the event list. */
  eventText: string;
  eventLane: EventLane | 'all';
  set(change: Partial<Omit<PanelState, 'set'>>): void;
}

const keysSetting = 'swarmscope.single-keys';
const projectorSetting = 'swarmscope.projector';

const levelSetting = 'swarmscope.narrator-level';

function savedLevel(): NarratorLevel {
  const saved = readSetting(levelSetting);
  return saved === 'beginner' || saved === 'engineer' ? saved : 'user';
}

export const usePanels = create<PanelState>()((set) => ({
  terminalHost: null,
  terminalFolded: false,
  terminalInUse: false,
  eventsOpen: false,
  timelineOpen: false,
  browserOpen: false,
  readerMode: false,
  terminalHeight: null,
  inspectorWidth: null,
  inspectorTab: 'why',
  dialog: null,
  lesson: null,
  makingLesson: false,
  opening: null,
  kept: null,
  presenting: false,
  sessionFailure: '',
  startFailure: '',
  sheet: 'inspector',
  sheetUp: false,
  projector: readSetting(projectorSetting) === 'on',
  singleKeys: readSetting(keysSetting) !== 'off',
  narratorLevel: savedLevel(),
  eventText: '',
  eventLane: 'all',
  set: (change) => {
    if (change.projector !== undefined) writeSetting(projectorSetting, change.projector ? 'on' : 'off');
    if (change.singleKeys !== undefined) writeSetting(keysSetting, change.singleKeys ? 'on' : 'off');
    if (change.narratorLevel !== undefined) writeSetting(levelSetting, change.narratorLevel);
    // Whoever wants a terminal wants to see it.
    const isTerminal = change.terminalHost !== undefined || change.sheet === 'terminal';
    set(isTerminal ? { browserOpen: false, ...change } : change);
  },
}));

/** A setting kept in the browser; null where storage is not allowed. */
export function readSetting(name: string): string | null {
  try {
    return globalThis.localStorage?.getItem(name) ?? null;
  } catch {
    // Storage may be forbidden (private mode, file://): settings then last as long as the page.
    return null;
  }
}

export function writeSetting(name: string, value: string): void {
  try {
    globalThis.localStorage?.setItem(name, value);
  } catch {
    // See `readSetting`.
  }
}
