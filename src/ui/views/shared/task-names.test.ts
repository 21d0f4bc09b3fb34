import { describe, expect, it } from 'vitest';
import { shortener } from './task-names.ts';

describe('short names', () => {
  const shorten = shortener([
    { name: 'production-shop_gateway', stack: 'production-shop' },
    { name: 'production-shop_database', stack: 'production-shop' },
    { name: 'production-search_database', stack: 'production-search' },
    { name: 'shop_web', stack: 'shop' },
  ]);

  it('drop the stack from a long name of a service or task', () => {
    expect(['production-shop_gateway', 'production-shop_gateway.12'].map(shorten)).toEqual(['gateway', 'gateway.12']);
  });

  it('keep the part of the stack that tells namesakes apart', () => {
    expect(shorten('production-shop_database.1')).toBe('shop_database.1');
  });

  it.each(['shop_web.1', 'a-standalone-container'])('leave %s as it is', (name) => {
    expect(shorten(name)).toBe(name);
  });
});
