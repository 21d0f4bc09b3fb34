/** The tree of a jq program, as `parser.ts` reads it and `machine.ts` runs it. Source: jq(1), version 1.6. */
import type { Json } from './values.ts';

export type Filter =
  | { kind: 'identity' }
  | { kind: 'literal'; value: Json }
  /** A string with `\(...)` in it; `format` writes what is put in. */
  | { kind: 'text'; format: string; parts: (string | Filter)[] }
  | { kind: 'format' | 'variable' | 'break'; name: string }
  | { kind: 'index'; of: Filter; key: Filter }
  | { kind: 'slice'; of: Filter; from: Filter | null; to: Filter | null }
  | { kind: 'each' | 'negate'; of: Filter }
  | { kind: 'try'; body: Filter; handler: Filter | null }
  | { kind: 'array'; of: Filter | null }
  | { kind: 'object'; entries: { key: Filter; value: Filter }[] }
  | { kind: 'pipe' | 'comma' | 'and' | 'or' | 'alternative'; left: Filter; right: Filter }
  | { kind: 'arithmetic'; operator: string; left: Filter; right: Filter }
  /** `=`, `|=`, and with an operator of its own `+=` and the like. */
  | { kind: 'assignment'; operator: string; left: Filter; right: Filter }
  | { kind: 'if'; test: Filter; then: Filter; otherwise: Filter }
  | { kind: 'bind'; source: Filter; patterns: Pattern[]; body: Filter }
  | { kind: 'reduce'; source: Filter; patterns: Pattern[]; start: Filter; update: Filter }
  | { kind: 'foreach'; source: Filter; patterns: Pattern[]; start: Filter; update: Filter; extract: Filter | null }
  | { kind: 'define'; definition: Definition; body: Filter }
  | { kind: 'label'; name: string; body: Filter }
  /** `name` holds the number of arguments, too: `map/1`. */
  | { kind: 'call'; name: string; args: Filter[] };

/** `def name(parameters): body;`. A parameter with `$` in front is a value as well as a filter. */
export interface Definition {
  name: string;
  parameters: string[];
  body: Filter;
}

/** The destructuring pattern between `as` and `|`. */
export type Pattern =
  | { kind: 'variable'; name: string }
  | { kind: 'array'; items: Pattern[] }
  | { kind: 'object'; entries: { key: Filter; variable: string | null; value: Pattern | null }[] };

export const identity: Filter = { kind: 'identity' };

/** The variables that a pattern sets. */
export function variablesOf(pattern: Pattern): string[] {
  if (pattern.kind === 'variable') return [pattern.name];
  if (pattern.kind === 'array') return pattern.items.flatMap(variablesOf);
  return pattern.entries.flatMap(({ variable, value }) => [
    ...(variable === null ? [] : [variable]),
    ...(value ? variablesOf(value) : []),
  ]);
}
