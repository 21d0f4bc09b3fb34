/**
 * Substitutes variables in the strings of a stack file: `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME-default}`,
 * `${NAME:?error}`, `${NAME?error}`, and `$$` for a dollar sign.
 * Source: `cli: cli/compose/template/template.go`.
 */
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';

/** Looks up a variable; undefined if there is none. */
export type Lookup = (name: string) => string | undefined;

const variable = /\$(?:(\$)|([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)|\{([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)\}|)/gi;

const unbraced = /\$(?:(\$)|([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)|)/gi;

/** Substitutes the variables. The error message is the malformed text, or the error of a required variable. */
export function substitute(text: string, lookup: Lookup): ParseResult<string> {
  let problem: string | null = null;
  // After the last closing brace no `${` is closed: looking for its end from each of them would take quadratic time.
  const end = text.lastIndexOf('}') + 1;
  const fill = (_match: string, dollar?: string, named?: string, braced?: string): string => {
    if (dollar !== undefined) return dollar;
    const substitution = named ?? braced;
    if (substitution === undefined) {
      problem = text;
      return '';
    }
    const value = substituted(substitution, lookup);
    // As in Docker, a later valid variable clears the error of an earlier one.
    problem = value.ok ? null : value.message;
    return value.ok ? value.value : '';
  };
  const head = text.slice(0, end).replace(variable, fill);
  // The shorter expression has no group for a braced name, so its third argument is the offset.
  const tail = text
    .slice(end)
    .replace(unbraced, (match, dollar?: string, named?: string) => fill(match, dollar, named));
  const result = head + tail;
  return problem === null ? parsed(result) : unparsable(problem);
}

/** The separators, in the order that Docker tries them. */
const separators = [':-', '-', ':?', '?'] as const;

function substituted(substitution: string, lookup: Lookup): ParseResult<string> {
  const separator = separators.find((sign) => substitution.includes(sign));
  if (separator === undefined) return parsed(lookup(substitution) ?? '');
  const at = substitution.indexOf(separator);
  const [name, rest] = [substitution.slice(0, at), substitution.slice(at + separator.length)];
  const value = lookup(name);
  const isMissing = value === undefined || (separator.startsWith(':') && value === '');
  if (!isMissing) return parsed(value);
  if (separator.endsWith('-')) return parsed(rest);
  return unparsable(`required variable ${name} is missing a value: ${rest}`);
}
