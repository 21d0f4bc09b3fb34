/** Whether somebody is being shown around, and whether that is still to be offered: once, to who opens the page the first time. */
import { create } from 'zustand';
import { readSetting, usePanels, writeSetting } from './panels.ts';

const setting = 'swarmscope.tour';

interface TourState {
  /** The stop that is shown; null: nobody is being shown around. */
  stop: number | null;
  isOffered: boolean;
}

export const useTour = create<TourState>()(() => ({ stop: null, isOffered: readSetting(setting) === null }));

export function beginTour(): void {
  writeSetting(setting, 'taken');
  usePanels.getState().set({ dialog: null, projector: false });
  useTour.setState({ stop: 0, isOffered: false });
}

/** The offer has been seen: the next visit does without. */
export function noteOffer(): void {
  writeSetting(setting, 'offered');
}

export function endTour(): void {
  useTour.setState({ stop: null });
}
