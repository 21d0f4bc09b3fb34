/** Registers what serves the page without a network, and says when a newer version of the page has come. */
import { usePanels } from '../../../state/panels.ts';

/** Called once, when everything else is there. */
export async function startOffline(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator) || !location.protocol.startsWith('http')) return;
  const registration = await navigator.serviceWorker.register('./sw.js');
  const tell = (): void => {
    // The first version of all is no news.
    if (registration.waiting && navigator.serviceWorker.controller)
      usePanels.getState().set({ kept: { is: 'new version' } });
  };
  tell();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', tell);
  });
}

/** The newer version takes over; the world that is kept goes on in it. */
export async function takeNewVersion(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.waiting) return location.reload();
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true });
  registration.waiting.postMessage('take over');
}
