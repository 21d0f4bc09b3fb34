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

test('a transaction that another page blocks is waited for once, and the store is used when it is free', async () => {
  const transactions = [];
  const transaction = () => {
    const store = { getAll: () => ({}), getKey: () => ({}) };
    transactions.push({ objectStore: () => store, abort: vi.fn() });
    return transactions.at(-1);
  };
  const request = { result: { name: 'swarmscope', transaction, close: () => {} } };
  vi.useFakeTimers();
  vi.stubGlobal('indexedDB', { open: () => request });
  const store = new IndexedStore();
  const failure = vi.fn();
  store.heads().catch(failure);
  request.onsuccess();
  await vi.runAllTimersAsync();
  expect(failure).toHaveBeenCalledWith(expect.objectContaining({ message: 'its storage does not answer' }));
  expect(transactions[0].abort).toHaveBeenCalled();
  await expect(store.heads()).rejects.toThrow('does not answer');
  expect(transactions).toHaveLength(2);
  transactions[1].oncomplete();
  void store.heads();
  await vi.advanceTimersByTimeAsync(0);
  expect(transactions).toHaveLength(3);
});
