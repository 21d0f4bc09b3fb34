/** Turns TypeScript into JavaScript for the guest, in which that would count as an endless loop. */
import { transform } from 'sucrase';
import * as v from 'valibot';
import type { Transpiled, TranspileSettings } from '../bridge.ts';

const FLAGS = [
  'toCommonJs',
  'keepUnusedImports',
  'disableESTransforms',
  'enableLegacyTypeScriptModuleInterop',
] as const;
const SETTINGS: v.GenericSchema<unknown, Partial<Record<keyof TranspileSettings, boolean>>> = v.object(
  v.entriesFromList(FLAGS, v.optional(v.boolean(), false)),
);

export function transpile(settings: string, source: string): Transpiled {
  const { toCommonJs, ...options } = v.parse(SETTINGS, JSON.parse(settings));
  try {
    return {
      code: transform(source, { ...options, transforms: toCommonJs ? ['typescript', 'imports'] : ['typescript'] }).code,
    };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { error: error.message };
  }
}

/** Returns all that a TypeScript file can be compiled to. */
export function everyTranspilation(source: string): string[] {
  return Array.from({ length: 2 ** FLAGS.length }, (_, bits) => {
    const settings = Object.fromEntries(FLAGS.map((flag, index) => [flag, (bits & (1 << index)) !== 0]));
    return transpile(JSON.stringify(settings), source);
  }).flatMap((result) => ('code' in result ? result.code : []));
}
