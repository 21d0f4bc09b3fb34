/** The caption's subject. The picture highlights it, so the two always agree. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

interface Headline {
  /** Names are never translated, so a view looks its own up in these. */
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
