import { describe, expect, it, vi } from 'vitest';
import { readSummary } from '../../course/format/markdown/read-summary.ts';
import { createLessonSearch } from '../../course/search/lesson-search.ts';
import { courseFiles } from './course-files.ts';

describe.each(['en', 'de'])('the search in %s', (language) => {
  const files = courseFiles(language);
  const lessons = [...files].map(([id, source]) => readSummary(source, id));
  const search = createLessonSearch(lessons, (id) => files.get(id)!);
  const found = (query: string): string[] => search(query).map(({ id }) => id);

  it.each([
    ['Figure 8', 'figure-8'],
    ['"figure  8"', 'puzzle-figure-8'],
    ['VIP', 'names-and-vips'],
    ['--constraint', 'global-and-labels'],
    ['—constraint', 'global-and-labels'],
    ['mesh routing', 'routing-mesh'],
  ])('answers %s with %s near the top', (query, id) => {
    expect(found(query).slice(0, 2)).toContain(id);
  });

  it('tells a flag from a word, and ignores the setup', () => {
    expect(found('constraint')).toContain('shop');
    expect(found('--constraint')).not.toContain('shop');
    expect(found('--constraint')).not.toContain('routing-mesh');
  });

  it.each(['', '--', 'xyzzy', '(.+?'])('finds nothing for %j', (query) => {
    expect(found(query)).toEqual([]);
  });

  it('reads no lesson until it is used', () => {
    const sourceOf = vi.fn(() => '');
    createLessonSearch(lessons, sourceOf)('');
    expect(sourceOf).not.toHaveBeenCalled();
  });
});
