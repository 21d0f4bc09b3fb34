/**
 * The state of the dock: the tabs below the cluster view (terminal, Editor, Browser), and on a phone the bottom sheet.
 * Only the window, the divider and a lesson's step decide its resting height. Long output, the Editor and the Browser
 * raise it over the view.
 */

import { create } from 'zustand';
import { isPhoneNow, SCROLLING, WIDE } from './breakpoints.ts';
import { useProjectedTerminal } from './projected-terminal.ts';
import { readSetting, writeSetting } from './settings.ts';

export type DockTab = 'terminal' | 'editor' | 'browser';
export type PhonePanel = 'inspector' | 'terminal' | 'lesson' | 'compare';

interface StepDock {
  /** The resting height in terminal rows, or null for the window's default. */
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
  /** The rows that the latest command needs with its output and prompt. Infinite if the user has raised the dock. */
  outputRows: number | null;
  /** Counts the times that the dock was lowered. Output from before then does not raise it again. */
  lowerings: number;
  /** The end of a command whose output must not raise the dock. */
  keptLowUntil: Promise<unknown> | null;
  /** A lesson's step has no use for the terminal, so only the tabs are shown. */
  isFolded: boolean;
  /** The dock is lowered for a followed request, until that ends or the user opens a tab. The other fields are kept. */
  isYielding: boolean;
  terminalHost: string | null;
  tab: DockTab;
  /** On a wide window, the terminal stays in sight beside the editor or the Browser. */
  sideBySide: boolean;
  /** The panel in a phone's bottom sheet, and whether that is expanded. */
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

/** The Editor and the Browser raise the dock too, unless the lesson's step has given them enough rows. */
export const isDockRaised = ({ isRaised, tab, step, isFolded, isYielding }: DockState): boolean =>
  !isFolded && !isYielding && (isRaised || (tab !== 'terminal' && !hasRowsForTab(step)));

export const isDockFolded = ({ tab, step, isFolded, isYielding }: DockState): boolean =>
  isFolded || (isYielding && tab !== 'terminal' && !hasRowsForTab(step));

/** A step that gives the dock this many rows has room for the Editor or the Browser without raising it. */
const BROWSER_ROWS = 12;

const hasRowsForTab = (step: StepDock | null): boolean => (step?.rows ?? 0) >= BROWSER_ROWS;

// --- height -------------------------------------------------------------------------------------------------------------

/** Moves the divider, and remembers it for the next visit. Null restores the default height. */
export function setDockHeight(height: number | null): void {
  writeSetting(HEIGHT_SETTING, String(height ?? ''));
  set({ height, isRaised: false, isFolded: false });
}

export function raiseDock(): void {
  set({ isRaised: true, outputRows: Number.POSITIVE_INFINITY, isFolded: false, isYielding: false });
}

/** Lowers only the terminal. The user may be working in the Editor or the Browser while the cluster changes. */
export function lowerTerminal(): void {
  set(({ lowerings }) => ({ isRaised: false, outputRows: null, lowerings: lowerings + 1 }));
}

/** Lowers whichever tab is open. */
export function lowerDock(): void {
  lowerTerminal();
  if (isDockRaised(get())) set({ tab: 'terminal' });
}

/** Lowers the terminal after a click or gesture in the cluster view, but not in a menu or list over it. */
export function lowerOnViewClick({ target }: { target: EventTarget }): void {
  const isOpen = get().isRaised || useProjectedTerminal.getState().isShown;
  if (isOpen && target instanceof Element && target.closest('#stage')) lowerTerminal();
}

/**
 * Raises the terminal if a command's output needs more than its `resting` rows. In a lesson it keeps the largest height
 * so far, because the step may ask the learner to compare two outputs.
 */
export function noteOutputRows(needed: number, resting: number): void {
  const { step, outputRows, keptLowUntil } = get();
  const minRows = step || outputRows === Number.POSITIVE_INFINITY ? (outputRows ?? 0) : 0;
  if (step?.holdsRows || keptLowUntil) return;
  // One row is not counted, because the line with the command itself may scroll out of sight.
  if (needed - 1 > resting) set({ outputRows: Math.max(needed, minRows), isRaised: true });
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

/** Resets the state of a cluster that is gone, whose running command will never end. */
export function resetDockForNewCluster(): void {
  set({ terminalHost: null, keptLowUntil: null });
}

export function lowerForStory(): void {
  lowerTerminal();
  scrollToView();
}

/** Takes the tabs and a phone's panel out of a followed request's way. Returns a function that brings them back. */
export function lowerForFollowedRequest(): () => void {
  const { sheetUp } = get();
  lowerTerminal();
  set({ isYielding: true, sheetUp: false });
  scrollToView();
  return () => set((state) => ({ isYielding: false, sheetUp: state.sheetUp || sheetUp }));
}

// --- lessons ------------------------------------------------------------------------------------------------------------

export function arrangeForStep(step: StepDock, tabs: Pick<DockState, 'tab' | 'sideBySide' | 'isFolded'>): void {
  lowerTerminal();
  set({ step, ...tabs });
  scrollToView();
}

export function endStepArrangement(): void {
  lowerTerminal();
  set({ step: null, isFolded: false });
}

/** Lets output raise the dock again, because a step's height suits only its own commands. */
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
  scrollIntoWindow('#terminal', 'nearest');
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

/** Scrolls to the cluster view, except in a lesson on a phone, where the learner would lose their place. */
function scrollToView(): void {
  if (!(get().step && isPhoneNow())) scrollIntoWindow('main', 'start');
}

/** On a page that scrolls, brings a part into the window once it has been laid out. */
function scrollIntoWindow(selector: string, block: ScrollLogicalPosition): void {
  if (matchMedia(SCROLLING).matches)
    requestAnimationFrame(() => document.querySelector(selector)?.scrollIntoView({ block }));
}
