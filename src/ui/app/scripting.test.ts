import { describe, expect, it } from 'vitest';
import { startFromAddress } from '../state/requested-scenario.ts';

describe('the address', () => {
  it.each([
    ['', null],
    ['?other', null],
    ['?start=blank', 'blank'],
    ['?start=3+2', '3+2'],
    ['?start=50x1000', '50x1000'],
  ])('%s opens %s', (search, name) => {
    expect(startFromAddress(search)?.name ?? null).toBe(name);
  });
  it('says when there is no such start', () => {
    expect(() => startFromAddress('?start=atlantis')).toThrow('There is no scenario named "atlantis".');
  });
});
