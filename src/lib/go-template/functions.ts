/**
 * The functions templates can call: Go's own, and those docker adds (`json`, `join`, `lower`, `upper`, `title`, `split`,
 * `truncate`, `pad`). In the header of a table docker's functions pass their first argument through.
 * Source: Go `text/template: funcs.go`, `docker/cli: templates/templates.go`.
 */

import { byteLength } from '../text/bytes.ts';
import { toJson } from './go-json.ts';
import { printValue, sprint } from './go-print.ts';
import { sprintf } from './go-printf.ts';
import {
  boolValue,
  elementsOf,
  entriesOf,
  fieldValue,
  type GoValue,
  goString,
  indirect,
  intValue,
  isTrue,
  type MaybeValue,
  sliceOf,
  stringValue,
  typeName,
  unwrapInterface,
} from './go-value.ts';

/** A template function: its fixed parameter types, whether it is variadic, and its implementation. */
export interface TemplateFunction {
  parameters: readonly ('any' | 'string' | 'int' | '[]string')[];
  variadic?: boolean;
  /** `words` holds the source text of the arguments. It reports an error with `failCall`. */
  call(args: readonly MaybeValue[], words: readonly string[]): MaybeValue;
}

export type TemplateFunctions = Readonly<Record<string, TemplateFunction>>;

/** The error that a function returns in Go. The executor adds the function's name and its position. */
export class FunctionError extends Error {}

export function failCall(message: string): never {
  throw new FunctionError(message);
}

/** Go's built-in functions. `and` and `or` are evaluated by the executor, which may skip arguments. */
export const builtins: TemplateFunctions = {
  and: { parameters: ['any'], variadic: true, call: ([first]) => first ?? null },
  or: { parameters: ['any'], variadic: true, call: ([first]) => first ?? null },
  not: { parameters: ['any'], call: ([value]) => boolValue(!isTrue(value ?? null)) },
  len: { parameters: ['any'], call: ([value]) => length(value ?? null) },
  index: { parameters: ['any'], variadic: true, call: ([item, ...keys]) => index(item ?? null, keys) },
  slice: { parameters: ['any'], variadic: true, call: ([item, ...bounds]) => slice(item ?? null, bounds) },
  call: { parameters: ['any'], variadic: true, call: ([value], [word]) => call(value ?? null, word ?? '') },
  print: text((args) => sprint(args)),
  println: text((args) => `${args.map((arg) => printValue(arg)).join(' ')}\n`),
  printf: {
    parameters: ['string'],
    variadic: true,
    call: ([format, ...args]) => stringValue(sprintf(textOf(format), args)),
  },
  html: text((args) => escapeHtml(sprint(args))),
  js: text((args) => escapeJs(sprint(args))),
  urlquery: text((args) => escapeQuery(sprint(args))),
  eq: { parameters: ['any'], variadic: true, call: ([first, ...rest]) => equalsAny(first ?? null, rest) },
  ne: compare((a, b) => !equals(a, b)),
  lt: compare(less),
  le: compare((a, b) => less(a, b) || equals(a, b)),
  gt: compare((a, b) => !less(a, b) && !equals(a, b)),
  ge: compare((a, b) => !less(a, b)),
};

/** The functions available in table rows and in `inspect`. */
export const dockerFunctions: TemplateFunctions = {
  ...builtins,
  json: { parameters: ['any'], call: ([value]) => stringValue(toJson(value ?? null)) },
  join: {
    parameters: ['[]string', 'string'],
    call: ([list, separator]) => stringValue(textsOf(list ?? null).join(textOf(separator))),
  },
  split: {
    parameters: ['string', 'string'],
    call: ([value, separator]) => ({ type: sliceOf(goString), value: textOf(value).split(textOf(separator)) }),
  },
  title: { parameters: ['string'], call: ([value]) => stringValue(titleCase(textOf(value))) },
  lower: { parameters: ['string'], call: ([value]) => stringValue(textOf(value).toLowerCase()) },
  upper: { parameters: ['string'], call: ([value]) => stringValue(textOf(value).toUpperCase()) },
  pad: {
    parameters: ['string', 'int', 'int'],
    call: ([value, before, after]) => pad(textOf(value), numberOf(before), numberOf(after)),
  },
  truncate: {
    parameters: ['string', 'int'],
    call: ([value, size]) => stringValue(textOf(value).slice(0, numberOf(size))),
  },
};

/** The functions used for a table's header, where Docker's own return the column name unchanged. */
export const headerFunctions: TemplateFunctions = {
  ...dockerFunctions,
  ...Object.fromEntries((['json', 'title', 'lower', 'upper'] as const).map((name) => [name, passThrough(['string'])])),
  split: passThrough(['string', 'string']),
  join: passThrough(['string', 'string']),
  truncate: passThrough(['string', 'int']),
};

function passThrough(parameters: TemplateFunction['parameters']): TemplateFunction {
  return { parameters, call: ([value]) => value ?? null };
}

function text(make: (args: readonly MaybeValue[]) => string): TemplateFunction {
  return { parameters: [], variadic: true, call: (args) => stringValue(make(args)) };
}

function textOf(value: MaybeValue | undefined): string {
  return String(value?.value ?? '');
}

function numberOf(value: MaybeValue | undefined): number {
  return Number(value?.value ?? 0);
}

function length(value: MaybeValue): MaybeValue {
  const item = indirect(value);
  if (!item) return failCall('len of nil pointer');
  const size = sizeOf(item);
  return size === null ? failCall(`len of type ${typeName(item.type)}`) : intValue(size);
}

function sizeOf(item: GoValue): number | null {
  if (item.type.kind === 'slice') return elementsOf(item).length;
  if (item.type.kind === 'map') return entriesOf(item).length;
  return item.type.kind === 'string' ? byteLength(String(item.value)) : null;
}

function index(value: MaybeValue, keys: readonly MaybeValue[]): MaybeValue {
  if (!value) return failCall('index of untyped nil');
  let at = value;
  for (const key of keys) {
    const item = indirect(at);
    if (!item) return failCall('index of nil pointer');
    at = indexOnce(item, key);
  }
  return unwrapInterface(at);
}

function indexOnce(item: GoValue, key: MaybeValue): GoValue {
  switch (item.type.kind) {
    case 'slice':
    case 'string': {
      if (!key) return failCall('cannot index slice/array with nil');
      if (key.type.kind !== 'int' && key.type.kind !== 'uint')
        return failCall(`cannot index slice/array with type ${typeName(key.type)}`);
      const at = numberOf(key);
      const size = sizeOf(item) ?? 0;
      if (at < 0 || at >= size) return failCall(`index out of range: ${at}`);
      if (item.type.kind === 'slice') return elementsOf(item)[at]!;
      return { type: { kind: 'uint', name: 'uint8' }, value: String(item.value).charCodeAt(at) };
    }
    case 'map': {
      if (!key) return failCall('value is nil; should be of type string');
      if (key.type.kind !== 'string') return failCall(`value has type ${typeName(key.type)}; should be string`);
      const entry = entriesOf(item).find((candidate) => candidate.key === key.value);
      return entry?.value ?? zeroOf(item);
    }
    default:
      return failCall(`can't index item of type ${typeName(item.type)}`);
  }
}

/** The zero value of a map's elements. */
function zeroOf(map: GoValue): GoValue {
  const type = map.type.kind === 'map' ? map.type.element : goString;
  return fieldValue({ type: goString, value: {} }, { name: '', type });
}

function slice(value: MaybeValue, bounds: readonly MaybeValue[]): MaybeValue {
  const item = indirect(value);
  if (!item) return failCall('slice of untyped nil');
  const size = sizeOf(item);
  if (size === null || item.type.kind === 'map') return failCall(`can't slice item of type ${typeName(item.type)}`);
  if (bounds.length > 3) return failCall(`too many slice indexes: ${bounds.length}`);
  if (bounds.length === 3 && item.type.kind === 'string') return failCall('cannot 3-index slice a string');
  const [from = 0, to = size] = bounds.map(numberOf);
  const wrong = [from, to].find((bound) => bound < 0 || bound > size);
  if (wrong !== undefined) return failCall(`index out of range: ${wrong}`);
  if (from > to) return failCall(`invalid slice index: ${from} > ${to}`);
  const part =
    item.type.kind === 'slice' ? (item.value as unknown[] | null)?.slice(from, to) : String(item.value).slice(from, to);
  return { type: item.type, value: part };
}

/** Docker's data contains no callable values. */
function call(value: MaybeValue, word: string): MaybeValue {
  return failCall(value ? `non-function ${word} of type ${typeName(value.type)}` : 'call of nil');
}

function compare(decide: (a: MaybeValue, b: MaybeValue) => boolean): TemplateFunction {
  return {
    parameters: ['any', 'any'],
    call: ([a = null, b = null]) => boolValue(decide(unwrapInterface(a), unwrapInterface(b))),
  };
}

function equalsAny(first: MaybeValue, rest: readonly MaybeValue[]): GoValue {
  if (rest.length === 0) return failCall('missing argument for comparison');
  return boolValue(rest.some((other) => equals(unwrapInterface(first), unwrapInterface(other))));
}

const numeric = ['int', 'uint'];

function equals(a: MaybeValue, b: MaybeValue): boolean {
  // An untyped nil equals itself and any nil value, such as a nil pointer.
  if (!a || !b) return a === b || (a ?? b)!.value === null;
  if (isComposite(a)) return failCall(`non-comparable type ${printValue(a)}: ${typeName(a.type)}`);
  if (isComposite(b)) return failCall(`non-comparable type ${printValue(b)}: ${typeName(b.type)}`);
  return comparable(a, b) ? a.value === b.value : failCall('incompatible types for comparison');
}

function less(a: MaybeValue, b: MaybeValue): boolean {
  if (!a || !b || isComposite(a) || isComposite(b)) return failCall('invalid type for comparison');
  if (!comparable(a, b)) return failCall('incompatible types for comparison');
  if (a.type.kind === 'bool') return failCall('invalid type for comparison');
  return a.type.kind === 'string' ? String(a.value) < String(b.value) : numberOf(a) < numberOf(b);
}

function comparable(a: GoValue, b: GoValue): boolean {
  return a.type.kind === b.type.kind || (numeric.includes(a.type.kind) && numeric.includes(b.type.kind));
}

function isComposite(value: GoValue): boolean {
  return value.type.kind === 'slice' || value.type.kind === 'map' || value.type.kind === 'struct';
}

function textsOf(list: MaybeValue): string[] {
  return list ? elementsOf(list).map((element) => String(element.value)) : [];
}

function pad(value: string, before: number, after: number): MaybeValue {
  return stringValue(value === '' ? '' : ' '.repeat(Math.max(0, before)) + value + ' '.repeat(Math.max(0, after)));
}

/** Go's `strings.Title`: the first letter of every word in upper case, the rest as it is. */
function titleCase(value: string): string {
  return value.replace(
    /(^|[^\p{L}\p{Nd}_])(\p{L})/gu,
    (_all, before: string, letter: string) => before + letter.toUpperCase(),
  );
}

function escapeHtml(value: string): string {
  const named: Record<string, string> = {
    '"': '&#34;',
    "'": '&#39;',
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '\0': '\uFFFD',
  };
  return value.replace(/["'&<>\0]/g, (sign) => named[sign]!);
}

function escapeJs(value: string): string {
  const asUnicode = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  return value.replace(/[\\'"]/g, '\\$&').replace(/[<>&=\0-\x1f]/g, asUnicode);
}

function escapeQuery(value: string): string {
  return encodeURIComponent(value)
    .replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');
}
