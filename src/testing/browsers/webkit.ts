/** Drives WebKitGTK's MiniBrowser through WebDriver. It has no headless mode, so it runs under Xvfb. */
import { type Browser, type Defer, findProgram, freePort, startProgram, until, VIEWPORT } from './browser.ts';

/** Returns null if the driver or Xvfb is not installed. */
export async function startWebKit(home: string, defer: Defer): Promise<Browser | null> {
  const [driver, xvfb] = [findProgram('WebKitWebDriver'), findProgram('xvfb-run')];
  if (!driver || !xvfb) return null;
  const port = await freePort();
  startProgram(xvfb, ['-a', '-s', '-screen 0 1600x1000x24', driver, `--port=${port}`], home, defer);

  async function send<Result = void>(path: string, body?: object): Promise<Result> {
    const request = body && { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, request);
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value as Result;
  }

  await until('WebKitWebDriver to start', () => send<object>('/status'));
  const { sessionId, capabilities } = await send<{ sessionId: string; capabilities: { browserVersion: string } }>(
    '/session',
    { capabilities: {} },
  );
  const session = `/session/${sessionId}`;
  await send(`${session}/window/rect`, VIEWPORT);
  return {
    version: capabilities.browserVersion,
    open: (url) => send(`${session}/url`, { url }),
    reload: () => send(`${session}/refresh`, {}),
    evaluate: (expression) => send(`${session}/execute/sync`, { script: `return (${expression});`, args: [] }),
    perform: (source) => send(`${session}/actions`, { actions: [source] }),
    screenshot: () => send(`${session}/screenshot`),
  };
}
