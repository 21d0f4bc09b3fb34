/** The state of the tour. */
import { create } from 'zustand';
import { usePanels } from './panels.ts';

interface TourState {
  /** The current stop; null while no tour is running. */
  stop: number | null;
}

export const useTour = create<TourState>()(() => ({ stop: null }));

export function beginTour(): void {
  usePanels.getState().set({ dialog: null, presentationMode: false });
  useTour.setState({ stop: 0 });
}

export function endTour(): void {
  useTour.setState({ stop: null });
}
