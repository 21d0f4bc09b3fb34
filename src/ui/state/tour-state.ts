/** The state of the tour. It is offered during the first visit only. */
import { create } from 'zustand';
import { readSetting, usePanels, writeSetting } from './panels.ts';

const setting = 'swarmscope.tour';

interface TourState {
  /** The current stop; null while no tour is running. */
  stop: number | null;
  isOffered: boolean;
}

export const useTour = create<TourState>()(() => ({ stop: null, isOffered: readSetting(setting) === null }));

export function beginTour(): void {
  writeSetting(setting, 'taken');
  usePanels.getState().set({ dialog: null, presentationMode: false });
  useTour.setState({ stop: 0, isOffered: false });
}

/** Records that the offer was seen, so that the next visit omits it. */
export function noteOffer(): void {
  writeSetting(setting, 'offered');
}

export function endTour(): void {
  useTour.setState({ stop: null });
}
