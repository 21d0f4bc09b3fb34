/** The state of the large terminal that is shown in presentation mode and in an embedded scene (a scripted demo). */
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';

interface ProjectedTerminalState {
  /** The page's terminal is the projected one. */
  isShown: boolean;
  /** The speaker has opened the prompt. */
  isTyping: boolean;
  /** The host of each command that a scene's step has printed. With null, the last command is shown. */
  stepHosts: readonly string[] | null;
  /** The lines of output that contain this text prove the answer of a scene's step. */
  proof: string | null;
  /** The height of the rows that are shown, in pixels. */
  height: number;
  /** The lines of output above and below them that are left out. */
  earlier: number;
  more: number;
}

export const useProjectedTerminal = create<ProjectedTerminalState>()(() => ({
  isShown: false,
  isTyping: false,
  stepHosts: null,
  proof: null,
  height: 0,
  earlier: 0,
  more: 0,
}));

/** Returns the font size in pixels: 18 at 1024x768, and 29 at 1920x1080. */
export const projectedFontSize = (): number => Math.round(Math.max(13, Math.min(innerWidth / 56, innerHeight / 37)));

export const beginProjecting = (): void => useProjectedTerminal.setState({ isShown: true });
export const endProjecting = (): void => useProjectedTerminal.setState({ isShown: false, isTyping: false, height: 0 });

export function projectStep(stepHosts: readonly string[] | null, proof: string | null): void {
  useProjectedTerminal.setState({ stepHosts, proof });
}

export function noteProjectedRows(rows: Pick<ProjectedTerminalState, 'height' | 'earlier' | 'more'>): void {
  const { height, earlier, more } = useProjectedTerminal.getState();
  if (!shallow(rows, { height, earlier, more })) useProjectedTerminal.setState(rows);
}

export const openPrompt = (): void => useProjectedTerminal.setState({ isTyping: true });

/** Gives the keys back to the presentation. */
export function stopTyping(): void {
  if (!useProjectedTerminal.getState().isTyping) return;
  useProjectedTerminal.setState({ isTyping: false });
  document.querySelector<HTMLElement>('#terminal :focus')?.blur();
}
