/**
 * The terminal with its tabs, and the panel that a phone shows over the picture. The dock rests at a height that only the
 * window, the divider and a lesson's step decide. A listing, the Editor and the Browser raise it over the stage.
 */

import { create } from 'zustand';
import { isPhoneNow, SCROLLING, WIDE } from './breakpoints.ts';
import { useProjectedTerminal } from './projected-terminal.ts';
import { readSetting, writeSetting } from './settings.ts';

export type DockTab = 'terminal' | 'editor' | 'browser';
export type PhonePanel = 'inspector' | 'terminal' | 'lesson' | 'compare';

interface StepDock {
  /** The rows at which the dock rests; null for the window's own. */
  rows: number | null;
  /** The output of the step's own commands scrolls, and does not raise the dock. */
  holdsRows: boolean;
}

export interface DockState {
  /** The height chosen with the divider, in pixels. */
  height: number | null;
  /** Null outside a lesson. */
  step: StepDock | null;
  isRaised: boolean;
  /** The rows of the latest listing, with its command and the next prompt. Infinite if the user has raised the dock. */
  outputRows: number | null;
  /** Counts the times that the dock was lowered. Output from before then does not raise it again. */
  lowerings: number;
  /** The end of a command whose output must not raise the dock. */
  keptLowUntil: Promise<unknown> | null;
  /** A lesson's step has no use for the terminal, so only the tabs are shown. */
  isFolded: boolean;
  /** A followed request must be in sight, until it ends or the user asks for a tab. The other fields keep what comes back then. */
  isYielding: boolean;
  terminalHost: string | null;
  tab: DockTab;
  /** On a wide window, the terminal stays in sight beside the editor or the Browser. */
  sideBySide: boolean;
  sheet: PhonePanel;
  sheetUp: boolean;
}

const HEIGHT_SETTING = 'swarmscope.dock-height';

const store = create<DockState>()(() => ({
  height: Number(readSetting(HEIGHT_SETTING)) || null,
  step: null,
  isRaised: false,
  outputRows: null,
  lowerings: 0,
  keptLowUntil: null,
  isFolded: false,
  isYielding: false,
  terminalHost: null,
  tab: 'terminal',
  sideBySide: false,
  sheet: 'inspector',
  sheetUp: false,
}));
const { getState: get, setState: set, subscribe } = store;

/** The dock's state can be read everywhere, and changed only by the functions of this file. */
export const useDock = Object.assign(<Value>(select: (state: DockState) => Value): Value => store(select), {
  getState: get,
  subscribe,
});

/** The Editor and the Browser are of no use in a few rows. A step that asks for one has given it its rows. */
export const isDockRaised = ({ isRaised, tab, step, isFolded, isYielding }: DockState): boolean =>
  !isFolded && !isYielding && (isRaised || (tab !== 'terminal' && !hasRoomForTab(step)));

export const isDockFolded = ({ tab, step, isFolded, isYielding }: DockState): boolean =>
  isFolded || (isYielding && tab !== 'terminal' && !hasRoomForTab(step));

/** In this many rows, the Browser need not rise over the stage. */
const BROWSER_ROWS = 12;

const hasRoomForTab = (step: StepDock | null): boolean => (step?.rows ?? 0) >= BROWSER_ROWS;

// --- height -------------------------------------------------------------------------------------------------------------

/** Moves the divider, and remembers its place for the next visit. Null gives the window's own height back. */
export function setDockHeight(height: number | null): void {
  writeSetting(HEIGHT_SETTING, String(height ?? ''));
  set({ height, isRaised: false, isFolded: false });
}

export function raiseDock(): void {
  set({ isRaised: true, outputRows: Number.POSITIVE_INFINITY, isFolded: false, isYielding: false });
}

/** The Editor and the Browser stay open, because the user may be working in them while the cluster changes. */
export function lowerTerminal(): void {
  set(({ lowerings }) => ({ isRaised: false, outputRows: null, lowerings: lowerings + 1 }));
}

/** Lowers whichever tab is open. */
export function lowerDock(): void {
  lowerTerminal();
  if (isDockRaised(get())) set({ tab: 'terminal' });
}

/** A click or a gesture on the picture lowers the terminal. One in a menu or a list over it does not. */
export function lowerForPicture({ target }: { target: EventTarget }): void {
  const isOpen = get().isRaised || useProjectedTerminal.getState().isShown;
  if (isOpen && target instanceof Element && target.closest('#stage')) lowerTerminal();
}

/**
 * Gives the terminal the rows that a command needs with its output and the next prompt, if it has fewer at rest. A lesson's step may
 * ask to compare two listings, so there it keeps the rows of the longest.
 */
export function noteOutputRows(needed: number, resting: number): void {
  const { step, outputRows, keptLowUntil } = get();
  const least = step || outputRows === Number.POSITIVE_INFINITY ? (outputRows ?? 0) : 0;
  if (step?.holdsRows || keptLowUntil) return;
  // The command itself may scroll out.
  if (needed - 1 > resting) set({ outputRows: Math.max(needed, least), isRaised: true });
}

/** No output raises the terminal until `end`, and a terminal that is raised sinks. */
export function keepLowUntil(end: Promise<unknown>): void {
  lowerTerminal();
  set({ keptLowUntil: end });
  void end.then(() => {
    if (get().keptLowUntil !== end) return;
    set(({ lowerings }) => ({ keptLowUntil: null, lowerings: lowerings + 1 }));
  });
}

/** The command that was to keep the terminal low never ends once its cluster is gone. */
export function forgetCluster(): void {
  set({ terminalHost: null, keptLowUntil: null });
}

export function lowerForStory(): void {
  lowerTerminal();
  revealPicture();
}

/** Takes the tabs and a phone's panel out of a followed request's way. Returns a function that brings them back. */
export function yieldToRequest(): () => void {
  const { sheetUp } = get();
  lowerTerminal();
  set({ isYielding: true, sheetUp: false });
  revealPicture();
  return () => set((state) => ({ isYielding: false, sheetUp: state.sheetUp || sheetUp }));
}

// --- lessons ------------------------------------------------------------------------------------------------------------

export function arrangeForStep(step: StepDock, tabs: Pick<DockState, 'tab' | 'sideBySide' | 'isFolded'>): void {
  lowerTerminal();
  set({ step, ...tabs });
  revealPicture();
}

export function endStepArrangement(): void {
  lowerTerminal();
  set({ step: null, isFolded: false });
}

/** A step's rows are counted for its own commands, and not for those that the learner adds. */
export function releaseStepRows(): void {
  set(({ step }) => ({ step: step && { ...step, holdsRows: false } }));
}

// --- tabs ---------------------------------------------------------------------------------------------------------------

export function showTab(tab: DockTab): void {
  set({ tab, isFolded: false, isYielding: false });
}

/** Leaves the Editor and the Browser, without opening a terminal that is folded. */
export function closeTab(): void {
  set({ tab: 'terminal' });
}

export function setSideBySide(sideBySide: boolean): void {
  set({ sideBySide });
}

/** Chooses whose terminal the dock has, without bringing it into sight. Null leaves the choice to the page. */
export function setTerminalHost(terminalHost: string | null): void {
  set({ terminalHost });
}

/** Brings a terminal into sight: that of `host`, or else the current one. */
export function showTerminal(host?: string | null): void {
  const { sideBySide, tab } = get();
  const staysOpen = sideBySide && matchMedia(WIDE).matches;
  showTab(staysOpen ? tab : 'terminal');
  set({ sheet: 'terminal', ...(host && { terminalHost: host }) });
  reveal('#terminal', 'nearest');
}

// --- a phone's panel ----------------------------------------------------------------------------------------------------

/** Chooses the panel, and leaves its height as it is. */
export function choosePanel(sheet: PhonePanel): void {
  set({ sheet });
}

export function expandPanel(sheet: PhonePanel): void {
  set({ sheet, sheetUp: true });
}

/** Brings the text of a lesson or a lab sheet to the front, also of the Editor and the Browser. */
export function showGuide(): void {
  set({ sheet: 'lesson', sheetUp: true, tab: 'terminal' });
}

export function closeGuide(): void {
  if (get().sheet === 'lesson') choosePanel('inspector');
}

export function setPanelExpanded(sheetUp: boolean): void {
  set({ sheetUp });
}

export function foldPhoneTerminal(isFolded: boolean): void {
  set({ sheet: isFolded ? 'inspector' : 'terminal', tab: 'terminal', isYielding: false });
}

/** In a single column, a learner would lose their place in the lesson's text. */
function revealPicture(): void {
  if (!(get().step && isPhoneNow())) reveal('main', 'start');
}

/** On a page that scrolls, brings a part into the window once it has been laid out. */
function reveal(selector: string, block: ScrollLogicalPosition): void {
  if (matchMedia(SCROLLING).matches)
    requestAnimationFrame(() => document.querySelector(selector)?.scrollIntoView({ block }));
}
