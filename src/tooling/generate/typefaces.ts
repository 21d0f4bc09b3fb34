/**
 * Drops the light weights and the ligatures from the two typefaces, which share the line with the code of the first
 * picture. They keep all their characters.
 */
import { readFileSync } from 'node:fs';
import subsetFont from 'subset-font';
import type { GeneratedBinary } from './generated-file.ts';

/** `fonts.css` declares the same range. The page stops at 700, but a lower end would round the bold letters anew. */
const WEIGHTS = { min: 400, max: 800 };
/** The font for code loses its ligatures (`calt`), which are off everywhere. */
const CODE_FEATURES = ['ccmp', 'locl', 'mark', 'mkmk', 'kern'];

export const TEXT_FONT = 'src/ui/look/typefaces/atkinson-hyperlegible-next.woff2';
export const CODE_FONT = 'src/ui/look/typefaces/jetbrains-mono.woff2';

async function cut(name: string, path: string, features: { keepFeatures?: string[] } = {}): Promise<GeneratedBinary> {
  const font = readFileSync(`node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`);
  const everyCharacter = Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code))
    .filter((one) => one.isWellFormed())
    .join('');
  const options = { targetFormat: 'woff2', variationAxes: { wght: WEIGHTS }, ...features } as const;
  return { path, bytes: await subsetFont(font, everyCharacter, options) };
}

export async function generate(): Promise<GeneratedBinary[]> {
  return [
    await cut('atkinson-hyperlegible-next', TEXT_FONT),
    await cut('jetbrains-mono', CODE_FONT, { keepFeatures: CODE_FEATURES }),
  ];
}
