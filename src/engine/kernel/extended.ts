/**
 * `{ ...base, ...more }` for hot paths where `more` adds fields. In Node.js 20, a literal that starts with a spread and
 * then grows gets a new hidden class every time, so code that reads such objects misses every inline cache.
 */
export function extended<Base extends object, const More extends object>(base: Base, more: More): Base & More {
  return Object.assign({}, base, more);
}
