/** The packages that copy a module of Node.js, and bring no types of their own for these paths. */

declare module 'buffer/index.js' {
  const copy: typeof import('node:buffer');
  export default copy;
}

declare module 'events/events.js' {
  const copy: typeof import('node:events').EventEmitter;
  export default copy;
}

declare module 'path-browserify' {
  const copy: typeof import('node:path');
  export default copy;
}

declare module 'readable-stream/lib/ours/browser.js' {
  const copy: typeof import('node:stream');
  export default copy;
}

declare module 'core-js-pure/actual/url/index.js' {
  const copy: typeof URL;
  export default copy;
}

declare module 'core-js-pure/actual/url-search-params/index.js' {
  const copy: typeof URLSearchParams;
  export default copy;
}

declare module '@ungap/structured-clone' {
  export function serialize(value: unknown): unknown;
  export function deserialize(record: unknown): unknown;
}
