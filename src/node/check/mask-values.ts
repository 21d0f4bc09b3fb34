/** Keeps the values of the user's variables and secrets out of a text that goes into a CI log. */

/** Shorter values and small numbers are also the report's own words and figures. */
const HARMLESS = /^(.{0,3}|\d{4}|true|false|node\d+)$/is;

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** A short value inside a longer word is a coincidence. */
const patternOf = (value: string): string =>
  value.length >= 8 ? escaped(value) : `(?<![a-z0-9])${escaped(value)}(?![a-z0-9])`;

/**
 * `names` gives the text that replaces each value. A value that `published` spells out is left alone: if a service and a
 * database user are both called `shop`, the report must still name the service.
 */
export function masker(names: ReadonlyMap<string, string>, published: string): (text: string) => string {
  const values = [...names.keys()]
    .filter((value) => !HARMLESS.test(value) && !new RegExp(patternOf(value)).test(published))
    .sort((a, b) => b.length - a.length);
  if (values.length === 0) return (text) => text;
  // Host names and some errors are in lower case.
  const byLowerCase = new Map(values.map((value) => [value.toLowerCase(), names.get(value)!]));
  const pattern = new RegExp(values.map(patternOf).join('|'), 'gi');
  return (text) => text.replace(pattern, (value) => byLowerCase.get(value.toLowerCase()) ?? '***');
}
