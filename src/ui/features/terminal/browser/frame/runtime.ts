/** The script of the sandboxed frame. It waits for a page from the Browser, and gives that page a simulated browser. */
import { buildDocument } from './build-document.ts';
import { notify, openChannel, post } from './channel.ts';
import { simulateElements } from './elements.ts';
import { simulatedFetch } from './fetch.ts';
import { installGuards } from './guards.ts';
import { simulateLinksAndForms } from './links-and-forms.ts';
import { moveTo, simulateLocation } from './location.ts';
import type { FrameStart } from './messages.ts';
import { override } from './override.ts';
import { provideHooks } from './scripts.ts';
import { simulateStorage, takeCookies } from './storage.ts';
import { SimulatedXmlHttpRequest } from './xml-http-request.ts';

// This comes first, also in a copy of this document that a page has put into a frame of its own.
const parse = installGuards();

function reportErrors(): void {
  addEventListener('error', ({ message }) => message && notify('error', message));
  addEventListener('unhandledrejection', ({ reason }) => notify('error', `Uncaught (in promise) ${reason}`));
}

function begin({ data: start, ports: [port] }: MessageEvent<FrameStart>): void {
  openChannel(port!, (message) => (message.type === 'moved' ? moveTo(new URL(message.url)) : takeCookies(message)));
  reportErrors();
  simulateLocation(start.url);
  simulateStorage(start);
  simulateElements(start.runsScripts);
  simulateLinksAndForms(start.runsScripts);
  override(window, { fetch: simulatedFetch, XMLHttpRequest: SimulatedXmlHttpRequest });
  override(navigator, {
    sendBeacon(url: string, body: BodyInit | null = null): boolean {
      // A beacon tells its script nothing, and the Browser lists a request that has failed.
      void Promise.allSettled([simulatedFetch(url, { method: 'POST', body, credentials: 'include' })]);
      return true;
    },
  });
  provideHooks();
  post({ type: 'started' });
  void buildDocument(start.html, parse, start.runsScripts);
}

addEventListener('message', begin, { once: true });
