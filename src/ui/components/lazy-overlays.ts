/** Loads the React Aria overlays on demand. Their triggers are on the page before this code arrives. */
import { lazyWithRetry } from './lazy.tsx';

export const loadOverlays = () => import('./overlays.tsx');

export const MenuOverlay = lazyWithRetry(async () => ({ default: (await loadOverlays()).MenuOverlay }));
export const PopoverOverlay = lazyWithRetry(async () => ({ default: (await loadOverlays()).PopoverOverlay }));
export const TooltipOverlay = lazyWithRetry(async () => ({ default: (await loadOverlays()).TooltipOverlay }));
