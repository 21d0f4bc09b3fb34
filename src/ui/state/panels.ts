/** The state of the page's panels and dialogs. Some settings persist in local storage. */
import { create } from 'zustand';
import type { SavedFile } from '../../protocol/autosave.ts';
import type { EventLane } from '../../protocol/events.ts';
import type { ReplayDifference } from '../../protocol/replay.ts';
import type { AutosaveOutcome, OpeningWorld } from '../../protocol/worker-messages.ts';

export type NarratorLevel = 'beginner' | 'user' | 'engineer';

export type InspectorTab = 'why' | 'facts' | 'events' | 'json';

/** Which dialog is open. */
export type OpenDialog = 'help' | 'starts' | 'palette' | 'share' | 'cast' | 'lessons' | 'glossary' | 'compare' | null;

/** A notice about autosaved sessions. */
export type AutosaveNotice =
  | AutosaveOutcome
  | { is: 'failed'; why: string; isFull?: boolean }
  | { is: 'beside newer' }
  | { is: 'new version' };

export interface PanelState {
  terminalHost: string | null;
  terminalFolded: boolean;
  /** The terminal was used last, so it is taller. */
  terminalInUse: boolean;
  /** The event log is open in the side panel. */
  eventsOpen: boolean;
  /** The timeline's lanes are open below the scrubber. */
  timelineOpen: boolean;
  /** The Browser is shown in place of the terminal. */
  browserOpen: boolean;
  /** The terminals expose their text to screen readers. */
  readerMode: boolean;
  /** The size chosen with the splitter, in pixels; null for the default. */
  terminalHeight: number | null;
  inspectorWidth: number | null;
  inspectorTab: InspectorTab;
  /** The panel beside the Raft view's ring, where there is room for only one. */
  raftPanel: 'messages' | 'log';
  dialog: OpenDialog;
  /** The lesson being taken, by its id. */
  lesson: string | null;
  /** The lesson editor is open in the lesson's column. */
  editingLesson: boolean;
  /** Another session is loading. */
  opening: OpeningWorld | null;
  autosaveNotice: AutosaveNotice | null;
  /** How the cluster that was just opened differs from what was saved. */
  differences: readonly ReplayDifference[];
  /** The files of the saved work that could not be opened. */
  rescuedFiles: readonly SavedFile[];
  /** The presenter's notes and clicker keys are active. */
  presenting: boolean;
  /** Why a session could not be opened. */
  sessionFailure: string;
  /** An error for the scenario chooser to show, such as an unknown scenario in the URL. */
  scenarioFailure: string;
  /** The panel that a phone shows below the picture. */
  sheet: 'inspector' | 'terminal' | 'lesson' | 'compare';
  sheetUp: boolean;
  /** Presentation mode: no panels, larger text, and a contrast of at least 7:1. */
  presentationMode: boolean;
  /** Single-key shortcuts are enabled. Users of speech input turn them off. */
  singleKeys: boolean;
  /** The level of detail of the caption. */
  narratorLevel: NarratorLevel;
  /** Filter of the event list. */
  eventText: string;
  eventLane: EventLane | 'all';
  set(change: Partial<Omit<PanelState, 'set'>>): void;
}

/** In such a window, a Browser below the picture would cover it, and there is room for one beside it. */
export const BROWSER_BESIDE = '(max-height: 819px) and (min-width: 1100px)';

const keysSetting = 'swarmscope.single-keys';
const presentationSetting = 'swarmscope.projector';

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
  inspectorTab: 'facts',
  raftPanel: 'messages',
  dialog: null,
  lesson: null,
  editingLesson: false,
  opening: null,
  autosaveNotice: null,
  differences: [],
  rescuedFiles: [],
  presenting: false,
  sessionFailure: '',
  scenarioFailure: '',
  sheet: 'inspector',
  sheetUp: false,
  presentationMode: readSetting(presentationSetting) === 'on',
  singleKeys: readSetting(keysSetting) !== 'off',
  narratorLevel: savedLevel(),
  eventText: '',
  eventLane: 'all',
  set: (change) => {
    if (change.presentationMode !== undefined)
      writeSetting(presentationSetting, change.presentationMode ? 'on' : 'off');
    if (change.singleKeys !== undefined) writeSetting(keysSetting, change.singleKeys ? 'on' : 'off');
    if (change.narratorLevel !== undefined) writeSetting(levelSetting, change.narratorLevel);
    // Choosing a terminal brings it in front of the Browser.
    const isTerminal = change.terminalHost !== undefined || change.sheet === 'terminal';
    set(isTerminal ? { browserOpen: false, ...change } : change);
  },
}));

/** Reads a setting from local storage. Returns null if it is unset or storage is blocked. */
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
