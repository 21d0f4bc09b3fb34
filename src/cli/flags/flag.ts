/**
 * The definition of a flag: its names, its parser and its help text. Flags are constants beside their command, and
 * `ParsedFlags` holds the values from one command line.
 * Source: `spf13/pflag: flag.go` (`Flag`, `Value`).
 */
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';

/** The result of parsing a flag's value. An error is printed after `invalid argument "x" for "--flag" flag: `. */
export { type ParseResult, parsed, unparsable };

/** Turns one text into a value. */
export type Parse<T> = (text: string) => ParseResult<T>;

export interface Flag<T> {
  /** Without dashes. */
  readonly name: string;
  /** One letter, without dash. */
  readonly shorthand?: string;
  /** Word for the value in the help: `string`, `list`, `duration`; empty for switches. */
  readonly valueWord: string;
  readonly description: string;
  /** Value when the flag is not given. */
  readonly default: T;
  /** As the help shows it in `(default ...)`, quotes included; empty = not shown. */
  readonly defaultText: string;
  /** The implied value when none is given (`true` for booleans). If absent, a value is required. */
  readonly noValueText?: string;
  /** Not shown in the help. */
  readonly hidden?: boolean;
  /** Values offered by Tab completion. */
  readonly values?: readonly string[];
  /** Takes one occurrence. `previous` is what earlier occurrences made, undefined for the first: lists append to it. */
  accept(text: string, previous: T | undefined): ParseResult<T>;
}

/** The options common to all flag types. */
export interface FlagOptions<T> {
  name: string;
  shorthand?: string;
  description: string;
  default?: T;
  /** Overrides what the help shows in `(default ...)`. */
  defaultText?: string;
  hidden?: boolean;
  values?: readonly string[];
}

/** Defines a flag with a custom type name and parser, whose last occurrence wins. Use it to add value types. */
export function valueFlag<T>(options: FlagOptions<T> & { valueWord: string; default: T; parse: Parse<T> }): Flag<T> {
  const { parse, ...rest } = options;
  return { defaultText: '', ...rest, accept: (text) => parse(text) };
}

/** A flag that can be repeated; every occurrence adds one item. The order is that of the command line. */
export function listFlag<T>(
  options: FlagOptions<readonly T[]> & { valueWord?: string; parse: Parse<T> },
): Flag<readonly T[]> {
  const { parse, ...rest } = options;
  return {
    valueWord: 'list',
    defaultText: '',
    default: [],
    ...rest,
    accept(text, previous) {
      const item = parse(text);
      if (!item.ok) return item;
      // `previous` belongs to this command line, so it is safe to mutate.
      const list = (previous as T[] | undefined) ?? [];
      list.push(item.value);
      return parsed(list);
    },
  };
}
