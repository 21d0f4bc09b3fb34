/** Loads the React Aria overlays on demand. Their triggers are on the page before this code arrives. */
import { part } from './lazy.tsx';

export const loadOverlays = () => import('./overlays.tsx');

export const MenuOverlay = part(async () => ({ default: (await loadOverlays()).MenuOverlay }));
export const PopoverOverlay = part(async () => ({ default: (await loadOverlays()).PopoverOverlay }));
export const TooltipOverlay = part(async () => ({ default: (await loadOverlays()).TooltipOverlay }));
