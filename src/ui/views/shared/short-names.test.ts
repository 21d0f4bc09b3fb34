import { describe, expect, it } from 'vitest';
import { shortNames, withoutSharedPrefix, wrapName } from './short-names.ts';

/** Takes `[stack, name]` pairs. */
const shortened = (...objects: [string | null, string][]): (string | undefined)[] => {
  const names = shortNames(objects.map(([stack, name]) => ({ id: name, name, stack })));
  return objects.map(([, name]) => names.get(name));
};

describe('short names', () => {
  it("drop the stack's prefix, and nothing from a name without a stack", () => {
    expect(shortened(['shop', 'shop_orders_db'], [null, 'my_cache'])).toEqual(['orders_db', 'my_cache']);
  });

  it('keep the part of the prefix that tells namesakes apart', () => {
    expect(shortened(['shop-europe', 'shop-europe_db'], ['shop-asia', 'shop-asia_db'])).toEqual([
      'europe_db',
      'asia_db',
    ]);
    expect(shortened(['shop', 'shop_web'], [null, 'web'])).toEqual(['shop_web', 'web']);
  });

  it('stay whole where a shortened name would equal another', () => {
    expect(shortened(['a-b', 'a-b_db'], ['a-c', 'a-c_db'], [null, 'b_db'])).toEqual(['a-b_db', 'c_db', 'b_db']);
  });

  it('drop only whole words from host names', () => {
    expect(withoutSharedPrefix(['prod-swarm-node1', 'prod-swarm-node2'])).toEqual(['node1', 'node2']);
    expect(withoutSharedPrefix(['prod-swarm'])).toEqual(['prod-swarm']);
  });
});

it('wraps a name between words, keeps the slot with its word, and breaks a word only if it must', () => {
  const wrapped = (name: string): string[] => wrapName(name, (line) => line.length <= 10);
  expect(wrapped('orders-api-gateway.12')).toEqual(['orders-', 'api-', 'gateway.12']);
  expect(wrapped('recommendations.1')).toEqual(['recommenda', 'tions.1']);
});
