import { describe, expect, it } from 'vitest';
import { scenarioFromUrl } from '../state/requested-scenario.ts';

describe('the URL', () => {
  it.each([
    ['', null],
    ['?other', null],
    ['?start=blank', 'blank'],
    ['?start=3+2', '3+2'],
    ['?start=50x1000', '50x1000'],
  ])('%s opens %s', (search, name) => {
    expect(scenarioFromUrl(search)?.name ?? null).toBe(name);
  });
  it('reports an unknown scenario', () => {
    expect(() => scenarioFromUrl('?start=atlantis')).toThrow('There is no scenario named "atlantis".');
  });
});
