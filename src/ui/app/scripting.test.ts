import { describe, expect, it } from 'vitest';
import { scenarioFromUrl } from '../state/requested-scenario.ts';

describe('the URL', () => {
  it.each([
    ['', null],
    ['?other', null],
    ['?start=blank', 'blank'],
    ['?start=3+2', '3+2'],
    ['?start=50x1000', '50x1000'],
    ['?start=1000x50000', '1000x50000'],
    ['?start=5+995', '5+995'],
  ])('%s opens %s', (search, name) => {
    expect(scenarioFromUrl(search)?.name ?? null).toBe(name);
  });
  it.each([
    ['1001x10', '1 to 1,000 nodes'],
    ['100000x10', '1 to 1,000 nodes'],
    ['0x10', '1 to 1,000 nodes'],
    ['5+996', '1 to 1,000 nodes'],
    ['51+0', '1 to 50 managers'],
    ['10x50001', '0 to 50,000 tasks'],
  ])('names the limit that %s exceeds', (size, limit) => {
    expect(() => scenarioFromUrl(`?start=${size}`)).toThrow(limit);
  });
  it('reports an unknown scenario', () => {
    expect(() => scenarioFromUrl('?start=atlantis')).toThrow('There is no scenario named "atlantis".');
  });
});
