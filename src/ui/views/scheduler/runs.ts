/** Lets neighbouring columns share one label. */

/** Returns how many equal keys follow each other from `index` on, or 0 if that run began earlier. */
export function runAt(keys: readonly (string | undefined)[], index: number): number {
  if (!keys[index] || keys[index - 1] === keys[index]) return 0;
  const end = keys.findIndex((key, at) => at > index && key !== keys[index]);
  return (end < 0 ? keys.length : end) - index;
}
