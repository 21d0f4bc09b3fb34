/** Builders for the schema rules of all Compose file versions. */
import type { Rule, TypeName } from './validate.ts';

/** Rules by property name. */
export type Properties = Record<string, Rule>;

/** A rule that accepts any value. */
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

/** A mapping whose matching keys all have values that follow `rule`. */
export function keyed(pattern: RegExp, rule: Rule, rest: Partial<Rule> = {}): Rule {
  return { types: ['object'], patterns: [{ pattern, rule }], ...rest };
}
