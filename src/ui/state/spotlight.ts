/** Stores the names of the objects that a lesson highlights in the views. */
import { create } from 'zustand';

interface SpotlightState {
  /** The objects that the step is about. */
  names: readonly string[];
  /** The name in the text that has the pointer or the focus. */
  pointed: string | null;
}

export const useSpotlight = create<SpotlightState>()(() => ({ names: [], pointed: null }));

export const spotlightObjects = (names: readonly string[]): void => useSpotlight.setState({ names });
export const pointAtName = (pointed: string | null): void => useSpotlight.setState({ pointed });

/** Highlights a new step's objects. It clears `pointed`, because the text under the pointer is replaced. */
export const spotlightStep = (names: readonly string[]): void => useSpotlight.setState({ names, pointed: null });
