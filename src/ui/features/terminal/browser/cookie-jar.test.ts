import { expect, test } from 'vitest';
import { type CookieAccess, CookieJar } from './cookie-jar.ts';

const AT: CookieAccess = { host: 'node1', path: '/shop/cart?x=/y/z', nowMs: 0 };

test.each<[string[], Partial<CookieAccess>, string]>([
  [['a=1', 'b=x=y; Path=/'], {}, 'a=1; b=x=y'],
  [['a=1', 'b=2; Path=/'], { path: '/shopping' }, 'b=2'],
  [['a=1'], { host: 'node2' }, ''],
  [['a=1', 'a=; Max-Age=0'], {}, ''],
  [['a=1', 'a=; Expires=Thu, 01 Jan 1970 00:00:00 GMT'], {}, ''],
  [['a=1; Max-Age=10', 'b=2; max-age=20'], { nowMs: 15_000 }, 'b=2'],
  [['a=1; HttpOnly', 'b=2'], { isScript: true }, 'b=2'],
  [['a=1'], { isCrossSite: true }, ''],
])('after %j, a request with %j has %j', (lines, access, header) => {
  const jar = new CookieJar();
  for (const line of lines) expect(jar.store(line, AT)).toBeNull();
  expect(jar.header({ ...AT, ...access })).toBe(header);
});

test.each<[string, Partial<CookieAccess>]>([
  ['a=1; Secure', {}],
  ['a=1; SameSite=None', {}],
  ['a=1; Domain=example.org', {}],
  ['a=1', { isCrossSite: true }],
  ['a=1; HttpOnly', { isScript: true }],
  ['session=2', { isScript: true }],
])('%j is refused with %j', (line, access) => {
  const jar = new CookieJar();
  jar.store('session=1; HttpOnly', AT);
  expect(jar.store(line, { ...AT, ...access })).toBe(line.split('=')[0]);
  expect(jar.header(AT)).toBe('session=1');
});
