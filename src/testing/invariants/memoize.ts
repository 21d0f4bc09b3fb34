/** Texts of objects that are never edited (those of the store, rows of gossip): made once, however often they are compared. */

/** `describe`, asked once for each object. */
export function remembered<T extends object>(describe: (value: T) => string): (value: T) => string {
  const known = new WeakMap<T, string>();
  return (value) => {
    let text = known.get(value);
    if (text === undefined) known.set(value, (text = describe(value)));
    return text;
  };
}

/** An object as JSON. */
export const jsonOf = remembered((value: object) => JSON.stringify(value));
