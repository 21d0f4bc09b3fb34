/** Drives a headless Firefox through WebDriver BiDi, which it speaks without a separate driver. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { type Browser, type Defer, findProgram, freePort, startProgram, until, VIEWPORT } from './browser.ts';

interface Reply {
  id?: number;
  type: 'success' | 'error' | 'event';
  result?: unknown;
  message?: string;
}

type Evaluation = { result: { value: string } } | { exceptionDetails: { text: string } };

/** The page is on 127.0.0.1. Without name lookups, Firefox's background services reach nobody. */
const PREFERENCES = 'user_pref("network.dns.disabled", true);\nuser_pref("browser.translations.enable", true);\n';

/** Returns null if Firefox is not installed. */
export async function startFirefox(home: string, defer: Defer): Promise<Browser | null> {
  const path = findProgram('firefox-esr', 'firefox');
  if (!path) return null;
  writeFileSync(join(home, 'user.js'), PREFERENCES);
  const port = await freePort();
  const args = [
    '--headless',
    '--no-remote',
    '--remote-allow-system-access',
    '--profile',
    home,
    `--remote-debugging-port=${port}`,
    'about:blank',
  ];
  startProgram(path, args, home, defer);
  const socket = await until('Firefox to start', async () => {
    const attempt = new WebSocket(`ws://127.0.0.1:${port}/session`);
    await once(attempt, 'open');
    return attempt;
  });
  defer(() => socket.terminate());

  const waiting = new Map<number | undefined, (reply: Reply) => void>();
  socket.on('message', (data) => {
    const reply = JSON.parse(String(data)) as Reply;
    waiting.get(reply.id)?.(reply);
  });
  socket.on('close', () => {
    for (const settle of waiting.values()) settle({ type: 'error', message: 'Firefox closed the connection.' });
  });
  const send = <Result = void>(method: string, params: object): Promise<Result> =>
    new Promise((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, ({ type, result, message }) =>
        type === 'success' ? resolve(result as Result) : reject(new Error(`${method}: ${message}`)),
      );
      socket.send(JSON.stringify({ id, method, params }), (error) => error && reject(error));
    });

  async function evaluateIn<Result>(context: string, expression: string): Promise<Result> {
    const outcome = await send<Evaluation>('script.evaluate', {
      expression: `(async () => JSON.stringify((await (${expression})) ?? null))()`,
      target: { context },
      awaitPromise: true,
    });
    if ('exceptionDetails' in outcome) throw new Error(outcome.exceptionDetails.text);
    return JSON.parse(outcome.result.value);
  }

  const session = await send<{ capabilities: { browserVersion: string } }>('session.new', { capabilities: {} });
  const { context } = await send<{ context: string }>('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport: VIEWPORT });
  return {
    version: session.capabilities.browserVersion,
    open: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    reload: () => send('browsingContext.reload', { context, wait: 'complete' }),
    evaluate: (expression) => evaluateIn(context, expression),
    async evaluateInChrome(expression) {
      const { contexts } = await send<{ contexts: [{ context: string }] }>('browsingContext.getTree', {
        'moz:scope': 'chrome',
      });
      return evaluateIn(contexts[0].context, expression);
    },
    perform: (source) => send('input.performActions', { context, actions: [source] }),
    screenshot: async () => (await send<{ data: string }>('browsingContext.captureScreenshot', { context })).data,
  };
}
