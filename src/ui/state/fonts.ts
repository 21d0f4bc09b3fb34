/** Loads the two web fonts. Until they arrive, the page uses the system's fonts. */

import { fontMono, fontUi } from '../look/palette.ts';

/** Only the first family of each list is requested, because a missing fallback font would make the request fail. */
const fontSpecs = [fontUi, fontMono].map((families) => `16px ${families.split(',')[0]}`);

let loading: Promise<unknown> | null = null;

/** Resolves when the fonts have loaded or failed to load; the page works without them. */
export function loadFonts(): Promise<unknown> {
  loading ??= Promise.allSettled(fontSpecs.map((font) => document.fonts.load(font)));
  return loading;
}

const FONT_TIMEOUT_MS = 2000;

/** Waits for the fonts, but gives up on a download that hangs. */
export const fontsOrFallback = (): Promise<unknown> =>
  Promise.race([loadFonts(), new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS))]);

export const hasFonts = (): boolean => fontSpecs.every((font) => document.fonts.check(font));
