/**
 * The area below the picture: its layout, its tabs, the timeline, and a phone's sheet. The page holds still, so only the
 * user and a lesson's step change the layout. The exceptions are the first typed command, and output that a step has no rows for.
 */

import { create } from 'zustand';
import { WIDE } from './breakpoints.ts';
import { readSetting, writeSetting } from './settings.ts';

/** Watch gives the room to the picture. Work shares it with the terminal. */
export type Layout = 'watch' | 'work';

export type DockTab = 'terminal' | 'editor' | 'browser';

export interface DockState {
  layout: Layout;
  /** The height chosen with the divider, in pixels; null for the layout's own. */
  height: number | null;
  /** The terminal's rows in a lesson's step; null once the user has chosen the layout. */
  stepRows: number | null;
  /** Longer output scrolls, and does not add to `stepRows`. */
  holdsRows: boolean;
  /** Only the tabs are shown. */
  terminalFolded: boolean;
  terminalHost: string | null;
  tab: DockTab;
  /** On a wide window, the terminal stays in sight beside the editor or the Browser. */
  sideBySide: boolean;
  /** The timeline's lanes are open below the scrubber. */
  timelineOpen: boolean;
  /** The panel that a phone shows below the picture. */
  sheet: 'inspector' | 'terminal' | 'lesson' | 'compare';
  sheetUp: boolean;
}

type LayoutChoice = Pick<DockState, 'layout' | 'height'>;

const LAYOUT_SETTING = 'swarmscope.layout';
const HEIGHT_SETTING = 'swarmscope.dock-height';

/** Null until the user has chosen a layout or typed a command. */
let choice = savedChoice();

/** Returns the user's own layout, which comes back when a lesson ends. */
const chosenLayout = (): LayoutChoice => choice ?? { layout: 'watch', height: null };

export const useDock = create<DockState>()(() => ({
  ...chosenLayout(),
  stepRows: null,
  holdsRows: false,
  terminalFolded: false,
  terminalHost: null,
  tab: 'terminal',
  sideBySide: false,
  timelineOpen: false,
  sheet: 'inspector',
  sheetUp: false,
}));

/** The editor and the Browser are of no use in a few rows, so they are always shown in Work. */
export const shownLayout = ({ layout, tab, terminalFolded }: DockState): Layout =>
  terminalFolded ? 'watch' : tab === 'terminal' ? layout : 'work';

/** Changes the layout on the user's request, and remembers it for the next visit. */
export function chooseLayout(layout: Layout, height: number | null = null): void {
  choice = { layout, height };
  writeSetting(LAYOUT_SETTING, layout);
  writeSetting(HEIGHT_SETTING, String(height ?? ''));
  useDock.setState({
    ...choice,
    stepRows: null,
    terminalFolded: false,
    ...(layout === 'watch' && { tab: 'terminal' }),
  });
}

/** Shows the layout of a lesson's step without remembering it. Null brings back the user's own. */
export function setStepLayout(step: { layout: Layout; stepRows: number; holdsRows: boolean } | null): void {
  const own = chosenLayout();
  if (!step) return useDock.setState({ ...own, stepRows: null, terminalFolded: false });
  const height = step.layout === own.layout ? own.height : null;
  useDock.setState({ ...step, height, terminalFolded: step.layout === 'watch' });
}

/** In a lesson, the terminal grows to show a command with its output. Only the next step shrinks it. */
export function noteOutputRows(rows: number): void {
  const { stepRows, holdsRows } = useDock.getState();
  if (stepRows !== null && !holdsRows && rows > stepRows) useDock.setState({ stepRows: rows });
}

/** A typed command switches to Work, unless the user has chosen the layout that is shown. */
export function noteTypedCommand(): void {
  const { stepRows, holdsRows } = useDock.getState();
  if (stepRows !== null) setStepLayout({ layout: 'work', stepRows, holdsRows });
  else if (choice === null) chooseLayout('work');
}

/** Brings a terminal into sight: that of `host`, or else the current one. */
export function showTerminal(host?: string | null): void {
  const { sideBySide, tab } = useDock.getState();
  const staysOpen = sideBySide && matchMedia(WIDE).matches;
  showTab(staysOpen ? tab : 'terminal');
  useDock.setState({ sheet: 'terminal', ...(host && { terminalHost: host }) });
}

export const timelineHeight = (windowHeight: number): number => Math.min(200, Math.max(160, windowHeight * 0.22));

/** Below this height, the timeline and the tabs take turns. */
export const SHORT_WINDOW = 820;

export function showTab(tab: DockTab): void {
  useDock.setState({ tab, terminalFolded: false, ...(innerHeight < SHORT_WINDOW && { timelineOpen: false }) });
}

function savedChoice(): LayoutChoice | null {
  const layout = readSetting(LAYOUT_SETTING);
  if (layout !== 'watch' && layout !== 'work') return null;
  const height = Number(readSetting(HEIGHT_SETTING));
  return { layout, height: height > 0 ? height : null };
}
