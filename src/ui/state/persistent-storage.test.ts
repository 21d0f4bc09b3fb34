import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Returns how often the browser was asked during one visit with two reasons to ask. */
async function visit(settings: Map<string, string>, isPersisted: boolean): Promise<number> {
  const persist = vi.fn(async () => false);
  vi.stubGlobal('navigator', { storage: { persist, persisted: async () => isPersisted } });
  vi.stubGlobal('localStorage', { getItem: settings.get.bind(settings), setItem: settings.set.bind(settings) });
  vi.resetModules();
  const { askForPersistentStorage } = await import('./persistent-storage.ts');
  await Promise.all([askForPersistentStorage(), askForPersistentStorage()]);
  return persist.mock.calls.length;
}

test('asks once, and after a refusal not again for a week', async () => {
  const settings = new Map<string, string>();
  vi.setSystemTime('2026-03-01');
  expect(await visit(settings, false)).toBe(1);
  vi.setSystemTime('2026-03-07');
  expect(await visit(settings, false)).toBe(0);
  vi.setSystemTime('2026-03-09');
  expect(await visit(settings, false)).toBe(1);
});

test('does not ask for what it has', async () => {
  expect(await visit(new Map(), true)).toBe(0);
});
