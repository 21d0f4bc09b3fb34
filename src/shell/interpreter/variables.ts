/**
 * Shell variables: texts, indexed arrays, associative arrays, references to other variables, and their attributes.
 * Source: bash(1), PARAMETERS and Arrays. Associative arrays list their keys in bash's own order, that of its hash table.
 */

/** A shell variable; exported ones are the environment of programs. */
export interface Variable {
  /** Undefined: declared (`local x`), but without a value. Of an array the value of element 0 is in `elements`. */
  value: string | undefined;
  /** The elements by subscript, or null for a scalar. */
  elements: Map<string, string> | null;
  isAssociative: boolean;
  exported: boolean;
  readonly: boolean;
  /** `declare -i`: assigned values are evaluated as arithmetic. */
  integer: boolean;
  /** `declare -n`: the value is another variable's name. */
  isReference: boolean;
  /** `declare -l`, `declare -u` */
  letters: 'lower' | 'upper' | null;
}

/** A variable without value and attributes. */
export function createVariable(value?: string): Variable {
  return {
    value,
    elements: null,
    isAssociative: false,
    exported: false,
    readonly: false,
    integer: false,
    isReference: false,
    letters: null,
  };
}

/** A copy that shares nothing. */
export function copyVariable(variable: Variable): Variable {
  return { ...variable, elements: variable.elements && new Map(variable.elements) };
}

/** Returns the value of `$name`, which for an array is element 0. */
export function textOfVariable(variable: Variable): string | undefined {
  return variable.elements ? variable.elements.get('0') : variable.value;
}

/** Converts a variable to an array. Its value becomes element 0. */
export function makeArray(variable: Variable, isAssociative: boolean): void {
  if (variable.elements) return;
  variable.elements = new Map();
  variable.isAssociative = isAssociative;
  if (variable.value !== undefined) variable.elements.set('0', variable.value);
  variable.value = undefined;
}

/** Returns an array's subscripts in bash's order, or `0` for a scalar. */
export function keysOf(variable: Variable): string[] {
  if (!variable.elements) return variable.value === undefined ? [] : ['0'];
  const keys = [...variable.elements.keys()];
  return variable.isAssociative ? inHashOrder(keys) : inNumericOrder(keys);
}

/** Values in the order of `keysOf`. */
export function valuesOf(variable: Variable): string[] {
  if (!variable.elements) return variable.value === undefined ? [] : [variable.value];
  return keysOf(variable).map((key) => variable.elements!.get(key)!);
}

/** The next free subscript: where `a+=(x)` adds. */
export function nextIndex(variable: Variable): number {
  let next = 0;
  for (const key of variable.elements?.keys() ?? []) next = Math.max(next, Number(key) + 1);
  return next;
}

function inNumericOrder(keys: string[]): string[] {
  for (let i = 1; i < keys.length; i++)
    if (Number(keys[i - 1]) > Number(keys[i])) return keys.sort((a, b) => Number(a) - Number(b));
  return keys;
}

const FIRST_BUCKETS = 1024;
const FNV_OFFSET = 2_166_136_261;
const FNV_PRIME = 16_777_619;

/**
 * Bash's hash table starts with 1024 buckets and quadruples at two keys per bucket. Within a bucket, newer keys come
 * first.
 */
function inHashOrder(keys: string[]): string[] {
  let buckets = FIRST_BUCKETS;
  while (keys.length >= buckets * 2) buckets *= 4;
  return keys
    .map((key, age) => ({ key, age, bucket: hashOf(key) % buckets }))
    .sort((a, b) => a.bucket - b.bucket || b.age - a.age)
    .map(({ key }) => key);
}

function hashOf(key: string): number {
  let hash = FNV_OFFSET;
  for (const byte of utf8(key)) hash = (Math.imul(hash, FNV_PRIME) ^ byte) >>> 0;
  return hash;
}

function* utf8(text: string): Generator<number> {
  for (const char of text) {
    const code = char.codePointAt(0)!;
    if (code < 0x80) yield code;
    else {
      const tail = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
      yield [0, 0xc0, 0xe0, 0xf0][tail]! | (code >> (6 * tail));
      for (let i = tail - 1; i >= 0; i--) yield 0x80 | ((code >> (6 * i)) & 0x3f);
    }
  }
}
