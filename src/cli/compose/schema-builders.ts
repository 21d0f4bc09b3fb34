/** The forms that rules for compose files are written in, whichever their version. */
import type { Rule, TypeName } from './validate.ts';

/** Rules by the key that they are for. */
export type Properties = Record<string, Rule>;

/** What needs no looking at. */
export const anything: Rule = {};

/** A value of one of these types. */
export function type(...types: TypeName[]): Rule {
  return { types };
}

/** A mapping with these keys and no others. */
export function closed(properties: Properties, rest: Partial<Rule> = {}): Rule {
  return { types: ['object'], properties, closed: true, ...rest };
}

/** A mapping that may have other keys, too. */
export function open(properties: Properties): Rule {
  return { types: ['object'], properties };
}

/** A list of such items. */
export function listOf(items: Rule, rest: Partial<Rule> = {}): Rule {
  return { types: ['array'], items, ...rest };
}

/** A mapping with such values under all keys that match. */
export function keyed(pattern: RegExp, rule: Rule, rest: Partial<Rule> = {}): Rule {
  return { types: ['object'], patterns: [{ pattern, rule }], ...rest };
}
