/** Simplified: the members of maps and sets must have the same order. */
export function isDeepEqual(a: unknown, b: unknown, isStrict: boolean, above: unknown[] = []): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    // biome-ignore lint/suspicious/noDoubleEquals: this is what `assert.deepEqual` does.
    return Object.is(a, b) || (!isStrict && a == b);
  if (a === b || above.includes(a)) return true;
  if (isStrict ? Object.getPrototypeOf(a) !== Object.getPrototypeOf(b) : Array.isArray(a) !== Array.isArray(b))
    return false;
  const isEqual = (x: unknown, y: unknown): boolean => isDeepEqual(x, y, isStrict, [...above, a]);
  if (a instanceof Date && Number(a) !== Number(b)) return false;
  if ((a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false;
  if ((a instanceof Map || a instanceof Set) && !isEqual([...a], Array.from(b as []))) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isEqual(Reflect.get(a, key), Reflect.get(b, key)))
  );
}
