/** Finds the private values that cannot be replaced without changing what happens. */

type IsEnough = (kept: ReadonlySet<string>) => Promise<boolean>;

/**
 * Returns a part of `values` that is enough to keep, and from which none can be dropped. Keeping all must be enough, and
 * keeping only `kept` must not. Each try is a replay, so this halves the list.
 */
export async function neededValues(
  values: readonly string[],
  isEnough: IsEnough,
  kept: readonly string[] = [],
): Promise<string[]> {
  if (values.length <= 1) return [...values];
  const [first, second] = [values.slice(0, values.length >> 1), values.slice(values.length >> 1)];
  for (const half of [first, second])
    if (await isEnough(new Set([...kept, ...half]))) return neededValues(half, isEnough, kept);
  const ofFirst = await neededValues(first, isEnough, [...kept, ...second]);
  return [...ofFirst, ...(await neededValues(second, isEnough, [...kept, ...ofFirst]))];
}
