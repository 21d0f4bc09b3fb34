/** Loads the two web fonts after the first paint, which uses the system's fonts. */

import { fontMono, fontUi } from '../look/palette.ts';
import { firstPaint } from './first-paint.ts';

/** Only the first family of each list is requested, because a missing fallback font would make the request fail. */
const wanted = [fontUi, fontMono].map((families) => `16px ${families.split(',')[0]}`);

/** Resolves when the fonts have loaded or failed to load; the page works without them. */
export const fontsLoaded: Promise<void> = (async () => {
  await firstPaint;
  await import('../look/fonts.css');
  await Promise.all(wanted.map((font) => document.fonts.load(font)));
})().catch(() => undefined);
