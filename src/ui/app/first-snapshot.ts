/**
 * The snapshot that the page draws while the engine is still loading. The build fills it in (`vite.config.ts`); under
 * the development server the page waits for the engine instead.
 */
import type { FirstWorld } from '../../protocol/first-world.ts';

export const firstSnapshot: FirstWorld | null = null;
