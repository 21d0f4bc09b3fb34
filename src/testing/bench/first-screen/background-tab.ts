/** A tab that can really be hidden. Playwright keeps its own pages visible, so this one is driven over the DevTools protocol. */
import type { Browser } from '@playwright/test';
import { VIEWPORT } from '../browser.ts';

export interface Tab {
  evaluate<Value>(expression: string): Promise<Value>;
  /** The CPU time of the main thread's tasks so far, in seconds. */
  busy(): Promise<number>;
  hide(): Promise<void>;
  close(): Promise<void>;
}

interface Reply<Result> {
  id?: number;
  result: Result;
  error?: { message: string };
}

const READY = `(async () => {
  for (let tries = 0; !window.swarmscope && tries < 600; tries++) await new Promise((go) => setTimeout(go, 50));
  await swarmscope.ready;
})()`;

export async function openTab(chrome: Browser, url: string): Promise<Tab> {
  const root = await chrome.newBrowserCDPSession();
  const context = await root.send('Target.createBrowserContext', { disposeOnDetach: true });
  const target = await root.send('Target.createTarget', { url: 'about:blank', ...context });
  const { sessionId } = await root.send('Target.attachToTarget', target);
  let lastId = 0;
  const send = <Result>(method: string, params: object = {}): Promise<Result> =>
    new Promise((resolve, reject) => {
      const id = ++lastId;
      root.on('Target.receivedMessageFromTarget', function receive({ message }) {
        const reply: Reply<Result> = JSON.parse(message);
        if (reply.id !== id) return;
        root.off('Target.receivedMessageFromTarget', receive);
        if (reply.error) reject(new Error(`${method}: ${reply.error.message}`));
        else resolve(reply.result);
      });
      root
        .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) })
        .catch(reject);
    });
  const evaluate = async <Value>(expression: string): Promise<Value> => {
    type Evaluated = { result: { value: Value; description?: string }; exceptionDetails?: object };
    const { result, exceptionDetails } = await send<Evaluated>('Runtime.evaluate', { expression, awaitPromise: true });
    if (exceptionDetails) throw new Error(result.description);
    return result.value;
  };
  await send('Emulation.setDeviceMetricsOverride', { ...VIEWPORT, deviceScaleFactor: 1, mobile: false });
  await send('Page.navigate', { url });
  await evaluate(READY);
  await send('Performance.enable', { timeDomain: 'threadTicks' });
  return {
    evaluate,
    async busy() {
      const { metrics } = await send<{ metrics: { name: string; value: number }[] }>('Performance.getMetrics');
      return metrics.find(({ name }) => name === 'TaskDuration')!.value;
    },
    async hide() {
      // Freezing hides a page, and it stays hidden when it runs again.
      for (const state of ['frozen', 'active']) await send('Page.setWebLifecycleState', { state });
      if (!(await evaluate('document.hidden'))) throw new Error('Chromium did not hide the tab.');
    },
    close: () => root.detach(),
  };
}
