/** Turns TypeScript into JavaScript for the guest, in which that would count as an endless loop. */
import { transform } from 'sucrase';
import * as v from 'valibot';
import type { Transpiled, TranspileSettings } from '../bridge.ts';

const SETTINGS: v.GenericSchema<unknown, Partial<Record<keyof TranspileSettings, boolean>>> = v.object(
  v.entriesFromList(
    ['toCommonJs', 'keepUnusedImports', 'disableESTransforms', 'enableLegacyTypeScriptModuleInterop'],
    v.optional(v.boolean(), false),
  ),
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
