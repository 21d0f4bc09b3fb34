/** Defines properties whose values are made on first use. They can be assigned like any other. */
export function defineLazily<Target extends object>(
  target: Target,
  makers: Record<string, () => unknown>,
  enumerable = true,
): Target {
  for (const [name, make] of Object.entries(makers)) {
    const set = (value: unknown): void => {
      Object.defineProperty(target, name, { value, enumerable, writable: true, configurable: true });
    };
    const get = (): unknown => {
      // A polyfill asks for its own global while it loads.
      set(undefined);
      const value = make();
      set(value);
      return value;
    };
    Object.defineProperty(target, name, { get, set, enumerable, configurable: true });
  }
  return target;
}
