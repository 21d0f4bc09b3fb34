/** The state of the tour. */

import { create } from 'zustand';
import { closeDialog } from './dialog.ts';
import { changeSettings } from './settings.ts';

interface TourState {
  /** The current stop; null while no tour is running. */
  stop: number | null;
}

export const useTour = create<TourState>()(() => ({ stop: null }));

export function beginTour(): void {
  closeDialog();
  changeSettings({ presentationMode: false });
  useTour.setState({ stop: 0 });
}

export function endTour(): void {
  useTour.setState({ stop: null });
}
