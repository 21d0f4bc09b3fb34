/** Finds the object under the pointer: an element by its `data-ref`, and a painted one by asking its canvas. */
import type { ObjectRef } from '../../../../protocol/events.ts';

export const canvasHitTests = new WeakMap<Element, (event: MouseEvent) => ObjectRef | null>();

export function objectUnder(event: MouseEvent): ObjectRef | null {
  const { target } = event;
  if (!(target instanceof Element)) return null;
  const own = target.closest('[data-ref]')?.getAttribute('data-ref') as ObjectRef | undefined;
  return own ?? canvasHitTests.get(target)?.(event) ?? null;
}
