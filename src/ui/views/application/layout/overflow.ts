import { LEAST_WIDTH_ACROSS } from './metrics.ts';
import type { Size } from './types.ts';

/** Rates how badly content exceeds its container; 0 if it fits. Scrolling sideways is worse, above all on a phone. */
export function overflowOf(content: Size, container: Size): number {
  const weight = container.width < LEAST_WIDTH_ACROSS ? 1000 : 10;
  return weight * Math.max(0, content.width - container.width) + Math.max(0, content.height - container.height);
}
