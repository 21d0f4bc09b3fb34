/** An update sends a whole spec, so repeating it as it was recorded would undo the change that is being tried. */
import { deepEqual } from '../../../lib/deep-equal.ts';

/** "What if the order had been start-first" also holds for an update that has named another order. */
const POLICIES = ['UpdateConfig', 'RollbackConfig', 'RestartPolicy'];

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * A three-way merge. The action has turned `base` into `sent`, and the change has turned it into `changed`. Where both
 * have set a field, the action wins, except in a policy.
 */
export function mergeSpecs(base: unknown, sent: unknown, changed: unknown, isPolicy = false): unknown {
  if (deepEqual(base, changed)) return sent;
  if (deepEqual(base, sent)) return changed;
  if (!isObject(changed) || !isObject(sent ?? {})) return isPolicy ? changed : sent;
  const [before, own] = [base, sent].map((value) => (isObject(value) ? value : {}));
  const merged = Object.keys({ ...own, ...changed }).map(
    (key) => [key, mergeSpecs(before![key], own![key], changed[key], isPolicy || POLICIES.includes(key))] as const,
  );
  return Object.fromEntries(merged.filter(([, value]) => value !== undefined));
}
