/**
 * `{ ...base, ...more }` for places that run often, where `more` has fields that `base` has not. A literal that begins with a spread and
 * then grows gets a hidden class of its own each time in Node.js 20, and whoever reads such objects misses every inline cache.
 */
export function extended<Base extends object, const More extends object>(base: Base, more: More): Base & More {
  return Object.assign({}, base, more);
}
