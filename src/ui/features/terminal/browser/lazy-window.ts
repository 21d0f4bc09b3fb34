/** The Browser's code loads after the first paint. */
import { lazyWithRetry } from '../../../components/lazy.tsx';

export const importBrowserWindow = () => import('./browser-window.tsx');
export const BrowserWindow = lazyWithRetry(importBrowserWindow);
