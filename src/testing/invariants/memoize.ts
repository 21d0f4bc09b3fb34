/** Caches string forms of immutable objects, such as store objects and gossip rows, for repeated comparison. */

/** Wraps `describe` so that it runs once per object. */
export function memoize<T extends object>(describe: (value: T) => string): (value: T) => string {
  const known = new WeakMap<T, string>();
  return (value) => {
    let text = known.get(value);
    if (text === undefined) known.set(value, (text = describe(value)));
    return text;
  };
}

/** An object as JSON. */
export const jsonOf = memoize((value: object) => JSON.stringify(value));
