/**
 * A tab with an empty cache, driven over the DevTools protocol. Playwright's own pages have the inspector on, which
 * parses a script again at its first stack trace. No visitor pays for that, and it was a sixth of a first visit.
 */
import type { Browser } from '@playwright/test';
import { VIEWPORT } from '../browser.ts';

export interface PlainTab {
  send<Result>(method: string, params?: object): Promise<Result>;
  evaluate<Value>(expression: string): Promise<Value>;
  /** The CPU time of the main thread's tasks so far, in seconds. */
  busy(): Promise<number>;
  close(): Promise<void>;
}

interface Reply<Result> {
  id?: number;
  result: Result;
  error?: { message: string };
}

export async function openPlainTab(chrome: Browser): Promise<PlainTab> {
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
    const { result, exceptionDetails } = await send<Evaluated>('Runtime.evaluate', {
      expression,
      awaitPromise: true,
      returnByValue: true,
    });
    if (exceptionDetails) throw new Error(result.description);
    return result.value;
  };
  await send('Emulation.setDeviceMetricsOverride', { ...VIEWPORT, deviceScaleFactor: 1, mobile: false });
  await send('Performance.enable', { timeDomain: 'threadTicks' });
  return {
    send,
    evaluate,
    async busy() {
      const { metrics } = await send<{ metrics: { name: string; value: number }[] }>('Performance.getMetrics');
      return metrics.find(({ name }) => name === 'TaskDuration')!.value;
    },
    close: () => root.detach(),
  };
}
