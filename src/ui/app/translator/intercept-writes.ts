/**
 * Patches the DOM methods and setters that change a node's text or children, so that the page's writes go through a
 * callback. A browser's translator has its own prototypes, so its writes are not intercepted.
 */

/** Must call `write` and return its result. `node` is the one whose text or children will change. */
type Interceptor = (node: Node, write: () => unknown) => unknown;

const WRITES_TO_SELF = [
  ...[
    'appendChild',
    'insertBefore',
    'removeChild',
    'replaceChild',
    'append',
    'prepend',
    'replaceChildren',
    'moveBefore',
  ],
  ...['nodeValue', 'data', 'appendData', 'textContent', 'innerText', 'innerHTML'],
];
const WRITES_TO_PARENT = ['remove', 'before', 'after', 'replaceWith'];

export function interceptWrites(intercept: Interceptor): void {
  for (const { prototype } of [Node, CharacterData, Element, HTMLElement])
    for (const name of [...WRITES_TO_SELF, ...WRITES_TO_PARENT]) {
      const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
      if (!descriptor) continue;
      const kind = descriptor.set ? 'set' : 'value';
      const changesParent = WRITES_TO_PARENT.includes(name);
      Object.defineProperty(prototype, name, {
        [kind](this: Node, ...values: unknown[]): unknown {
          const node = changesParent ? (this.parentNode ?? this) : this;
          return intercept(node, () => Reflect.apply(descriptor[kind], this, values));
        },
      });
    }
}
