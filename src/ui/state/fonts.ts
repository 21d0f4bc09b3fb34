/** The two typefaces, fetched after the first picture, which is there sooner in whatever typeface the machine has. */

import { fontMono, fontUi } from '../look/palette.ts';
import { firstPaint } from './first-paint.ts';

/** The first of each list only: asking for those that stand in, too, fails at once on a machine that lacks one of them. */
const wanted = [fontUi, fontMono].map((families) => `16px ${families.split(',')[0]}`);

/** Resolves when the typefaces are there, or cannot be had: without them everything works, too. */
export const fontsLoaded: Promise<void> = (async () => {
  await firstPaint;
  await import('../look/fonts.css');
  await Promise.all(wanted.map((font) => document.fonts.load(font)));
})().catch(() => undefined);
