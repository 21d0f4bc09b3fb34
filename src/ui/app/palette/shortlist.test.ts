import { expect, it } from 'vitest';
import { createShortlist } from './shortlist.ts';

const names = Array.from({ length: 5000 }, (_, index) => `web.${index + 1}`);
const shortlist = createShortlist(names, (name) => name);

it('keeps a short list whole', () => {
  const few = names.slice(0, 100);
  expect(createShortlist(few, (name) => name)('web.7')).toBe(few);
});

it('puts the named object first, whatever else the query says', () => {
  expect(shortlist('Kill WEB.4321')[0]).toBe('web.4321');
  expect(shortlist('web.43').slice(0, 3)).toEqual(['web.43', 'web.430', 'web.431']);
});

it('offers the first objects for a query that names none', () => {
  expect(shortlist('kill')).toEqual(names.slice(0, 50));
});
