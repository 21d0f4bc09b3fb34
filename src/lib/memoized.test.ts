import { expect, it } from 'vitest';
import { memoized } from './memoized.ts';

it('computes a result once, and forgets it after many other texts', () => {
  const parse = memoized((text) => ({ text }));
  const first = parse('a');
  expect(parse('b')).toEqual({ text: 'b' });
  expect(parse('a')).toBe(first);
  for (let i = 0; i < 5000; i++) parse(String(i));
  expect(parse('a')).not.toBe(first);
  expect(parse('a')).toEqual(first);
});

it('forgets a result after a few long texts, or at a lower limit', () => {
  const parse = memoized((text) => ({ text }));
  const first = parse('a');
  for (const letter of 'bcd') parse(letter.repeat(300_000));
  expect(parse('a')).not.toBe(first);

  const latest = memoized((text) => ({ text }), 1);
  const only = latest('a');
  expect(latest('a')).toBe(only);
  latest('b');
  expect(latest('a')).not.toBe(only);
});
