/** `envsubst` substitutes environment variables in its input. Source: GNU gettext manual. */

import { readAll } from '../os/line-reader.ts';
import type { Program } from '../process.ts';
import { INTERRUPTED } from './tool-input.ts';

const VARIABLE = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g;

/** An operand names the only variables that are meant: `envsubst '$HOST $PORT'`. */
export const envsubst: Program = async (process) => {
  const text = await readAll(process.stdin, process.signal);
  if (process.signal.aborted) return INTERRUPTED;
  const names = (given: string): string[] => [...given.matchAll(VARIABLE)].map((found) => found[1] ?? found[2]!);
  const [first, second] = process.args;
  if (first === '-v' || first === '--variables') {
    process.stdout.write(
      names(second ?? '')
        .map((name) => `${name}\n`)
        .join(''),
    );
    return 0;
  }
  const meant = first === undefined ? null : new Set(names(first));
  process.stdout.write(
    text.replace(VARIABLE, (all, braced: string | undefined, plain: string | undefined) => {
      const name = braced ?? plain!;
      return !meant || meant.has(name) ? (process.env.get(name) ?? '') : all;
    }),
  );
  return 0;
};
