/**
 * The picture that the page begins with, drawn while the engine is still being fetched. It is put in when the page is built
 * (`vite.config.ts`); a page that is served from its sources waits for the engine.
 */
import type { FirstWorld } from '../../protocol/first-world.ts';

export const firstSnapshot: FirstWorld | null = null;
