/**
 * A stack's namespace, which prefixes and labels every object of the stack.
 * Source: `cli: cli/compose/convert/compose.go`.
 */
import { sortedRecord } from '../opts/key-value.ts';

/** The label that says which stack something belongs to. */
export const namespaceLabel = 'com.docker.stack.namespace';

/** The label in which a service keeps its image as the file names it. */
export const imageLabel = 'com.docker.stack.image';

/** `web` of the stack `shop` is `shop_web`. */
export function scoped(stack: string, name: string): string {
  return `${stack}_${name}`;
}

/** Removes the stack's prefix from a name. */
export function descoped(stack: string, name: string): string {
  return name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
}

/** Returns the labels plus the namespace label, sorted by name. */
export function stackLabels(
  stack: string,
  labels: ReadonlyMap<string, string> | null,
  more: Readonly<Record<string, string>> = {},
): Record<string, string> {
  return sortedRecord(Object.entries({ ...Object.fromEntries(labels ?? []), [namespaceLabel]: stack, ...more }));
}
