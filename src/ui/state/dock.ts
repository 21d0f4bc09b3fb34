/**
 * The area below the picture: its layout, its tabs, and a phone's sheet. The layout follows the
 * user's last action: the terminal grows for a command's output, and gives the room back when an action starts a story.
 * A divider that was dragged stays where it is.
 */

import { create } from 'zustand';
import { isPhoneNow, SCROLLING, WIDE } from './breakpoints.ts';
import { readSetting, writeSetting } from './settings.ts';

/** Watch gives the room to the picture. Work shares it with the terminal. */
export type Layout = 'watch' | 'work';

export type DockTab = 'terminal' | 'editor' | 'browser';

interface StepLayout {
  layout: Layout;
  rows: number;
  /** Neither longer output nor a story changes the rows. */
  holdsRows: boolean;
}

export interface DockState {
  layout: Layout;
  /** The height chosen with the divider, in pixels; null for the layout's own. */
  height: number | null;
  /** The rows that the terminal needs; null for the layout's own. */
  rows: number | null;
  /** The layout with which a lesson's step began. */
  step: StepLayout | null;
  /** Counts the times that the room was divided anew. Output from before then asks for no more rows. */
  arrangement: number;
  /** A command has printed something since then. */
  hasOutput: boolean;
  /** Only the tabs are shown. */
  terminalFolded: boolean;
  /** A followed request has the room, until it ends or the user asks for a tab. The other fields keep what comes back then. */
  isYielding: boolean;
  terminalHost: string | null;
  tab: DockTab;
  /** On a wide window, the terminal stays in sight beside the editor or the Browser. */
  sideBySide: boolean;
  /** The panel that a phone shows below the picture. */
  sheet: 'inspector' | 'terminal' | 'lesson' | 'compare';
  sheetUp: boolean;
}

type LayoutChoice = Pick<DockState, 'layout' | 'height'>;

const LAYOUT_SETTING = 'swarmscope.layout';
const HEIGHT_SETTING = 'swarmscope.dock-height';

/** Output of this many rows fits into Watch. */
export const WATCH_ROWS = 4;
/** A step keeps this many during a story, because its text may refer to the command's output. */
const STEP_STORY_ROWS = 5;

/** The user's own layout, which comes back when a lesson ends. */
let choice = savedChoice();

export const useDock = create<DockState>()(() => ({
  ...choice,
  rows: null,
  step: null,
  arrangement: 0,
  hasOutput: false,
  terminalFolded: false,
  isYielding: false,
  terminalHost: null,
  tab: 'terminal',
  sideBySide: false,
  sheet: 'inspector',
  sheetUp: false,
}));

/** The editor and the Browser are of no use in a few rows, so they are always shown in Work. */
export const shownLayout = ({ layout, tab, terminalFolded, isYielding }: DockState): Layout =>
  terminalFolded || isYielding ? 'watch' : tab === 'terminal' ? layout : 'work';

function arrange(change: Partial<DockState>): void {
  useDock.setState(({ arrangement }) => ({ ...change, arrangement: arrangement + 1, hasOutput: false }));
}

function remember(layout: Layout, height: number | null): void {
  choice = { layout, height };
  writeSetting(LAYOUT_SETTING, layout);
  writeSetting(HEIGHT_SETTING, String(height ?? ''));
}

/** Changes the layout on the user's request, and remembers it for the next visit. */
export function chooseLayout(layout: Layout, height: number | null = null): void {
  remember(layout, height);
  arrange({
    ...choice,
    rows: null,
    terminalFolded: false,
    isYielding: false,
    ...(layout === 'watch' && { tab: 'terminal' }),
  });
}

/** Shows the layout of a lesson's step without remembering it. Null brings back the user's own. */
export function setStepLayout(step: StepLayout | null): void {
  if (!step) return arrange({ ...choice, step, rows: null, terminalFolded: false });
  const { layout, rows } = step;
  const height = layout === choice.layout ? choice.height : null;
  arrange({ step, layout, rows, height, terminalFolded: layout === 'watch' });
  revealPicture();
}

/** A step's rows are counted for its own commands, and not for those that the learner adds. */
export function releaseStepRows(): void {
  useDock.setState(({ step }) => ({ step: step && { ...step, holdsRows: false } }));
}

/** The terminal grows to show a command with its output, up to the height of Work. */
export function noteOutputRows(needed: number): void {
  const { layout, height, rows, step, hasOutput } = useDock.getState();
  if (!hasOutput) useDock.setState({ hasOutput: true });
  if (height !== null || (step?.holdsRows && rows === step.rows)) return;
  if (needed > (rows ?? (layout === 'work' ? Infinity : WATCH_ROWS)))
    useDock.setState({ layout: 'work', rows: needed });
}

/** Gives the terminal's rows back to the picture. */
export function makeRoomForStory(): void {
  const { layout, height, step } = useDock.getState();
  revealPicture();
  if (height !== null) return;
  if (choice.layout === 'work' && choice.height === null) remember('watch', null);
  if (layout === 'watch') arrange({});
  else if (!step) arrange({ layout: 'watch', rows: null });
  else arrange({ layout: step.layout, rows: step.holdsRows ? step.rows : STEP_STORY_ROWS });
}

/** Gives the room of the tabs and of a phone's sheet to a followed request. Returns a function that takes it back. */
export function yieldToRequest(): () => void {
  const { sheetUp } = useDock.getState();
  useDock.setState({ isYielding: true, sheetUp: false });
  revealPicture();
  return () => useDock.setState((state) => ({ isYielding: false, sheetUp: state.sheetUp || sheetUp }));
}

/** Brings a terminal into sight: that of `host`, or else the current one. */
export function showTerminal(host?: string | null): void {
  const { sideBySide, tab } = useDock.getState();
  const staysOpen = sideBySide && matchMedia(WIDE).matches;
  showTab(staysOpen ? tab : 'terminal');
  useDock.setState({ sheet: 'terminal', ...(host && { terminalHost: host }) });
  reveal('#terminal', 'nearest');
}

/** In a single column, a learner would lose their place in the lesson's text. */
function revealPicture(): void {
  if (!(useDock.getState().step && isPhoneNow())) reveal('main', 'start');
}

/** On a page that scrolls, brings a part into the window once it has been laid out. */
function reveal(selector: string, block: ScrollLogicalPosition): void {
  if (matchMedia(SCROLLING).matches)
    requestAnimationFrame(() => document.querySelector(selector)?.scrollIntoView({ block }));
}

/** Below this height, Work has a compact caption and time bar. */
export const SHORT_WINDOW = 820;

export function showTab(tab: DockTab): void {
  useDock.setState({ tab, terminalFolded: false, isYielding: false });
}

function savedChoice(): LayoutChoice {
  const layout = readSetting(LAYOUT_SETTING);
  if (layout !== 'watch' && layout !== 'work') return { layout: 'watch', height: null };
  const height = Number(readSetting(HEIGHT_SETTING));
  return { layout, height: height > 0 ? height : null };
}
