/** The page's simulated cookies and web storage. The Browser keeps them, and this copy answers scripts at once. */
import { CookieJar } from '../cookie-jar.ts';
import { post } from './channel.ts';
import { pageUrl } from './location.ts';
import type { FrameStart, StorageArea, VisibleCookies } from './messages.ts';
import { override } from './override.ts';

/** Browsers allow about this many characters for each origin. */
const QUOTA = 5 * 2 ** 20;

let jar = new CookieJar();
let nowMs = 0;

export function takeCookies(visible: VisibleCookies): void {
  jar = new CookieJar(visible.cookies);
  nowMs = visible.nowMs;
}

function storageOf(area: StorageArea, items: Map<string, string>): Storage {
  const methods = {
    get length(): number {
      return items.size;
    },
    key: (index: number): string | null => [...items.keys()][index] ?? null,
    getItem: (key: unknown): string | null => items.get(String(key)) ?? null,
    setItem(name: unknown, given: unknown): void {
      const [key, value] = [String(name), String(given)];
      const others = [...items].reduce((sum, item) => sum + (item[0] === key ? 0 : item[0].length + item[1].length), 0);
      if (others + key.length + value.length > QUOTA) throw new DOMException(`${area} is full`, 'QuotaExceededError');
      items.set(key, value);
      post({ type: 'store', area, key, value });
    },
    removeItem(key: unknown): void {
      items.delete(String(key));
      post({ type: 'store', area, key: String(key), value: null });
    },
    clear(): void {
      items.clear();
      post({ type: 'store', area, key: null, value: null });
    },
  };
  return new Proxy(Object.create(methods), {
    get: (target, key) => (key in target ? target[key] : items.get(String(key))),
    has: (target, key) => key in target || items.has(String(key)),
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: (_, key) =>
      items.has(String(key)) ? { value: items.get(String(key)), enumerable: true, configurable: true } : undefined,
    set(_, key, value) {
      methods.setItem(key, value);
      return true;
    },
    deleteProperty(_, key) {
      methods.removeItem(key);
      return true;
    },
  });
}

export function simulateStorage(start: FrameStart): void {
  takeCookies(start);
  for (const area of ['localStorage', 'sessionStorage'] as const)
    override(window, { [area]: storageOf(area, new Map(start.storage[area])) });
  const access = () => ({ host: pageUrl().hostname, path: pageUrl().pathname, nowMs, isScript: true });
  override(document, {
    get cookie(): string {
      return jar.header(access());
    },
    set cookie(line: string) {
      jar.store(String(line), { ...access(), senderNowMs: Date.now() });
      post({ type: 'cookie', line: String(line) });
    },
  });
}
