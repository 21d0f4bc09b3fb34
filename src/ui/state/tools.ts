/**
 * What is in the hand on the stage: a tool that stays until it is put away, and the gesture that is under way. A gesture does nothing until it ends;
 * what it would do is said in words meanwhile.
 */

import { create } from 'zustand';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Point, View } from './geometry.ts';

export type Tool = 'scissors' | 'lasso';

export type Gesture =
  /** A machine's plug is pulled. `socket`: where it belongs. */
  | { kind: 'cable'; machine: string; socket: Point; at: Point; out: boolean; wasOut: boolean; words: string }
  /** The link of two machines is pulled at its middle. */
  | { kind: 'link'; ends: readonly [string, string]; at: Point; out: boolean; wasOut: boolean; words: string }
  | { kind: 'scissors'; path: readonly Point[]; islands: readonly Island[] }
  | { kind: 'lasso'; path: readonly Point[]; refs: readonly ObjectRef[] };

/** The map as a whole. */
export const wholeView: View = { k: 1, x: 0, y: 0 };

/** Whose links the panel is about; `to` null: those to all others. */
export interface LinkChoice {
  from: string;
  to: string | null;
}

export interface ToolState {
  tool: Tool | null;
  gesture: Gesture | null;
  /** The link under the pointer, to be shown. */
  nearLink: readonly [string, string] | null;
  link: LinkChoice | null;
  /** The map is zoomed in, and this shows it whole again. */
  showAll: (() => void) | null;
  /** What is seen of the map, and how to see something else. */
  view: View;
  move: { showAll(): void; zoomBy(factor: number): void; moveTo(x: number, y: number): void } | null;
  set(change: Partial<Omit<ToolState, 'set'>>): void;
}

export const useTools = create<ToolState>()((set) => ({
  tool: null,
  gesture: null,
  nearLink: null,
  link: null,
  showAll: null,
  view: wholeView,
  move: null,
  set: (change) => set(change),
}));

/** Takes a tool into the hand, or puts it away. */
export function toggleTool(tool: Tool): void {
  const { tool: held, set } = useTools.getState();
  set({ tool: held === tool ? null : tool, gesture: null });
}

/** Machines that reach each other. */
export interface Island {
  /** `A`, `B` ...: the same letter is on the stage. */
  letter: string;
  machines: readonly string[];
  verdict: string;
  /** A majority of the managers is here. */
  hasQuorum: boolean;
}
