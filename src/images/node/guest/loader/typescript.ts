/** Strips the types of a TypeScript file, and keeps its lines. Like Node.js, it refuses syntax that would need new code. */

import { transform } from 'sucrase';
import { coded } from '../core/errors.ts';
import { gap } from '../gaps.ts';

const NEEDS_CODE: Readonly<Record<string, RegExp>> = {
  enum: /^\s*(export\s+)?(const\s+)?enum\s+\w+\s*\{/m,
  'parameter property': /^\s*constructor\s*\(([^)]*,)?\s*(private|protected|public|readonly)\s+\w/m,
};

export default function stripTypes(file: string, text: string): string {
  for (const [what, pattern] of Object.entries(NEEDS_CODE)) {
    const message = `${file}: TypeScript ${what} is not supported in strip-only mode`;
    if (pattern.test(text)) throw coded('ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX', message, SyntaxError);
  }
  if (/^(export\s+)?namespace\s+\w+\s*\{/m.test(text)) gap('a namespace of TypeScript');
  try {
    return transform(text, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true }).code;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw coded('ERR_INVALID_TYPESCRIPT_SYNTAX', `${file}: ${error.message}`, SyntaxError);
  }
}
