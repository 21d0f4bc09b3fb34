/** The objects that a lesson makes stand out in the picture, by name. */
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

/** A lesson's step brings a new text, so no name has the pointer. */
export const spotlightStep = (names: readonly string[]): void => useSpotlight.setState({ names, pointed: null });
