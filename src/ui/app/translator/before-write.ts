/** Intercepts writes to the content of single nodes. The prototypes stay as they are, so other nodes pay nothing. */

const METHODS = ['appendChild', 'insertBefore', 'removeChild', 'append', 'prepend', 'replaceChildren'];
const PROPERTIES = ['nodeValue', 'textContent'];

/** Calls `listener` before each write. Returns the function that stops this. */
export function beforeWrite(node: Node, listener: () => void): () => void {
  const native: object = Object.getPrototypeOf(node);
  for (const name of METHODS.filter((method) => method in native))
    Object.defineProperty(node, name, {
      configurable: true,
      value(...values: unknown[]): unknown {
        listener();
        return Reflect.apply(Reflect.get(native, name), node, values);
      },
    });
  for (const name of PROPERTIES)
    Object.defineProperty(node, name, {
      configurable: true,
      get: (): unknown => Reflect.get(native, name, node),
      set(value: unknown): void {
        listener();
        Reflect.set(native, name, value, node);
      },
    });
  return () => {
    for (const name of [...METHODS, ...PROPERTIES]) Reflect.deleteProperty(node, name);
  };
}
