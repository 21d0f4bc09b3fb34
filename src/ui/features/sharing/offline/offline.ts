/** Registers the service worker that serves the page offline, and announces a new version of the page. */
import { usePanels } from '../../../state/panels.ts';

/** Call it once, after the page has loaded. */
export async function startOffline(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator) || !location.protocol.startsWith('http')) return;
  const registration = await navigator.serviceWorker.register('./sw.js');
  const announce = (): void => {
    // The first installation is not an update.
    if (registration.waiting && navigator.serviceWorker.controller)
      usePanels.getState().set({ kept: { is: 'new version' } });
  };
  announce();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', announce);
  });
}

/** Activates the new version and reloads; the autosaved cluster continues in it. */
export async function takeNewVersion(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.waiting) return location.reload();
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true });
  registration.waiting.postMessage('take over');
}
