/** Registers the service worker that serves the page offline, and announces a new version of the page. */
import { showAutosaveNotice } from '../../../state/opening.ts';

/** Call it once, after the page has loaded. */
export async function registerServiceWorker(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator) || !location.protocol.startsWith('http')) return;
  const registration = await navigator.serviceWorker.register('./sw.js');
  const announce = (): void => {
    // A waiting worker is an update only if another is active. This does not test `serviceWorker.controller`, because
    // on a translated page that may be the English page's worker.
    if (registration.waiting && registration.active) showAutosaveNotice({ is: 'new version' });
  };
  const followInstallation = (): void => registration.installing?.addEventListener('statechange', announce);
  announce();
  followInstallation();
  registration.addEventListener('updatefound', followInstallation);
  // Tells the worker which release this tab runs, so that it can delete those that no tab needs.
  registration.active?.postMessage({ running: import.meta.url });
}

/** Activates the new version and reloads; the autosaved cluster continues in it. */
export async function activateNewVersion(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.waiting) return location.reload();
  // Usually the switch is immediate. If any tab requests a file during it, Chromium waits for 30 s without requests.
  showAutosaveNotice({ is: 'updating' });
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true });
  registration.waiting.postMessage('take over');
}
