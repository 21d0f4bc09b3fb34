/** Shares the words of the caption's headline, so that the views can highlight the objects that it names. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

interface Headline {
  /** The headline's words. Object names are never translated, so a view can look them up here. */
  words: readonly string[];
  /** It states a problem. */
  isAlarming: boolean;
}

const NO_HEADLINE: Headline = { words: [], isAlarming: false };

export const useHeadline = create<Headline>()(() => NO_HEADLINE);

/** Publishes a headline for as long as it is shown. */
export function usePublishedHeadline(text: string, isAlarming = false): void {
  useLayoutEffect(() => {
    useHeadline.setState({ words: text.match(/\w(?:[\w.-]*\w)?/g) ?? [], isAlarming });
    return () => useHeadline.setState(NO_HEADLINE);
  }, [text, isAlarming]);
}
