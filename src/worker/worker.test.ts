// @module-tag slow
import { afterEach, expect, test, vi } from 'vitest';

vi.mock('./worker-session.ts', () => Promise.reject(new Error('offline')));
afterEach(() => vi.unstubAllGlobals());

test('an engine that fails to load is reported once, even if a message waits for it', async () => {
  const scope = { postMessage: vi.fn(), onmessage: (_event: { data: unknown }): void => {} };
  vi.stubGlobal('self', scope);
  await import('./worker.ts');
  scope.onmessage({ data: { type: 'ping' } });
  await vi.dynamicImportSettled();
  expect(scope.postMessage.mock.calls).toMatchObject([[{ type: 'no-engine' }]]);
});
