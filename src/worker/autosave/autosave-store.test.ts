import { afterEach, expect, test, vi } from 'vitest';
import { IndexedStore } from './autosave-store.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a database that does not open is waited for once, and is used when it has opened', async () => {
  const request = { result: { name: 'swarmscope' } };
  vi.useFakeTimers();
  vi.stubGlobal('indexedDB', { open: () => request });
  const store = new IndexedStore();
  await Promise.all([expect(store.heads()).rejects.toThrow('does not answer'), vi.runAllTimersAsync()]);
  await expect(store.heads()).rejects.toThrow('does not answer');
  request.onsuccess();
  await vi.runAllTimersAsync();
  expect(await store.usesFallback()).toBe(false);
});
