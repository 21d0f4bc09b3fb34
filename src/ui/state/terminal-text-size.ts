/** Stores the scale of the terminal's text, separately for the dock and for presentation mode. */
import { create } from 'zustand';
import { useProjectedTerminal } from './projected-terminal.ts';
import { readSetting, writeSetting } from './settings.ts';

export const TEXT_FACTORS = [0.85, 1, 1.25, 1.5, 2];
const SETTINGS = { docked: 'swarmscope.terminal-text', projected: 'swarmscope.projected-terminal-text' } as const;
type Placement = keyof typeof SETTINGS;

const saved = (placement: Placement): number =>
  TEXT_FACTORS.find((factor) => String(factor) === readSetting(SETTINGS[placement])) ?? 1;

export const useTerminalTextSize = create<Record<Placement, number>>()(() => ({
  docked: saved('docked'),
  projected: saved('projected'),
}));

/** Returns where the terminal is now. */
export const terminalPlacement = (): Placement => (useProjectedTerminal.getState().isShown ? 'projected' : 'docked');

/** Makes the text of the terminal on screen one size larger or smaller. */
export function changeTerminalTextSize(by: 1 | -1): void {
  const factor = TEXT_FACTORS[TEXT_FACTORS.indexOf(useTerminalTextSize.getState()[terminalPlacement()]) + by];
  if (factor !== undefined) setTerminalTextSize(factor);
}

export function setTerminalTextSize(factor: number): void {
  writeSetting(SETTINGS[terminalPlacement()], String(factor));
  useTerminalTextSize.setState({ [terminalPlacement()]: factor });
}
