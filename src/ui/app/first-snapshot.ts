/** Reads the default scenario's first snapshot, which the build records in the HTML. The dev server has none. */
import type { FirstWorld } from '../../protocol/first-world.ts';

export const readFirstSnapshot = (): FirstWorld | null =>
  JSON.parse(document.getElementById('first-snapshot')?.textContent ?? 'null') as FirstWorld | null;
